package course

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"isrgrade/runner/toolchain/internal/fileinfo"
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

// The course's own solutions would give the program the right answers.
func TestTheCoursesFoldersAreCopiedOnlyIfTheEntryPointIsInThem(t *testing.T) {
	for entry, want := range map[string]string{"main.py": "", "solutions/isr.py": "solutions"} {
		root := folderWith(t, entry, texts{"main.py": "a", "solutions/isr.py": "a", "tests/1.in": "a"})
		src := t.TempDir()
		_, _, err := Copy(workspace.Dir{Src: src, ProgramDir: src}, root)
		for _, name := range []string{"solutions", "tests"} {
			if isCopied := fileinfo.IsFolder(filepath.Join(src, name)); err != nil || isCopied != (name == want) {
				t.Errorf("with %s, %s is copied: %t (%v)", entry, name, isCopied, err)
			}
		}
	}
}

func TestWhereTheCourseOfAFolderIsLookedFor(t *testing.T) {
	root := folderWith(t, "main.py", texts{"main.py": "", "try/a.py": ""})
	w := workspace.Dir{Src: root, ProgramDir: root}
	r := recipe.Recipe{Language: lang.Named("Python"), Sources: []string{"main.py"}}
	if got := Examine(w, r, filepath.Join(root, "try"), true); !got.InCourse || got.entryPointRisk == "" {
		t.Errorf("for a folder in the user's course folder, got %+v", got)
	}
	r.IsCourseEntryPoint = true
	r.OriginalDir = root
	if got := Examine(w, r, filepath.Dir(root), false); !got.InCourse || got.entryPointRisk != "" {
		t.Errorf("for a course folder inside a submission, got %+v", got)
	}
}

func TestAPackageOfTheEntryPointsModuleIsASecondFileAndNoLibrary(t *testing.T) {
	root := folderWith(t, "", texts{
		"go.mod": "module example.org/isr\n", "main.go": "package main\nimport \"example.org/isr/log\"\n",
	})
	var check Check
	check.findDependencies(filepath.Join(root, "main.go"), root)
	if len(check.libraries) > 0 || !slices.Equal(check.otherFiles, []string{"example.org/isr/log"}) {
		t.Errorf("got the libraries %q and the files %q", check.libraries, check.otherFiles)
	}
}

func TestWhichProgramsAreNotBuiltAloneToConfirmARisk(t *testing.T) {
	root := folderWith(t, "", texts{"main.c": "int main(void) {}\n", "src/main.rs": "mod log;\n"})
	inC := recipe.Recipe{Language: lang.Named("C"), Sources: []string{"main.c"}}
	for _, test := range []struct {
		situation string
		check     Check
		r         recipe.Recipe
	}{
		{"it is in no course", Check{otherFiles: []string{"log.c"}}, inC},
		{"it uses no other file", Check{main: filepath.Join(root, "main.c")}, inC},
		{
			"Cargo chooses its sources", Check{main: filepath.Join(root, "src/main.rs"), otherFiles: []string{"log.rs"}},
			recipe.Recipe{Language: lang.Named("Rust")},
		},
	} {
		test.check.ConfirmOtherFiles(test.r, func(string) bool {
			t.Errorf("%s: it is built alone", test.situation)
			return false
		})
	}
}
