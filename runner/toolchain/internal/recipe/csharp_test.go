package recipe

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"
)

func TestACSharpProjectHasItsOwnSourcesAndThoseThatItRefersTo(t *testing.T) {
	const module, main = "class Part {}", "System.Console.WriteLine();"
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"App/App.csproj": `<ProjectReference Include="..\Lib\Lib.csproj" />`, "App/Program.cs": main,
		"App/Rules/Shrink.cs": module, "App/obj/Generated.cs": module, "App/bin/Old.cs": module,
		"App/Tests/Tests.csproj": "", "App/Tests/Test.cs": module,
		"Lib/Lib.csproj": "", "Lib/Log.cs": module, "Lib/Demo.cs": main, "Other/Other.csproj": "", "Other/A.cs": module,
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	root := t.TempDir()
	if err := os.CopyFS(root, files); err != nil {
		t.Fatal(err)
	}
	r, found, err := recognizeCSharpProject(filepath.Join(root, "App"))
	if want := []string{"Program.cs", "Rules/Shrink.cs"}; !found || err != nil || !slices.Equal(r.Sources, want) {
		t.Errorf("the project has %q, and the error %v; want %q", r.Sources, err, want)
	}
	var want []string
	for _, name := range []string{"App/Program.cs", "App/Rules/Shrink.cs", "Lib/Log.cs"} {
		want = append(want, filepath.Join(root, name))
	}
	if got := withProjectSources([]string{want[0]}, root); !slices.Equal(got, want) {
		t.Errorf("with its references, it has %q; want %q", got, want)
	}
	if got := withProjectSources([]string{want[0]}, filepath.Join(root, "App")); !slices.Equal(got, want[:2]) {
		t.Errorf("with a reference that leaves the submission, it has %q", got)
	}
}
