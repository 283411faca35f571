package lang

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"pgregory.net/rapid"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/workspace"
)

func folderWith(t *testing.T, texts map[string]string) string {
	t.Helper()
	all, root := fstest.MapFS{}, t.TempDir()
	for name, text := range texts {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	return root
}

func TestEachModuleComesAfterThoseThatItImports(t *testing.T) {
	root := folderWith(t, map[string]string{
		"main.cpp":       "import isr.log;\n// import unused;\nimport <vector>;\n",
		"a.cpp":          "module isr.log;\nimport clock;\n",
		"backup/Log.ixx": "export module isr.log;\n",
		"src/Log.ixx":    "\ufeffmodule;\r\n#include <map>\r\nexport module isr.log;\r\nexport import :end;\r\n",
		"src/end.cppm":   "export module isr.log : end;\nimport std;\nmodule :private;\n",
		"time.cc":        "export module clock;\nimport clock;\n",
		"unused.cppm":    "export module unused;\n",
	})
	got := FindCXXModules(root, []string{filepath.Join(root, "main.cpp")})
	for i, unit := range got.Units {
		got.Units[i] = fileinfo.Relative(root, unit)
	}
	if !slices.Equal(got.Units, []string{"src/end.cppm", "src/Log.ixx", "time.cc", "a.cpp"}) ||
		!slices.Equal(got.Headers, []string{"vector"}) || !got.ImportsStd {
		t.Errorf("got %+v", got)
	}
}

// The name of an imported header becomes an argument of the compiler.
func checkImports(t interface{ Errorf(string, ...any) }, text string) {
	for _, name := range parseModuleUnit("a.cpp", text).imports {
		if name == "" || strings.ContainsAny(name, " \n-/{@") {
			t.Errorf("%q imports %q", text, name)
		}
	}
}

func TestAnImportIsOnePlainWord(t *testing.T) {
	words := rapid.SampledFrom(strings.Split("import|export|module| |\n|;|:|<|>|a|.|-o|/*|*/|\"", "|"))
	rapid.Check(t, func(t *rapid.T) { checkImports(t, strings.Join(rapid.SliceOf(words).Draw(t, "words"), "")) })
}

func FuzzModuleUnit(f *testing.F) {
	f.Add("export module a:b;\nimport :c;\nimport <map>;")
	f.Fuzz(func(t *testing.T, text string) { checkImports(t, text) })
}

func TestAPythonProjectHasMetadataUnlessItsNameIsInvalid(t *testing.T) {
	for manifest, want := range map[string]string{
		"[project]\nname = 'My-Leader'\nversion = '0.1.0'":     "Name: My-Leader\nVersion: 0.1.0\n",
		"[project]\nname = 'my.leader'\ndynamic = ['version']": "Version: 0.0.0\n",
		"[tool.poetry]\nname = 'my_leader'\nversion = '2'":     "Version: 2\n",
		"[project]\nname = '../my_leader'":                     "",
	} {
		root := folderWith(t, map[string]string{"pyproject.toml": manifest, "main.py": ""})
		w := workspace.Dir{Src: root, ProgramDir: root, Out: t.TempDir()}
		l, err := adaptPython(Named("Python"), &w, "main.py", root)
		site, isOnPath := strings.CutPrefix(l.RunEnv[len(l.RunEnv)-1], "PYTHONPATH=")
		got := fileinfo.TextOf(filepath.Join(site, "my_leader.dist-info", "METADATA"))
		if err != nil || isOnPath != (want != "") || !strings.Contains(got, want) {
			t.Errorf("%q: got %q (%v), want %q", manifest, got, err, want)
		}
	}
}
