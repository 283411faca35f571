package class

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/merge"
	"isrgrade/grader/class/store/folder"
)

func TestResultsAreRefusedUntilAnInterruptedRunFinishes(t *testing.T) {
	t.Parallel()
	s := newClassroom(t, map[string]string{"ada.sh": scriptWith(), "alan.sh": scriptWith("hw-decreases")})
	s.run()
	plan := s.plan
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	plan.Regrade, plan.Watch.Begin = true, func(int, int, int) { stop() }
	var interrupted *batch.InterruptedError
	if _, err := batch.Run(ctx, plan); !errors.As(err, &interrupted) {
		t.Fatalf("the error is %v; want an interruption", err)
	}
	for _, path := range []string{plan.Out, filepath.Join(plan.Out, folder.JSONFile)} {
		if _, err := grades.Read(path); err == nil || !strings.Contains(err.Error(), "unfinished") {
			t.Errorf("%s: the error is %v; want an unfinished run", path, err)
		}
	}
	_, err := merge.Run([]string{plan.Out}, t.TempDir(), "", plan.Tracks)
	if err == nil || !strings.Contains(err.Error(), "unfinished") {
		t.Errorf("Merge returned %v; want an error about an unfinished run", err)
	}
	s.run()
	if book, err := grades.Read(plan.Out); err != nil || len(book.Results) != 2 {
		t.Errorf("after a whole run there are %d results (%v); want 2", len(book.Results), err)
	}
}
