package lang

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/runner/toolchain/internal/workspace"
)

// adapted returns a language as it builds the first of the given empty files.
func adapted(t *testing.T, l Language, files ...string) Language {
	t.Helper()
	texts := map[string]string{}
	for _, name := range files {
		texts[name] = ""
	}
	root := folderWith(t, texts)
	l, err := l.Adapt(l, &workspace.Dir{Src: root, ProgramDir: root, Out: t.TempDir()}, files[0], root)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func TestAGoModuleIsBuiltInItsWorkspaceAndThenAlone(t *testing.T) {
	l := adapted(t, Named("Go").InModule(), "main.go", "go.mod", "go.work")
	if slices.Contains(l.BuildEnv, "GOWORK=off") || !slices.Contains(l.LenientForm(l).BuildEnv, "GOWORK=off") {
		t.Errorf("the first build has %q, and the second %q", l.BuildEnv, l.LenientForm(l).BuildEnv)
	}
	if l := adapted(t, Named("Go").InModule(), "main.go", "go.mod"); l.LenientForm != nil {
		t.Error("a module without a workspace is built twice")
	}
}

func TestTsxBuildsALoneFileAsCommonJSAndThenAsAModule(t *testing.T) {
	l := adapted(t, withTool("TypeScript/tsx"), "main.ts")
	second := l.LenientForm(l)
	if !strings.Contains(l.Build, "--format=cjs") || !strings.Contains(second.Build, "--format=esm") ||
		!strings.HasSuffix(second.Run, ".mjs") {
		t.Errorf("got %q, and then %q and %q", l.Build, second.Build, second.Run)
	}
}

func TestEachVariantChangesTheBuild(t *testing.T) {
	for name, want := range map[string]string{
		"C#/dotnet build": "{dotnet} {sdk} build", "C#/Mono": "{mcs}", "TypeScript/tsx": "{esbuild}",
	} {
		if got := withTool(name).Build; !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
