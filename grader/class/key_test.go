package class

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// leveledRunner is a fakeRunner at another level.
type leveledRunner struct{ fakeRunner }

func (*leveledRunner) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelRestricted}
}

// A change to any part of the key must cause a regrade that names that part. The grader's
// part is tested with two builds in cmd/isrgrade.
func TestIntegrationEachPartOfTheKeyMatters(t *testing.T) {
	tier.Integration(t)
	for _, test := range []struct {
		what   string
		change func(t *testing.T, s *classroom)
		part   string // as Change.Why names it; "" when nothing is to be graded again
	}{
		{"nothing", func(*testing.T, *classroom) {}, ""},
		{"the program", func(_ *testing.T, s *classroom) { s.write("ada.sh", scriptWith("hw-decreases")) }, "program"},
		{"a blank in the program", func(_ *testing.T, s *classroom) { s.write("ada.sh", scriptWith()+"\n") }, "program"},
		{"the permission to execute it", func(t *testing.T, s *classroom) {
			if err := os.Chmod(filepath.Join(s.dir, "ada.sh"), 0o644); err != nil {
				t.Fatal(err)
			}
		}, "program"},
		{"the time of the file alone", func(t *testing.T, s *classroom) {
			if err := os.Chtimes(filepath.Join(s.dir, "ada.sh"), time.Time{}, time.Unix(1, 0)); err != nil {
				t.Fatal(err)
			}
		}, ""},
		{"another case", func(t *testing.T, s *classroom) { s.plan.Grading.Suite = hiddenSuite() }, "cases"},
		{"a limit", func(_ *testing.T, s *classroom) { s.plan.Grading.Options.Limits.Memory++ }, "limits or options"},
		{"strictness", func(_ *testing.T, s *classroom) { s.plan.Grading.Options.Strict = true }, "limits or options"},
		{"the seed", func(_ *testing.T, s *classroom) { s.plan.Grading.Seed = 7 }, "cases"},
		{"the level of confinement", func(_ *testing.T, s *classroom) {
			s.plan.Open = func(context.Context) (runner.Runner, error) {
				return &leveledRunner{fakeRunner{runs: &s.runs, track: s.track}}, nil
			}
		}, "limits or options"},
		{"the version of a tool that the program does not use", func(t *testing.T, s *classroom) {
			s.plan.Grading.Toolchain.Tools = toolchain.NewTools(folderWithTool(t, "gcc", "gcc 99.1"))
		}, ""},
		{"what is shown", func(_ *testing.T, s *classroom) { s.plan.Show = result.ShowNone }, ""},
		{"the number of workers", func(_ *testing.T, s *classroom) { s.plan.Jobs = 3 }, ""},
		{"the title", func(_ *testing.T, s *classroom) { s.plan.Title = "other" }, ""},
	} {
		t.Run(test.what, func(t *testing.T) {
			s := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
			s.run()
			test.change(t, s)
			before := s.runs.Load()
			report := s.run()
			again := s.runs.Load() > before
			if again != (test.part != "") {
				t.Fatalf("graded again: %t", again)
			}
			if again && (len(report.Changes) != 1 || !slices.Equal(report.Changes[0].Why, []string{test.part})) {
				t.Errorf("the changes are %+v; want one, because of the %s", report.Changes, test.part)
			}
		})
	}
}

// Weights affect the score of a run, but not its outcome.
func TestChangedWeightsRescoreWithoutRunning(t *testing.T) {
	t.Parallel()
	files := map[string]string{"ada.sh": scriptWith("never-shrinks"), "right.sh": scriptWith(), "crash.sh": script(crashDirective), "text.txt": "hello"}
	s := newClassroom(t, files)
	s.run()
	before := s.runs.Load()
	s.plan.Grading.Suite = heavierSuite()
	changed := s.run()
	if s.runs.Load() != before {
		t.Errorf("%d programs were run again; want none", s.runs.Load()-before)
	}
	moved := 0
	for _, one := range changed.Changes {
		if !slices.Equal(one.Why, []string{"weights"}) || !one.OnlyWeights {
			t.Errorf("%s: Why = %q; want weights", one.ID, one.Why)
		}
		if one.Moved() {
			moved++
		}
	}
	if moved == 0 {
		t.Error("no score moved; want that of the program that fails in the heavier stage")
	}
	got := s.results()
	s.plan.Out = filepath.Join(t.TempDir(), "fresh")
	s.run()
	for id, want := range s.results() {
		if !reflect.DeepEqual(got[id], want) {
			t.Errorf("%s differs from a fresh run with the new weights: %s", id, cmp.Diff(want, got[id]))
		}
	}
}

// A program handed in by a second student is not run for new weights either.
func TestOtherWeightsAndANewDuplicateRunNothing(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith("never-shrinks")})
	s.run()
	before := s.runs.Load()
	s.write("twin.sh", scriptWith("never-shrinks"))
	s.plan.Grading.Suite = heavierSuite()
	s.run()
	if found := s.results(); s.runs.Load() != before || found["ada"].Score() != found["twin"].Score() {
		t.Errorf("%d runs, scores %v and %v; want no run and the same score", s.runs.Load()-before, found["ada"].Score(), found["twin"].Score())
	}
}

func folderWithTool(t *testing.T, name, version string) string {
	t.Helper()
	folder := t.TempDir()
	if err := os.WriteFile(filepath.Join(folder, name), []byte("#!/bin/sh\necho '"+version+"'\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	return folder
}

func TestTheKeyDependsOnTheGradersBuild(t *testing.T) {
	t.Parallel()
	one, other := journal.Key{Content: "1", Grader: "a"}, journal.Key{Content: "1", Grader: "b"}
	if one.Digest() == other.Digest() || !slices.Equal(journal.PartNames(one.Diff(other)), []string{"grader"}) {
		t.Error("changing Key.Grader does not change the key")
	}
}

func TestAFoldersDigestCoversItsFilesAndNames(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	digest := func() string {
		t.Helper()
		sum, err := (collect.Submission{Files: []collect.File{{Path: folder, As: "ada"}}}).Digest()
		if err != nil {
			t.Fatal(err)
		}
		return sum
	}
	writeFile(t, filepath.Join(folder, "a.py"), "x")
	seen := []string{digest()}
	for _, step := range []struct {
		what    string
		do      func() error
		matters bool
	}{
		{"another file", func() error { return os.WriteFile(filepath.Join(folder, "b.py"), []byte("y"), 0o644) }, true},
		{"another name", func() error { return os.Rename(filepath.Join(folder, "b.py"), filepath.Join(folder, "c.py")) }, true},
		{"a folder", func() error { return os.Mkdir(filepath.Join(folder, "d"), 0o755) }, true},
		{"a link", func() error { return os.Symlink("a.py", filepath.Join(folder, "link")) }, true},
		{"another target of the link", func() error {
			return errors.Join(os.Remove(filepath.Join(folder, "link")), os.Symlink("c.py", filepath.Join(folder, "link")))
		}, true},
		{"git's metadata", func() error { return os.MkdirAll(filepath.Join(folder, ".git", "objects"), 0o755) }, false},
	} {
		if err := step.do(); err != nil {
			t.Fatal(err)
		}
		now := digest()
		if changed := !slices.Contains(seen, now); changed != step.matters {
			t.Errorf("%s: the digest changed: %t; want %t", step.what, changed, step.matters)
		}
		seen = append(seen, now)
	}
}

func TestSplittingFilesDifferentlyChangesTheDigest(t *testing.T) {
	t.Parallel()
	folder := t.TempDir()
	writeFile(t, filepath.Join(folder, "1"), "ab")
	writeFile(t, filepath.Join(folder, "2"), "c")
	writeFile(t, filepath.Join(folder, "3"), "a")
	writeFile(t, filepath.Join(folder, "4"), "bc")
	one, err1 := collect.Submission{Files: []collect.File{
		{Path: filepath.Join(folder, "1"), As: "x"},
		{Path: filepath.Join(folder, "2"), As: "y"},
	}}.Digest()
	other, err2 := collect.Submission{Files: []collect.File{
		{Path: filepath.Join(folder, "3"), As: "x"},
		{Path: filepath.Join(folder, "4"), As: "y"},
	}}.Digest()
	if err1 != nil || err2 != nil || one == other {
		t.Errorf("ab+c and a+bc have the digests %s and %s (%v, %v)", one, other, err1, err2)
	}
}
