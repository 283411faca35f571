package class

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/fakemoodle"
)

const saveForm = "mod_assign_submit_grading_form"

// trySend does what "grades send --yes" does, and returns the plan and its verification.
func (c mirroredClass) trySend(
	ctx context.Context, how gradeplan.Choices,
) (planned, verified moodleroute.Result, err error) {
	c.source.Client.Backoff = time.Millisecond
	book, err := grades.Read(c.plan.Out)
	if err != nil {
		c.t.Fatal(err)
	}
	live, err := book.ReadMoodle(ctx, c.source.Client, findTrack)
	if err != nil {
		return planned, verified, err
	}
	if planned, err = live.Plan(book.Class(), book.GradeHistory(), how); err != nil {
		return planned, verified, err
	}
	if _, err := live.Send(ctx, planned, func(int, int) {}); err != nil {
		return planned, verified, err
	}
	how.Verify, how.Replace = true, nil
	verified, err = live.Plan(book.Class(), book.GradeHistory(), how)
	return planned, verified, errors.Join(err, book.RememberMoodle(live, verified, how, findTrack))
}

// send gives zeros too, and checks whether all has arrived. It returns the kinds of the notes.
func (c mirroredClass) send(hasArrived bool, replace ...string) (kinds []moodleroute.NoteKind) {
	c.t.Helper()
	planned, verified, err := c.trySend(c.t.Context(), gradeplan.Choices{ZeroMissing: true, Replace: replace})
	if err != nil || verified.HasArrived() != hasArrived {
		c.t.Fatalf("error %v; want all to have arrived: %t\n%+v\n%+v\n%+v",
			err, hasArrived, verified.Differences, verified.Unsent, verified.Arrival)
	}
	for _, note := range slices.Concat(planned.Unsent, verified.Unsent, verified.Arrival) {
		kinds = append(kinds, note.Kind)
	}
	return kinds
}

// newGradedClass has the students Ada and Ben, who are in one group. Ada has handed in a right program, a day late.
func newGradedClass(t *testing.T, settings fakemoodle.Settings) (c mirroredClass, ada, ben int) {
	t.Parallel()
	settings.Due = time.Now().Add(-24 * time.Hour)
	c = newMirroredClass(t, settings)
	c.plan.Grading.Options.ScoreOnly = true
	ada = c.site.Enroll(fakemoodle.Student{First: "Ada", Group: "Red"})
	ben = c.site.Enroll(fakemoodle.Student{First: "Ben", Group: "Red"})
	c.handIn(ada, "first")
	c.mustBatch()
	return c, ada, ben
}

func (c mirroredClass) mustBatch() {
	c.t.Helper()
	if _, err := c.tryBatch(); err != nil {
		c.t.Fatal(err)
	}
}

// decideOnFirst adjusts the first result.
func (c mirroredClass) decideOnFirst(adjustment decision.Adjustment) {
	c.t.Helper()
	request := decide.Request{IDs: slices.Sorted(maps.Keys(c.results()))[:1], Adjustment: adjustment}
	if _, _, err := decide.Record(c.plan.Out, request, c.plan.Tracks); err != nil {
		c.t.Fatal(err)
	}
}

func points(whole int) decision.Adjustment {
	return decision.Adjustment{Points: new(result.Points(100 * whole))}
}

// want checks the assignment's grade, the gradebook's, the newest attempt and the names of the feedback files.
func (c mirroredClass) want(user int, want string) {
	c.t.Helper()
	r := c.site.Record(user)
	if got := fmt.Sprintf("%s/%s %d %v", r.Grade, r.Gradebook, r.Attempt,
		slices.Sorted(maps.Keys(r.Files))); got != want {
		c.t.Errorf("user %d has %s; want %s", user, got, want)
	}
}

func (c mirroredClass) wantNote(kinds []moodleroute.NoteKind, want moodleroute.NoteKind) {
	c.t.Helper()
	if !slices.Contains(kinds, want) {
		c.t.Errorf("the notes are of the kinds %v; want %d among them", kinds, want)
	}
}

// once returns a hook that acts on the first request for a function.
func once(function string, act func() fakemoodle.Action) fakemoodle.Hook {
	var isDone atomic.Bool
	return func(request fakemoodle.Request) fakemoodle.Action {
		if !request.Is(function) || isDone.Swap(true) {
			return fakemoodle.Proceed
		}
		return act()
	}
}
