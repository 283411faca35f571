package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

// handIn replaces the class by three programs whose isrgrade.yaml names a track.
func (s *classroom) handIn(track, version string) {
	for _, name := range []string{"ada", "ben", "cy"} {
		s.write(name+"/leader.sh", scriptWith()+fmt.Sprintf("# %s %s\n", name, version))
		s.write(name+"/isrgrade.yaml", track)
	}
}

// interruptAfter stops a run when it has graded so many submissions.
func (s *classroom) interruptAfter(graded int) {
	s.t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	stopAt := func(count int) {
		if count == 0 {
			cancel()
		}
	}
	s.plan.Watch.Begin = func(int, int, int) { stopAt(graded) }
	s.plan.Watch.Graded = func(assessment.Assessment) {
		graded--
		stopAt(graded)
	}
	if _, err := s.tryRun(ctx); !errors.As(err, new(*batch.InterruptedError)) {
		s.t.Fatalf("the run ends with %v", err)
	}
	s.plan.Watch = batch.Watch{}
}

func TestOnlyAnInterruptedRunOfTheRightAssignmentLeavesATrace(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		situation, track string
		graded           int
		insists, isKept  bool
	}{
		{situation: "another assignment, before any result", track: "produce"},
		{situation: "another assignment, after a result", track: "produce", graded: 1},
		{situation: "another assignment, on whose track the instructor insists", track: "produce", graded: 1,
			insists: true, isKept: true},
		{situation: "newer work, after a result", track: "isr", graded: 1, isKept: true},
	} {
		t.Run(test.situation, func(t *testing.T) {
			s := newClassroom(t, nil)
			s.plan.Track = "isr"
			s.plan.Grading.ReadSettings = func(dir string) *result.FolderSettings {
				track, err := os.ReadFile(filepath.Join(dir, "isrgrade.yaml"))
				if err != nil {
					return nil
				}
				return &result.FolderSettings{Track: string(track)}
			}
			state := func() string {
				return s.file("state/journal.jsonl") + s.file("state/run.json") + s.file("state/facts.json")
			}
			s.handIn("isr", "first")
			s.run()
			before := state()
			s.handIn(test.track, "second")
			s.plan.TrackIsChosen = test.insists
			s.interruptAfter(test.graded)
			if err := batch.UndoMistakenRun(s.plan.Out); err != nil {
				t.Fatal(err)
			}
			isUnfinished := folder.Folder(s.plan.Out).Has(folder.Unfinished)
			if hasChanged := state() != before; hasChanged != test.isKept || isUnfinished != test.isKept {
				t.Errorf("the state has changed: %t; the run is unfinished: %t", hasChanged, isUnfinished)
			}
		})
	}
}

func TestAFinishedRunIsNeverUndone(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"notes.txt": "no program"})
	s.run()
	if err := batch.UndoMistakenRun(s.plan.Out); err != nil || !session.LoadState(s.plan.Out).HasRun() {
		t.Errorf("the run is gone (%v)", err)
	}
}
