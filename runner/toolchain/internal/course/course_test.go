package course

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

type texts = map[string]string

// folderWith returns a folder with the given files and, unless entry is "", with a manifest that names it.
func folderWith(t *testing.T, entry string, files texts) string {
	t.Helper()
	root, all := t.TempDir(), fstest.MapFS{}
	if entry != "" {
		all[ManifestName] = &fstest.MapFile{Data: []byte(`{"entrypoint": "` + entry + `"}`)}
	}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(root, all); err != nil {
		t.Fatal(err)
	}
	return root
}

func TestWhatAnArchiverAddsDoesNotHideTheOnlyFolder(t *testing.T) {
	root := folderWith(t, "", texts{"hw/main.py": "", ".git/HEAD": "", "__MACOSX/hw": ""})
	if got, _ := onlySubfolder(root); got != filepath.Join(root, "hw") {
		t.Errorf("got %q", got)
	}
	if got := Around(filepath.Join(root, "hw")); got != "" {
		t.Errorf("a folder without a manifest is in the course folder %q", got)
	}
}

func TestWhichEntryPointIsBuiltLikeASingleFile(t *testing.T) {
	files := texts{"main.py": "", "src/main.py": "", "main.xyz": ""}
	for entry, want := range map[string]bool{
		"main.py": true, "src/main.py": false, "main.xyz": false, "missing.py": false, "": false,
	} {
		if _, got := EntryBesideManifest(folderWith(t, entry, files)); got != want {
			t.Errorf("%q: got %t", entry, got)
		}
	}
}

func TestWhichFileIsBuiltAsTheCourseBuildsIt(t *testing.T) {
	files := texts{"main.py": "print()", "other.py": "print()", "run": "#!/bin/sh\n", "main.xyz": "a"}
	for _, test := range []struct {
		entry, file          string
		isEntry, isSupported bool
	}{
		{"main.py", "main.py", true, true},
		{"main.py", "other.py", false, true},
		{"", "main.py", false, true},
		{"run", "run", false, true},
		{"main.xyz", "main.xyz", true, false},
	} {
		root := folderWith(t, test.entry, files)
		_, got, err := RecognizeEntryPoint(workspace.Dir{Src: root, ProgramDir: root}, filepath.Join(root, test.file))
		if got != test.isEntry || (err == nil) != test.isSupported {
			t.Errorf("%+v: got %t, %v", test, got, err)
		}
	}
}

func TestACourseFolderAroundAFileCountsOnlyForItsOwner(t *testing.T) {
	root := folderWith(t, "main.py", texts{"main.py": "", "other.py": ""})
	w := workspace.Dir{Src: root, ProgramDir: root}
	for _, test := range []struct {
		file                            string
		isEntry, local, inCourse, warns bool
	}{
		{"main.py", true, false, true, false},
		{"main.py", false, true, true, false},
		{"other.py", false, true, true, true},
		{"other.py", false, false, false, false},
	} {
		r := recipe.Recipe{
			Language: lang.Named("Python"), Sources: []string{test.file}, IsCourseEntryPoint: test.isEntry,
		}
		got := Examine(w, r, filepath.Join(root, test.file), test.local)
		if got.InCourse != test.inCourse || (got.entryPointRisk != "") != test.warns {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
	t.Chdir(root)
	if ExamineCommand(nil, false).InCourse || !ExamineCommand(nil, true).InCourse {
		t.Error("want only the user's own command to be in the course")
	}
	t.Chdir(t.TempDir())
	if ExamineCommand(nil, true).InCourse {
		t.Error("a command in another folder is in the course")
	}
}

func TestAnotherFileIsARiskUnlessTheProgramBuildsWithoutIt(t *testing.T) {
	root := folderWith(t, "", texts{"main.rs": "fn main() {}"})
	for _, test := range []struct {
		language    string
		buildsAlone bool
		want        int
	}{{"Rust", true, 0}, {"Rust", false, 1}, {"Python", true, 1}} {
		check := Check{main: filepath.Join(root, "main.rs")}
		check.addFiles([]string{filepath.Join(root, "log"), filepath.Join(root, "log")})
		r := recipe.Recipe{Language: lang.Named(test.language), Sources: []string{"main.rs"}}
		check.ConfirmOtherFiles(r, func(string) bool { return test.buildsAlone })
		if len(check.otherFiles) != test.want {
			t.Errorf("%+v: the other files are %q", test, check.otherFiles)
		}
	}
}

func TestAKnownExtensionOutweighsAnUnknownLanguageInTheManifest(t *testing.T) {
	root := folderWith(t, "", texts{ManifestName: `{"language": "zig", "entrypoint": "main.py"}`, "main.py": "a"})
	w := workspace.Dir{Src: root, ProgramDir: root}
	if _, _, err := RecognizeEntryPoint(w, filepath.Join(root, "main.py")); err != nil {
		t.Error(err)
	}
}

func TestAGoEntryPointIsInItsModuleOnlyIfItImportsFromIt(t *testing.T) {
	for source, want := range map[string]bool{"package main\nimport \"isr/log\"\n": true, "package main\n": false} {
		root := folderWith(t, "main.go", texts{"go.mod": "module isr\n", "main.go": source, "log/a.go": "package log\n"})
		src := t.TempDir()
		r, _, err := Copy(workspace.Dir{Src: src, ProgramDir: src}, root)
		if got := !slices.Contains(r.Language.BuildEnv, "GO111MODULE=off"); err != nil || got != want {
			t.Errorf("%q is in a module: %t (%v)", source, got, err)
		}
	}
}
