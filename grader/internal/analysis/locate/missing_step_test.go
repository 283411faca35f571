package locate

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

func TestAMoveElsewhereDoesNotMendAMissingStep(t *testing.T) {
	const source = `void onAppend(int n)
{
    raise();
    leo += n;
}
void onFetch(int id) {
    if (id > 0) {
        isr.append(id);
        raise();
    }
}
`
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct {
		fault, change string
		line          int
		reported      bool
	}{
		{"hw-not-on-append", result.ChangeMove, 9, false},
		{"hw-not-on-append", result.ChangeMove, 3, true},
		{"hw-not-on-append", result.ChangeIndent, 9, true},
		{"hw-not-on-fetch", result.ChangeMove, 3, false},
		{"hw-not-on-fetch", result.ChangeMove, 9, true},
		{"rejoin-by-old-leo", result.ChangeMove, 9, true},
	} {
		goal := Goal{Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 2), Targets: []Target{{FaultIDs: FaultIDs{test.fault}}}}
		edits := []edit{{ID: 1, File: "a", Line: test.line, Change: test.change}}
		s := &search{Goal: goal, source: fakeSource{edits, map[string][]int{"[1]": nil}, "", trace.Output()}, files: sources{"a": source}}
		if locations, err := s.find(t.Context()); err != nil || (len(locations) > 0) != test.reported {
			t.Errorf("%+v: got %+v, %v", test, locations, err)
		}
	}
}
