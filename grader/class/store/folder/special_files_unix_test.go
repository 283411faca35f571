//go:build unix

package folder

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

func TestALinkToAnOutputFolderOrItsStateIsNoOutput(t *testing.T) {
	run := folderWith(t, files{"state/run.json": aRun})
	for name, target := range map[string]string{StateName: run.path(), "graded": string(run)} {
		dir := t.TempDir()
		if err := os.Symlink(target, filepath.Join(dir, name)); err != nil {
			t.Fatal(err)
		}
		if HoldsOnlyOutputs(dir) {
			t.Errorf("a submission with the link %s is taken for an output folder", name)
		}
	}
}

func TestAPipeIsNoStateFile(t *testing.T) {
	f := folderWith(t, files{"state/other": ""})
	if err := unix.Mkfifo(f.JournalPath(), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := ReadRegularFile(f.JournalPath()); err == nil || f.HasState() {
		t.Errorf("reading it returns %v, and it counts as a journal: %t", err, f.HasState())
	}
}

func TestThePagesOfAPrivateFolderHaveTheUsualMode(t *testing.T) {
	f := folderWith(t, nil)
	usual := filepath.Join(string(f), "usual")
	if err := errors.Join(os.Chmod(string(f), 0o700), os.Mkdir(usual, 0o755), f.MakePageFolder()); err != nil {
		t.Fatal(err)
	}
	want, _ := os.Stat(usual)
	if got, err := os.Stat(filepath.Join(string(f), PageFolder)); err != nil || got.Mode() != want.Mode() {
		t.Errorf("got %v (%v), want the mode %v", got, err, want.Mode())
	}
}
