//go:build unix

package tempfolder

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"sync"
	"testing"
	"time"
)

// deadPID returns the ID of a process that has exited.
func deadPID(t *testing.T) int {
	t.Helper()
	cmd := exec.Command("true")
	if err := cmd.Run(); err != nil {
		t.Skip("no true to run")
	}
	return cmd.Process.Pid
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

func TestWhatAKilledProcessLeftIsRemovedAndNothingElse(t *testing.T) {
	parent := t.TempDir()
	dead := strconv.Itoa(deadPID(t))
	mkdir := func(name string) string {
		path := filepath.Join(parent, name)
		if err := os.MkdirAll(filepath.Join(path, "src"), 0o755); err != nil {
			t.Fatal(err)
		}
		return path
	}
	abandoned := mkdir("isrgrade-build-" + dead + "-1")
	unreadable := mkdir("isrgrade-submission-" + dead + "-2")
	if err := os.Chmod(filepath.Join(unreadable, "src"), 0); err != nil {
		t.Fatal(err)
	}
	recycled := mkdir("isrgrade-build-" + strconv.Itoa(os.Getpid()) + "-3") // the PID was reused by this process
	past := time.Now().Add(-2 * lockGracePeriod)
	if err := os.Chtimes(recycled, past, past); err != nil {
		t.Fatal(err)
	}
	fresh := mkdir("isrgrade-build-" + strconv.Itoa(os.Getpid()) + "-4") // just created, not locked yet
	locked, err := Make(parent, "build")
	if err != nil {
		t.Fatal(err)
	}
	wantKept := []string{mkdir("isrgrade-results"), mkdir("isrgrade-build-x-1"), mkdir("other-build-" + dead + "-1"), fresh, locked.Path}
	RemoveLeftovers(parent)
	for _, path := range []string{abandoned, unreadable, recycled} {
		if exists(path) {
			t.Errorf("%s was left", filepath.Base(path))
		}
	}
	for _, path := range wantKept {
		if !exists(path) {
			t.Errorf("%s was removed", filepath.Base(path))
		}
	}
	if err := locked.Remove(); err != nil || exists(locked.Path) {
		t.Errorf("Remove: %v, still exists: %v", err, exists(locked.Path))
	}
}

func TestAFolderThatAnotherProcessHoldsIsLeft(t *testing.T) {
	parent := t.TempDir()
	held, err := Make(parent, "build")
	if err != nil {
		t.Fatal(err)
	}
	defer held.Remove()
	// As in another container, whose processes cannot be seen from here.
	renamed := filepath.Join(parent, "isrgrade-build-"+strconv.Itoa(deadPID(t))+"-1")
	if err := os.Rename(held.Path, renamed); err != nil {
		t.Fatal(err)
	}
	held.Path = renamed
	RemoveLeftovers(parent)
	if !exists(renamed) {
		t.Error("a folder in use was removed")
	}
}

func TestMakeSucceedsWhileLeftoversAreRemoved(t *testing.T) {
	parent := t.TempDir()
	var sweeping sync.WaitGroup
	defer sweeping.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	for range 4 {
		sweeping.Go(func() {
			for ctx.Err() == nil {
				RemoveLeftovers(parent)
			}
		})
	}
	for range 300 {
		folder, err := Make(parent, "build")
		if err != nil {
			t.Fatal(err)
		}
		if err := folder.Remove(); err != nil {
			t.Fatal(err)
		}
	}
}
