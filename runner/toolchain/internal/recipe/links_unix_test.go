//go:build unix

package recipe

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"isrgrade/runner/toolchain/internal/lang"
)

// link makes a link in a folder. A build is untrusted, and may leave any.
func link(t *testing.T, folder, name, target string) {
	t.Helper()
	file := filepath.Join(folder, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(target, file); err != nil {
		t.Fatal(err)
	}
}

func TestALinkToNothingDoesNotStopAMakefile(t *testing.T) {
	w := copyOf(t, texts{"Makefile": "all:"})
	link(t, w.Src, "isr", "build/isr")
	if err := (Recipe{Language: lang.Language{Name: MakefileName}}).ResetTimes(w); err != nil {
		t.Error(err)
	}
}

func TestIncludesAreNotCorrectedThroughALinkOutOfTheCopy(t *testing.T) {
	const text = "#include \"LOG.h\"\n"
	w := copyOf(t, texts{"main.c": mainOfC, "log.h": "int leo;", "../other.c": text})
	link(t, w.Src, "other.c", "../other.c")
	notes, err := recipeIn("C", "main.c").CorrectIncludes(w)
	if got, _ := os.ReadFile(filepath.Join(w.Root, "other.c")); err != nil || notes != nil || string(got) != text {
		t.Errorf("got the notes %q (%v), and the text %q", notes, err, got)
	}
}

func TestATargetOfCMakeIsNotReadThroughALinkOutOfTheBuildFolder(t *testing.T) {
	w := copyOf(t, texts{"../secret.json": `{"name": "secret"}`})
	link(t, w.Out, ".cmake/api/v1/reply/target-a.json", filepath.Join(w.Root, "secret.json"))
	if got := cmakeTargets(w.Out); got != nil {
		t.Errorf("got %+v", got)
	}
}

// Opening a pipe would block the grading of the whole class.
func TestAPipeIsNoSourceOfAGoModule(t *testing.T) {
	w := copyOf(t, texts{"cmd/main.go": "package main\n"})
	if err := syscall.Mkfifo(filepath.Join(w.Src, "a.go"), 0o644); err != nil {
		t.Fatal(err)
	}
	if got := mainPackages(w.Src); len(got) != 1 {
		t.Errorf("got %q", got)
	}
}
