package class

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
)

func TestAGradebookIsNotReplacedByThatOfAnotherClass(t *testing.T) {
	t.Parallel()
	first := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	first.run()
	want := first.reports()
	second := newClassroom(t, map[string]string{"emmy.sh": scriptWith(), "kurt.sh": scriptWith()})
	second.plan.Out = first.plan.Out
	_, err := second.tryRun(context.Background())
	if _, ok := errors.AsType[*refusal.Error](err); !ok {
		t.Fatalf("the second class: got %v; want a refusal", err)
	}
	for _, word := range []string{first.dir, second.dir, first.plan.Out, "another output folder", "2 submissions"} {
		if !strings.Contains(err.Error(), word) {
			t.Errorf("the error is %v; it should name %q", err, word)
		}
	}
	sameReports(t, first.reports(), want)
	before := first.runs.Load()
	if first.run(); first.runs.Load() != before {
		t.Error("the first class is graded again after the second was refused")
	}
}

// A folder that was moved or downloaded again is still the same class.
func TestAClassThatMovedOrGrewKeepsItsGradebook(t *testing.T) {
	t.Parallel()
	first := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	first.run()
	second := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases"), "emmy.sh": scriptWith()})
	second.plan.Out = first.plan.Out
	second.plan.Watch.Gone = func(labels []string) { t.Errorf("%q are reported as gone; want none", labels) }
	if report := second.run(); report.Summary.Count != 3 {
		t.Errorf("%d submissions are in the reports; want 3", report.Summary.Count)
	}
}

func TestRemovedSubmissionsAreReported(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases"), "emmy.sh": scriptWith()})
	s.run()
	for _, name := range []string{"alan.sh", "emmy.sh"} {
		if err := os.Remove(filepath.Join(s.dir, name)); err != nil {
			t.Fatal(err)
		}
	}
	var gone []string
	s.plan.Watch.Gone = func(labels []string) { gone = append(gone, labels...) }
	s.run()
	if !slices.Equal(gone, []string{"alan", "emmy"}) {
		t.Errorf("reported as gone: %q; want alan and emmy", gone)
	}
}

// A wrong folder, stopped before anything was graded, must not block the right one.
func TestAnOutputFolderWithoutResultsAcceptsAnyClass(t *testing.T) {
	t.Parallel()
	wrong := newClassroom(t, map[string]string{"photo.sh": scriptWith()})
	ctx, cancel := context.WithCancel(context.Background())
	wrong.plan.Watch.Begin = func(int, int, int) { cancel() }
	if _, err := wrong.tryRun(ctx); err == nil {
		t.Fatal("the run was not stopped")
	}
	right := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	right.plan.Out = wrong.plan.Out
	right.run()
}

func TestAnUncreatableOutputFolderIsAnOutputError(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	folders := gradeInShards(t, s, 2)
	s.plan.Shard = manifest.Shard{}
	for _, out := range []string{filepath.Join(s.dir, "ada.sh"), filepath.Join(s.dir, "ada.sh", "graded")} {
		s.plan.Out = out
		_, err := s.tryRun(t.Context())
		if wrong := (*folder.OutputError)(nil); !errors.As(err, &wrong) || wrong.Out != out {
			t.Errorf("Run into %s returned %v; want an OutputError", out, err)
		}
		_, err = merge.Run(folders, out, "", findTrack)
		if wrong := (*folder.OutputError)(nil); !errors.As(err, &wrong) || wrong.Out != out {
			t.Errorf("Merge into %s returned %v; want an OutputError", out, err)
		}
	}
}

// A shard may lose every submission that it graded while the class remains.
func TestAShardMayLoseAllItsSubmissions(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	s.plan.Shard = manifest.Shard{Index: 1, Count: 2}
	if !s.plan.Shard.Has("ada") || s.plan.Shard.Has("alan") {
		s.plan.Shard = manifest.Shard{Index: 2, Count: 2}
	}
	if !s.plan.Shard.Has("ada") || s.plan.Shard.Has("alan") {
		t.Fatal("both are in one shard; choose other ids")
	}
	s.run()
	if err := os.Remove(filepath.Join(s.dir, "ada.sh")); err != nil {
		t.Fatal(err)
	}
	s.run()
}

func TestMergeDoesNotReplaceTheGradebookOfAnotherClass(t *testing.T) {
	t.Parallel()
	first := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	first.run()
	second := newClassroom(t, map[string]string{"emmy.sh": scriptWith(), "kurt.sh": scriptWith()})
	_, err := merge.Run(gradeInShards(t, second, 2), first.plan.Out, "", findTrack)
	if !isRefusal(err, "for another class") {
		t.Errorf("Merge returned %v; want a refusal of the other class", err)
	}
}
