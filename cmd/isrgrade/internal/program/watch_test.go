package program

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/fsnotify/fsnotify"

	"isrgrade/runner/toolchain"
)

func TestOnlyTheProgramsFilesAreWatched(t *testing.T) {
	files := watchedFiles{files: map[string]bool{"a/leader.py": true}, folders: []string{"project"}}
	for _, test := range []struct {
		name string
		op   fsnotify.Op
		want bool
	}{
		{"a/leader.py", fsnotify.Write, true}, {"./a/leader.py", fsnotify.Create, true}, {"a/leader.py", fsnotify.Chmod, false},
		{"a/helper.py", fsnotify.Write, true}, {"a/.helper.py", fsnotify.Write, false}, {"b/helper.py", fsnotify.Write, false},
		{"a/notes.txt", fsnotify.Write, false}, {"project/src/Leader.java", fsnotify.Write, true},
		{"project/.leader.py.swp", fsnotify.Write, false}, {"project/leader.py~", fsnotify.Write, false}, {"projects/x", fsnotify.Write, false},
	} {
		if got := files.isAffectedBy(fsnotify.Event{Name: test.name, Op: test.op}); got != test.want {
			t.Errorf("%s %s: %t, want %t", test.op, test.name, got, test.want)
		}
	}
}

// A write through a hard link in another folder sends no event to the watched folder.
func TestASaveWithoutAnEventIsSeenOnce(t *testing.T) {
	for name, path := range map[string]string{"a file": "src/leader.py", "a folder": "."} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir, link := t.TempDir(), filepath.Join(t.TempDir(), "link")
			file := filepath.Join(dir, "src", "leader.py")
			if err := errors.Join(os.Mkdir(filepath.Dir(file), 0o755), os.WriteFile(file, nil, 0o644), os.Link(file, link)); err != nil {
				t.Fatal(err)
			}
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			saved, err := Watch(ctx, toolchain.Submission{Path: filepath.Join(dir, path)})
			if err != nil {
				t.Fatal(err)
			}
			for _, through := range []string{link, file} {
				// Truncate makes one change, so a busy machine cannot split it into two saves.
				if err := os.Truncate(through, int64(len(through))); err != nil {
					t.Fatal(err)
				}
				if err, open := <-saved; err != nil || !open {
					t.Fatalf("a save through %s was not seen: %v", through, err)
				}
				select {
				case <-saved:
					t.Fatalf("a save through %s was reported twice", through)
				case <-time.After(pollInterval + 2*settleTime):
				}
			}
		})
	}
}
