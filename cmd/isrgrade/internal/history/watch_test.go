package history

import (
	"testing"

	"github.com/fsnotify/fsnotify"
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
		if got := files.concerns(fsnotify.Event{Name: test.name, Op: test.op}); got != test.want {
			t.Errorf("%s %s: %t, want %t", test.op, test.name, got, test.want)
		}
	}
}
