package mirror

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/internal/testing/fakemoodle"
)

// A course is a fake Moodle and its mirror.
type course struct {
	*fakemoodle.Site
	t   *testing.T
	dir string
}

func newCourse(t *testing.T, settings fakemoodle.Settings) course {
	site := fakemoodle.Start(settings)
	t.Cleanup(site.Close)
	return course{site, t, filepath.Join(t.TempDir(), "mirror")}
}

func (c course) add(name string, files fakemoodle.Files) int {
	user := c.Enroll(fakemoodle.Student{First: name})
	c.HandIn(user, fakemoodle.Work{Files: files})
	return user
}

func (c course) tryUpdate() error {
	address, err := moodle.ParseAddress(c.Address())
	if err != nil {
		c.t.Fatal(err)
	}
	client := moodle.NewClient(address.Site, c.Token())
	client.Backoff = time.Microsecond
	c.ClearRequests()
	from := Source{Client: client, Address: address, Progress: func(int, int) {}}
	return Update(c.t.Context(), c.dir, from, Earlier{})
}

// expect updates the mirror, and checks its files and the number of downloads.
func (c course) expect(downloads int, want map[string]string) {
	c.t.Helper()
	if err := c.tryUpdate(); err != nil {
		c.t.Fatal(err)
	}
	if diff := cmp.Diff(want, c.files()); diff != "" {
		c.t.Errorf("the mirror differs (-want +got):\n%s", diff)
	}
	if got := c.Count(fakemoodle.Download); got != downloads {
		c.t.Errorf("%d downloads; want %d", got, downloads)
	}
}

// files returns the content of the files of each submission, under names such as "u5/leader.c".
func (c course) files() map[string]string {
	c.t.Helper()
	index, err := Read(c.dir)
	if err != nil {
		c.t.Fatal(err)
	}
	files := map[string]string{}
	for _, s := range index.Submissions {
		for name, content := range filesIn(filepath.Join(c.dir, s.Program)) {
			files[s.ID+"/"+name] = content
		}
	}
	return files
}

func filesIn(dir string) map[string]string {
	files := map[string]string{}
	fs.WalkDir(os.DirFS(dir), ".", func(name string, _ fs.DirEntry, _ error) error {
		if content, err := os.ReadFile(filepath.Join(dir, name)); err == nil {
			files[name] = string(content)
		}
		return nil
	})
	return files
}

func TestOnlyChangesAreDownloaded(t *testing.T) {
	c := newCourse(t, fakemoodle.Settings{Attempts: 3, Folder: "/moodle"})
	ada := c.add("Ada", fakemoodle.Files{"leader.c": "a", "src/log.h": "h"})
	ben := c.add("Ben", fakemoodle.Files{"leader.c": "b"})
	c.expect(3, map[string]string{"u5/leader.c": "a", "u5/src/log.h": "h", "u6/leader.c": "b"})

	c.Advance(time.Minute)
	c.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"leader.c": "A"}})
	c.TypeGrade(ben, "50") // opens an empty attempt
	c.expect(1, map[string]string{"u5/leader.c": "A", "u6/leader.c": "b"})

	os.Remove(filepath.Join(c.dir, "Ben Example_u6_assignsubmission_file", "leader.c"))
	c.expect(1, map[string]string{"u5/leader.c": "A", "u6/leader.c": "b"})

	os.WriteFile(filepath.Join(c.dir, "notes.txt"), []byte("mine"), 0o600)
	c.RemoveWork(ada)
	c.ChangeStudent(ben, func(s *fakemoodle.Student) { s.Suspended = true })
	c.expect(0, map[string]string{})
	want := []string{indexFile, RosterFile, "notes.txt"}
	if got := slices.Sorted(maps.Keys(filesIn(c.dir))); !slices.Equal(got, want) {
		t.Errorf("the mirror has %q; want %q", got, want)
	}
}

func TestAFailedReplyChangesNothing(t *testing.T) {
	functions := []string{
		"mod_assign_list_participants", "mod_assign_get_submissions", "mod_assign_get_user_mappings",
		"mod_assign_get_submission_status", fakemoodle.Download,
	}
	for _, function := range functions {
		for _, action := range []fakemoodle.Action{fakemoodle.Drop, fakemoodle.Fail, fakemoodle.Empty,
			fakemoodle.Truncate} {
			t.Run(fmt.Sprint(function, action), func(t *testing.T) {
				c := newCourse(t, fakemoodle.Settings{Attempts: 2})
				ada := c.add("Ada", fakemoodle.Files{"leader.c": "old"})
				c.TypeGrade(c.add("Ben", fakemoodle.Files{"leader.c": "b"}), "50")
				before := map[string]string{"u5/leader.c": "old", "u6/leader.c": "b"}
				c.expect(2, before)
				c.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"leader.c": "newer"}})
				c.After(func(r fakemoodle.Request) fakemoodle.Action {
					if r.Is(function) {
						return action
					}
					return fakemoodle.Proceed
				})
				if err := c.tryUpdate(); err == nil || !maps.Equal(c.files(), before) {
					t.Errorf("got the error %v and the files %v", err, c.files())
				}
				c.After(nil)
				c.expect(1, map[string]string{"u5/leader.c": "newer", "u6/leader.c": "b"})
			})
		}
	}
}

func TestWorkThatChangesDuringTheDownloadIsListedAgain(t *testing.T) {
	c := newCourse(t, fakemoodle.Settings{})
	ada := c.add("Ada", fakemoodle.Files{"leader.c": "old"})
	handIn := sync.OnceFunc(func() { c.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"main.c": "new"}}) })
	c.Before(func(r fakemoodle.Request) fakemoodle.Action {
		if r.Is(fakemoodle.Download) {
			handIn()
		}
		return fakemoodle.Proceed
	})
	c.expect(2, map[string]string{"u5/main.c": "new"})
}

func TestAClassWithoutStudentsIsAnError(t *testing.T) {
	if err := newCourse(t, fakemoodle.Settings{}).tryUpdate(); !errors.Is(err, moodle.ErrNoStudents) {
		t.Errorf("got %v", err)
	}
}

func TestAnIncompleteMirrorIsNotRead(t *testing.T) {
	c := newCourse(t, fakemoodle.Settings{})
	c.add("Ada", fakemoodle.Files{"leader.c": "a"})
	c.expect(1, map[string]string{"u5/leader.c": "a"})
	os.Remove(markerOf(c.dir, "Ada Example_u5_assignsubmission_file"))
	if _, err := Read(c.dir); err == nil {
		t.Error("a submission that was being replaced would be graded")
	}
}

func TestAStudentsNameIsNoPath(t *testing.T) {
	long := strings.Repeat("ü", 300)
	for _, name := range []string{"../../x", "/", `..\..`, ".", "a_6_assignsubmission_file", "\x1b\x00", long} {
		c := newCourse(t, fakemoodle.Settings{})
		c.HandIn(c.Enroll(fakemoodle.Student{First: name, Last: "."}),
			fakemoodle.Work{Files: fakemoodle.Files{"a.c": "a"}})
		c.expect(1, map[string]string{"u5/a.c": "a"})
		if beside, _ := os.ReadDir(filepath.Dir(c.dir)); len(beside) != 1 {
			t.Errorf("%q: beside the mirror are %v", name, beside)
		}
	}
}

func TestEveryFileArrivesInsideItsFolder(t *testing.T) {
	parts := []string{"", ".", "..", "a", "A", "1-a", "/", `\`, "\x00", "con", strings.Repeat("ü", 200) + ".c"}
	part := rapid.Custom(func(t *rapid.T) string {
		return strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 3).Draw(t, "parts"), "")
	})
	top := t.TempDir()
	rapid.Check(t, func(t *rapid.T) {
		folder := filepath.Join(top, "x", "y")
		defer os.RemoveAll(filepath.Join(top, "x"))
		os.MkdirAll(folder, 0o700)
		var files []moodle.File
		for range rapid.IntRange(1, 5).Draw(t, "count") {
			files = append(files,
				moodle.File{Folder: part.Draw(t, "folder") + "/", Name: part.Draw(t, "name"), Size: 1})
		}
		err := writeFiles(folder, files, slices.Repeat([][]byte{{'x'}}, len(files)))
		if err != nil || !isWhole(folder, files) || len(filesIn(top)) != len(files) {
			t.Fatalf("got %v and the files %v", err, filesIn(top))
		}
	})
}
