package toolchain_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// standInLinker writes a program that prints whether twice.c was among its sources. Words in main.c make it fail
// without that file.
const standInLinker = `#!/bin/sh
case "$*" in *main.c*) ;; *) exit 0 ;; esac
case "$*" in *twice.c*) how=together ;; *) how=alone ;; esac
[ $how = alone ] && grep -q NEEDED main.c && { echo "undefined reference to 'twice'"; exit 1; }
while [ "$1" != -o ]; do shift; done
printf '#!/bin/sh\necho %s\n' $how >"$2"
chmod +x "$2"
`

// The files beside a graded file are other students' submissions.
func TestOnlyTheUsersOwnFileIsBuiltWithItsNeighbors(t *testing.T) {
	r := openRunner(t, runner.LevelNone)
	linker := toolchain.NewTools(installTools(t, files{"gcc": standInLinker}))
	for _, test := range []struct {
		situation, comment string
		isLocal            bool
		want               string
	}{
		{"the user's file needs another", "NEEDED", true, "together"},
		{"a graded file does", "NEEDED", false, "undefined reference"},
		{"the user's file builds without it", "", true, "alone"},
	} {
		root := folder(t, files{
			"main.c":  "int twice(int);\nint main(void) { return twice(0); } // " + test.comment + "\n",
			"twice.c": "int twice(int n) { return 2 * n; }\n",
		})
		p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: filepath.Join(root, "main.c")},
			toolchain.Options{Tools: linker, CacheRoot: cacheRoot, Local: test.isLocal})
		got := compilerOutput(err)
		if err == nil {
			got = run(t, r, p, "")
			_ = p.Close()
		}
		if !strings.Contains(got, test.want) {
			t.Errorf("%s: got %q (%v), want %q", test.situation, got, err, test.want)
		}
	}
}

func TestTheEntryPointOfACourseFolderIsBuiltAsTheCourseDoes(t *testing.T) {
	r := openRunner(t, runner.LevelNone)
	root := folder(t, files{manifestName: manifest("c", "main.c"), "main.c": "int main(void) {}\n"})
	submission := toolchain.Submission{Path: root, Program: &toolchain.Program{Name: "main.c", Default: true}}
	linker := toolchain.NewTools(installTools(t, files{"gcc": standInLinker}))
	p, err := toolchain.Prepare(t.Context(), r, submission, toolchain.Options{Tools: linker, CacheRoot: cacheRoot})
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	if !p.InCourse {
		t.Error("the folder's default program is not the course's")
	}
}

// A course folder has risks in place of this note.
func TestOnlyTheAuthorIsToldThatALibraryMayBeMissing(t *testing.T) {
	needs(t, "python3")
	r := openRunner(t, runner.LevelNone)
	for _, test := range []struct {
		situation, other string
		isLocal, want    bool
	}{
		{"a student checks", "notes.txt", true, true},
		{"an instructor grades", "notes.txt", false, false},
		{"a student of the course checks", manifestName, true, false},
	} {
		t.Chdir(folder(t, files{"main.py": "import numpy\n", test.other: manifest("python", "main.py")}))
		for _, submission := range []toolchain.Submission{{Path: "main.py"}, {Command: []string{"sh", "main.py"}}} {
			p, err := prepareDoubler(t, r, submission, test.isLocal)
			if err != nil || strings.Contains(strings.Join(p.Notes, " "), "the grader may lack") != test.want {
				t.Errorf("%s, %+v: got the notes %q (%v)", test.situation, submission, p.Notes, err)
			}
		}
	}
}

func TestAChosenBinaryIsNotRemovedAsAnOldBuild(t *testing.T) {
	binary, err := os.ReadFile("/bin/true")
	if err != nil {
		t.Fatal(err)
	}
	root := folder(t, files{"isr.c": "int main(void) { typo }\n"})
	if err := os.WriteFile(filepath.Join(root, "a.out"), binary, 0o755); err != nil {
		t.Fatal(err)
	}
	r := openRunner(t, runner.LevelNone)
	program := &toolchain.Program{Name: "a.out", Prebuilt: true}
	if got := run(t, r, prepare(t, r, toolchain.Submission{Path: root, Program: program}), ""); got != "" {
		t.Errorf("printed %q", got)
	}
}
