package locate

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
)

func TestAnEditThatFixesOnlySomeFailuresOfOneMistakeGivesNoLine(t *testing.T) {
	exercise := isr.Exercise()
	// The follower is at the limit at t=5, and below the HW at t=10.
	const input = "LAG_MAX 5\nMIN_ISR 1\nREPLICAS 1 2\nt=5 STATUS\nt=7 STATUS\nt=8 APPEND 3\nt=9 FETCH 2 offset 3\n" +
		"t=10 FETCH 2 offset 1\nt=10 STATUS\n"
	trace, err := exercise.Parse("one", []byte(input))
	if err != nil {
		t.Fatal(err)
	}
	part := grader.Part{ID: "own", Weight: 1, Cases: []cases.Case{{Name: "a", Trace: trace}}}
	suite, err := grader.NewSuite(&exercise, []grader.Part{part})
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		mistakes []string
		lines    int
	}{
		{nil, 1},
		{[]string{"shrink-at-limit"}, 0},
		{[]string{"shrink-at-limit", "hw-decreases"}, 1},
		{[]string{"shrink-at-limit", "no-second-branch"}, 0}, // the second has no effect here
	} {
		all := slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 3)
		goal := Goal{Suite: suite, Cases: all, Failed: []int{0, 1, 2}}
		for _, id := range test.mistakes {
			goal.ExactFaults = goal.ExactFaults.With(mistakesearch.Mutation{Entry: suite.Engine().Find(id)})
		}
		edits := []edit{{ID: 1, File: "a", Line: 1, To: 1}}
		source := fakeSource{edits: edits, failing: map[string][]int{"[1]": {2}}, right: trace.Output()}
		found, err := (&search{Goal: goal, source: source, files: sources{"a": "1\n"}}).find(t.Context())
		if err != nil || len(found) != test.lines {
			t.Errorf("%v: got %+v and %v, want %d lines", test.mistakes, found, err, test.lines)
		}
	}
}
