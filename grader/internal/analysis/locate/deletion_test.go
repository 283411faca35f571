package locate

import (
	"context"
	"fmt"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// A recordingSource records which edited programs get exact runs.
type recordingSource struct {
	fakeSource
	confirmed map[string]bool
}

func (s recordingSource) hasQuickRuns() bool { return true }

func (s recordingSource) firstRejected(
	ctx context.Context, edits []edit, exact bool, traces []int, accept func(run) bool,
) (int, error) {
	if exact && edits != nil {
		s.confirmed[nameOf(edits)] = true
	}
	return s.fakeSource.firstRejected(ctx, edits, exact, traces, accept)
}

func TestAStatementTooManyIsAPlaceBesideAnotherFault(t *testing.T) {
	// The program fails the example 0 and the cases 1 to 4, and passes 5. The edits 7 and 8 remove the lines 1 and 2.
	exercise := isr.Exercise()
	trace, err := exercise.Parse("one", []byte("LAG_MAX 1\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	edits := []edit{
		{ID: 7, File: "a", Line: 1, To: 2, Change: result.ChangeRemove},
		{ID: 8, File: "a", Line: 2, From: 2, To: 4, Change: result.ChangeRemove},
	}
	for _, test := range []struct {
		name          string
		first, second []int // the traces that fail after each removal
		refuted, want string
		confirmations int
	}{
		{"the one that fixes most", []int{1, 2, 3}, []int{1, 2}, "", "partial first 2", 1},
		{"one that fixes only the example", []int{1, 2, 3, 4}, []int{0}, "", "partial first 1", 1},
		{"not one that breaks a case", []int{5}, []int{0}, "", "", 0},
		{"not one that exact runs refute", []int{1, 2, 3}, []int{1, 2}, "[8]", "partial first 1", 2},
	} {
		goal := Goal{
			Cases: slices.Repeat([]trial.Case{trial.NewCase(cases.Case{Trace: trace})}, 6), Faults: []string{"first"},
			Passed: []int{5}, Failed: []int{1, 2, 3, 4}, Targets: []Target{{Unaffected: []int{0}}},
		}
		failing := map[string][]int{"[]": {0, 1, 2, 3, 4}, "[7]": test.first, "[8]": test.second}
		source := recordingSource{fakeSource{edits, failing, test.refuted, trace.Output()}, map[string]bool{}}
		locations, err := (&search{Goal: goal, source: source, files: sources{"a": "1\n2\n"}}).find(t.Context())
		got := ""
		for _, l := range locations {
			got += fmt.Sprint(l.Evidence, " ", l.Fault, " ", l.Line)
		}
		if err != nil || got != test.want || len(source.confirmed) != test.confirmations {
			t.Errorf("%s: got %q, %v, and confirmed %v; want %q", test.name, got, err, source.confirmed, test.want)
		}
	}
}

func TestARemovalMustNotMakeAFailingCaseGoWrongSooner(t *testing.T) {
	s := &search{Failed: []int{0, 1}}
	before := map[int]int{0: 3, 1: 3}
	if fixed, isWorse := s.progress(before, map[int]int{0: noWrongLine, 1: 3}); fixed != 1 || isWorse {
		t.Errorf("one case is fixed and none is worse, but got %d and %t", fixed, isWorse)
	}
	if _, isWorse := s.progress(before, map[int]int{0: noWrongLine, 1: 2}); !isWorse {
		t.Error("an earlier wrong line is not seen")
	}
}
