package toolchain

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

func writeTexts(t *testing.T, root string, files map[string]string) {
	t.Helper()
	all := fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
}

// builtFrom returns a program as if it had been built from the given files.
func builtFrom(t *testing.T, language, main string, files map[string]string) Prepared {
	t.Helper()
	root := t.TempDir()
	writeTexts(t, root, files)
	state := &buildState{
		dir:    workspace.Dir{Src: root, ProgramDir: root},
		recipe: recipe.Recipe{Language: lang.Named(language), Sources: []string{main}},
	}
	return Prepared{Language: language, Folder: root, Root: root, build: state}
}

func TestOnlyAToolsRefusalLetsAnotherBuildCount(t *testing.T) {
	for err, want := range map[error]bool{
		new(CompileError): true, new(UsageError): true, new(MachineError): true, errors.New("no memory"): false,
	} {
		if IsRefusal(err) != want {
			t.Errorf("%T is a refusal: %t", err, !want)
		}
	}
}

func TestWhichSourcesMayBeEdited(t *testing.T) {
	p := builtFrom(t, "C", "main.c", map[string]string{
		"main.c": "#include \"log_old.h\"\n", "log_old.h": "", "isr.h": "", "isr.c": "", "try.c": "", "notes.txt": "",
		"isr_old.c": "", "tests/a.c": "", "vendor/a.c": "", "node_modules/a.c": "",
	})
	p.build.recipe.UnusedSources = []string{"try.c"}
	if _, got := p.EditableSources(); strings.Join(got, " ") != "main.c isr.c isr.h log_old.h" {
		t.Errorf("got %q", got)
	}
}

func TestALibraryThatAScriptLoadsIsNotEdited(t *testing.T) {
	p := builtFrom(t, "JavaScript", "main.js", map[string]string{
		"main.js": "require('./node_modules/pad/index.js')\n", "node_modules/pad/index.js": "",
	})
	if _, got := p.EditableSources(); strings.Join(got, " ") != "main.js" {
		t.Errorf("got %q", got)
	}
}

func TestTheUsedSourcesAreCodeAndNoData(t *testing.T) {
	for _, test := range []struct{ language, main, text, want string }{
		{"C", "main.c", "#include \"log.h\"\nchar *name = \"data.txt\";", "log.h main.c"},
		{"Python", "main.py", `open("data.txt"); open("log.h")`, "main.py"},
	} {
		p := builtFrom(t, test.language, test.main,
			map[string]string{test.main: test.text, "log.h": "", "data.txt": ""})
		texts, _ := p.UsedSources()
		if got := strings.Join(slices.Sorted(maps.Keys(texts)), " "); got != test.want {
			t.Errorf("%s: got %s, want %s", test.language, got, test.want)
		}
	}
}

func TestAGoProgramHasEachOfItsModulesPackagesOnce(t *testing.T) {
	const imports = "package a\nimport \"isr/log\"\nimport \"isr/mark\"\n"
	p := builtFrom(t, "Go", "main.go", map[string]string{
		"go.mod": "module isr\n", "main.go": imports, "mark/a.go": "package mark\nimport \"isr/log\"\n", "log/a.go": "",
	})
	if files, packages := p.goSources(); len(files) != 3 || len(packages) != 2 {
		t.Errorf("got %q and %q", files, packages)
	}
}

func TestWhichMainFileAProjectsExecutableMayComeFrom(t *testing.T) {
	const main = "int main(void) {}\n"
	p := builtFrom(t, "C", "", map[string]string{
		"hw/a.c": main, "hw/isr.c": main, "hw/used.c": main, "hw/used/log.c": "int leo;", "hw/isr.py": "print()",
		"hw/tests/isr.c": main, "other/isr.c": main,
	})
	p.Folder = filepath.Join(p.Root, "hw")
	p.Spec.Argv = []string{"isr"}
	p.BuildOutput = []byte("cc used/log.c used.c")
	if got := strings.Join(p.mainFiles(), " "); got != "hw/isr.c hw/used.c" {
		t.Errorf("got %s", got)
	}
}

func TestAVariantIsTriedOnlyIfItCanChangeTheOutput(t *testing.T) {
	for standard, want := range map[string]int{"-std=gnu++20": 1, "-std=gnu++20 -frange-for-ext-temps": 0} {
		p := builtFrom(t, "C++", "main.cpp", nil)
		p.build.recipe.Standard = standard
		if got := p.Variants(); len(got) != want || p.NeedsVariant(Variant{name: "C++23"}, nil) {
			t.Errorf("%s: got %q", standard, got)
		}
	}
	if got := builtFrom(t, "TypeScript", "main.ts", nil).Variants(); len(got) != 1 {
		t.Errorf("TypeScript has the variants %q, want tsx", got)
	}
	var command Prepared
	if command.Variants() != nil || command.NeedsVariant(Variant{}, nil) || command.HasDebugBuild() {
		t.Error("a command has another build")
	}
}

func TestWhichCommandRunsATypeScriptFile(t *testing.T) {
	for command, want := range map[string]string{
		"tsx main.ts": "main.ts", "npx -y --offline tsx@4 main.ts a": "main.ts",
		"npx -y": "", "node main.ts": "", "tsx main.js": "", "sudo tsx main.ts": "",
	} {
		if got, _ := tsxProgram(strings.Fields(command)); got.Path != want {
			t.Errorf("%s: got %q, want %q", command, got.Path, want)
		}
	}
}

func TestTheMainFileOfAPartOfAGoWorkspace(t *testing.T) {
	const main = "package main\nfunc main() {}\n"
	p := builtFrom(t, "Go", "", map[string]string{
		"ws/go.work": "", "ws/main.go": main, "alone/main.go": main,
		"ws/app/a.go": "package main\n", "ws/app/b.txt": main, "ws/app/isr.go": main,
	})
	for folder, want := range map[string]string{"ws/app": "isr.go", "ws": "", "alone": ""} {
		if got, _ := mainInWorkspace(filepath.Join(p.Root, folder)); got != want {
			t.Errorf("%s: got %q, want %q", folder, got, want)
		}
	}
}

func TestWhichFilesAreSources(t *testing.T) {
	for name, want := range map[string]bool{"a.py": true, "a.hpp": true, "hw/Makefile": true, "notes.txt": false} {
		_, hasComments := CommentsOf(filepath.Ext(name))
		if IsSource(name) != want || hasComments != (want && name != "hw/Makefile") {
			t.Errorf("%s is a source: %t; has comments: %t", name, IsSource(name), hasComments)
		}
	}
}

func TestOnlyAnOldToolIsListedAsOlder(t *testing.T) {
	l := lang.Language{Needs: []installed.Need{{Role: "cc", Listed: "GCC"}}}
	for version, want := range map[string]int{"gcc (GCC) 9.1.0": 1, "gcc (GCC) 99.1.0": 0, "unknown": 0} {
		if got := olderReleases(l, []FoundTool{{Name: "cc", Version: version}}); len(got) != want {
			t.Errorf("%s: got %v", version, got)
		}
	}
}

func TestAnInstalledCopyOfALibraryIsNotTheStudentsOwnModule(t *testing.T) {
	for file, want := range map[string]int{"lib/six.py": 0, "lib/site-packages/six.py": 1} {
		p := builtFrom(t, "Python", "", map[string]string{"main.py": "import six\n", file: "import numpy\n"})
		if got := libraryNote(p.Root, p.Root, filepath.Join(p.Root, "main.py")); len(got) != want {
			t.Errorf("with %s: got %q", file, got)
		}
	}
}

func TestTheImportsOfAnInstalledLibraryAreNotTheStudents(t *testing.T) {
	p := builtFrom(t, "Python", "", map[string]string{
		"main.py": "sys.path.append('site-packages')\nimport six\n", "site-packages/six.py": "import numpy\n",
	})
	got := libraryNote(p.Root, p.Root, filepath.Join(p.Root, "main.py"))
	if len(got) != 1 || !strings.Contains(got[0], `"six"`) || strings.Contains(got[0], "numpy") {
		t.Errorf("got %q, want a note on six alone", got)
	}
}

func TestWhichLibrariesAScriptOfNodeLoads(t *testing.T) {
	p := builtFrom(t, "JavaScript", "", map[string]string{
		"main.js":                      "require('lodash')\nrequire('./node_modules/lodash/index.js')\n",
		"node_modules/lodash/index.js": "require('inner')\n", "node_modules/lodash/lodash.js": "",
	})
	got := libraryNote(p.Root, p.Root, filepath.Join(p.Root, "main.js"))
	if len(got) != 1 || !strings.Contains(got[0], `"lodash"`) || strings.Contains(got[0], "inner") {
		t.Errorf("got %q, want a note on lodash alone", got)
	}
}

func TestWhichScriptIsGradedOnAMachineWithoutTypeScript(t *testing.T) {
	p := preparer{tools: NewTools("")}
	p.Finder = p.tools.finder
	built := builtFrom(t, "JavaScript", "isr.js", map[string]string{"isr.js": "a", "isr.ts": "a"}).build
	built.recipe.TypeScriptRecipe = &recipe.Recipe{Language: lang.TypeScript(), Sources: []string{"isr.ts"}}
	chosen, doubt, _ := p.chooseScript(t.Context(), built.dir, built.recipe)
	if chosen.Sources[0] != "isr.js" || !strings.Contains(doubt, "needs tsx") {
		t.Errorf("with tsc's output: got %q, with the doubt %q", chosen.Sources, doubt)
	}
	if _, doubt, _ := p.chooseScript(t.Context(), built.dir, *built.recipe.TypeScriptRecipe); doubt != "" {
		t.Errorf("JavaScript was left out: got the doubt %q", doubt)
	}
}

func TestAGoModuleAboveTheCopyAddsNoSources(t *testing.T) {
	p := builtFrom(t, "Go", "hw/main.go", map[string]string{
		"go.mod": "module isr\n", "hw/main.go": "package main\nimport \"isr/log\"\n", "log/a.go": "",
	})
	p.Root = filepath.Join(p.Root, "hw")
	p.Folder = p.Root
	if files, packages := p.goSources(); len(files) != 1 || packages != nil {
		t.Errorf("got %q and %q", files, packages)
	}
}

func TestAnImportOfGoCannotLeaveItsModule(t *testing.T) {
	p := builtFrom(t, "Go", "hw/main.go", map[string]string{
		"hw/go.mod": "module isr\n", "hw/main.go": "package main\nimport \"isr/../other\"\n", "other/a.go": "",
	})
	p.Folder = filepath.Join(p.Root, "hw")
	if files, packages := p.goSources(); len(files) != 1 || packages != nil {
		t.Errorf("got %q and %q", files, packages)
	}
}

func TestOnlyAScriptOfPythonsProjectCanBeCalled(t *testing.T) {
	plain, project := builtFrom(t, "Python", "", nil).build, builtFrom(t, "Python", "", nil).build
	project.recipe.Language.ScriptFunction = "main"
	for build, want := range map[*buildState]bool{nil: false, plain: false, project: true} {
		if (Compiled{build: build}).MayNeedVariantToStart() != want {
			t.Errorf("%+v has a script: %t", build, !want)
		}
	}
}

func TestOnlyTheRequestedOneOfSeveralProductsIsListed(t *testing.T) {
	for requested, want := range map[string]string{"": "Main Leader", "leader": "Leader", "other": "Main Leader"} {
		b := builtFrom(t, "Java", "", nil).build
		b.recipe.RequestedProduct = requested
		b.recipe.Language.FindProducts = func(workspace.Dir) ([]string, error) { return []string{"Main", "Leader"}, nil }
		if got, err := b.findProducts(); err != nil || strings.Join(got.names, " ") != want {
			t.Errorf("%q: got %q (%v), want %s", requested, got.names, err, want)
		}
	}
}

func TestAProgramThatCargoBuildsIsNotRebuiltByItself(t *testing.T) {
	p := builtFrom(t, "Rust", "main.rs", nil)
	p.build.recipe.Language.Build = "{cargo} build"
	if syntax, _ := p.EditableSources(); syntax != nil || p.HasDebugBuild() {
		t.Errorf("it can be edited: %t; it has a debug build: %t", syntax != nil, p.HasDebugBuild())
	}
}

func TestOnlyTheUsersOwnFileTakesTheStandardOfTheProjectAroundIt(t *testing.T) {
	const manifest = "[package]\nedition = \"2024\"\n"
	own := builtFrom(t, "Rust", "", map[string]string{"Cargo.toml": manifest, "hw/main.rs": ""}).Root
	copied := builtFrom(t, "Rust", "main.rs", map[string]string{"main.rs": ""}).build
	for _, test := range []struct {
		situation, path string
		isLocal         bool
		want            string
	}{
		{"the user's file", "hw/main.rs", true, "--edition 2024"},
		{"a graded file", "hw/main.rs", false, ""},
		{"the user's folder, which is built as it is handed in", "hw", true, ""},
	} {
		p := preparer{Local: test.isLocal}
		r := p.withStatedStandard(copied.dir, copied.recipe, filepath.Join(own, test.path))
		if got := r.Language.Standards.Stated; got != test.want {
			t.Errorf("%s: got %q, want %q", test.situation, got, test.want)
		}
	}
}

func TestWhichErrorIsReportedIfNoBuildSucceeds(t *testing.T) {
	rejection := func(output string) error {
		return &CompileError{Outcome: runner.Outcome{Ending: runner.Exited}, Output: []byte(output)}
	}
	tools := lang.Named("C#").Variants
	for _, test := range []struct {
		situation    string
		variant      lang.Variant
		usual, other error
		wantOther    bool
	}{
		{"dotnet build finds an error in a source", tools[0], rejection("a"), rejection("a: error CS1"), true},
		{"it fails for another reason", tools[0], rejection("a"), rejection("error NU1101"), false},
		{"Mono rejects it too", tools[1], rejection("a"), rejection("a: error CS1"), false},
		{"only Mono is installed", tools[1], new(UsageError), rejection("a"), true},
		{"neither is installed", tools[1], new(UsageError), new(UsageError), false},
	} {
		got := moreReliable(Compiled{err: test.usual}, Compiled{err: test.other}, test.variant)
		if (got.err == test.other) != test.wantOther {
			t.Errorf("%s: got %v", test.situation, got.err)
		}
	}
}
