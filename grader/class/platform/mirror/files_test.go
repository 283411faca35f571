package mirror

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/students"
	"isrgrade/internal/testing/fakemoodle"
)

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func TestWhenADownloadedFolderIsWhole(t *testing.T) {
	listed := []moodle.File{{Name: "a.c", Size: 2}, {Name: "empty"}}
	for name, c := range map[string]struct {
		folder string
		want   bool
	}{
		"it is untouched":     {folderWith(t, map[string]string{"a.c": "ab", "empty": ""}), true},
		"a file was deleted":  {folderWith(t, map[string]string{"a.c": "ab"}), false},
		"a file was edited":   {folderWith(t, map[string]string{"a.c": "abc", "empty": ""}), false},
		"the folder has gone": {filepath.Join(t.TempDir(), "gone"), false},
	} {
		if got := isWhole(c.folder, listed); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestAFileThatGetsNoFreeNameIsAnError(t *testing.T) {
	dir := folderWith(t, map[string]string{"a.c": "", "1-a.c": ""})
	if err := writeFiles(dir, []moodle.File{{Name: "a.c"}}, [][]byte{nil}); !errors.Is(err, fs.ErrExist) {
		t.Errorf("got %v", err)
	}
}

func TestWhichPathsAreNotTakenAsTheyAre(t *testing.T) {
	root, err := os.OpenRoot(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	deep := strings.Repeat("a/", 300) + "a.c"
	for name, path := range map[string]string{"a detour": "src/../a.c", "a very long path": deep} {
		if err := create(root, path, nil); !errors.Is(err, fs.ErrInvalid) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestNewWorkOfTheSameSizeIsDownloaded(t *testing.T) {
	c := newCourse(t, fakemoodle.Settings{})
	ada := c.add("Ada", fakemoodle.Files{"a.c": "old"})
	if err := c.tryUpdate(); err != nil {
		t.Fatal(err)
	}
	c.Advance(time.Minute)
	c.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"a.c": "new"}})
	if err := c.tryUpdate(); err != nil {
		t.Fatal(err)
	}
	if got := c.files(); !slices.Contains(slices.Collect(maps.Values(got)), "new") {
		t.Errorf("the mirror has %q", got)
	}
}

func TestAnIndexThatLeadsOutOfTheMirrorIsNotRead(t *testing.T) {
	const outside = "a/../../other"
	dir := filepath.Join(t.TempDir(), "mirror")
	index := Index{Submissions: []students.Student{{Program: outside}}}
	err := errors.Join(os.Mkdir(dir, 0o700), index.write(dir), os.WriteFile(markerOf(dir, outside), nil, 0o600))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Read(dir); err == nil {
		t.Error("the index was read")
	}
}
