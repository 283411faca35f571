package result

import (
	"slices"
	"testing"
)

func TestHintsSurviveWithAndWithoutTheirDetails(t *testing.T) {
	want := HintList{
		{Kind: HintChosen, Problem: "graded a.py; also there: b.py"},
		{Kind: "prompt", Title: "a prompt", Case: "own/week 1: start", Problem: "it prints `name: `", FixFirst: true},
		{Case: "own/week 1", Problem: "its last words were: Error: x", Quote: "Error: x"},
		{Kind: HintRepeatedBroker, Case: "own/week 1", Problem: "the field ISR" + RepeatsBroker},
	}
	r := Result{Chosen: want[0].Problem, Cases: []CaseResult{{Name: "own/week 1"}, {Name: "own/week 1: start"}}}
	r.SetHints(want)
	if r.IOError.Hint != "own/week 1: start: it prints `name: `" || r.QuotedError.Message != "Error: x" {
		t.Errorf("the released fields are %+v and %+v", r.IOError, r.QuotedError)
	}
	old := r
	old.HintDetails = nil
	for _, got := range []HintList{r.AllHints(), old.AllHints()} {
		if !slices.Equal(got, want) {
			t.Errorf("got %#v\nwant %#v", got, want)
		}
	}
	r.Hints = append(r.Hints, "added by a caller")
	if got := r.AllHints(); len(got) != 5 || got[4].Problem != "added by a caller" {
		t.Errorf("a caller's hint is lost: %v", got)
	}
}
