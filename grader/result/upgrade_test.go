package result

import (
	"bytes"
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestHintsSurviveWithAndWithoutTheirDetails(t *testing.T) {
	want := HintList{
		{Kind: HintChosen, Problem: "graded a.py; also there: b.py"},
		{Kind: "prompt", Title: "a prompt", Case: "own/week 1: start", Problem: "it prints `name: `", FixFirst: true},
		{Case: "own/week 1", Problem: "its last words were: Error: x", Quote: "Error: x"},
		{Kind: HintRepeatedBroker, Case: "own/week 1", Problem: "the field ISR" + RepeatsBroker},
	}
	r := Result{Cases: []CaseResult{{Name: "own/week 1"}, {Name: "own/week 1: start"}}}
	r.Schema, r.Chosen, r.Hints = Schema, want[0].Problem, want
	written := NewDocument(r)
	if written.IOError.Hint != "own/week 1: start: it prints `name: `" || written.QuotedError.Message != "Error: x" {
		t.Errorf("the derived fields are %+v and %+v", written.IOError, written.QuotedError)
	}
	old := written
	old.Hints = nil
	for _, stored := range []Document{written, old} {
		text, err := json.Marshal(stored)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := ReadJSON(bytes.NewReader(text)); err != nil || !slices.Equal(got.Hints, want) {
			t.Errorf("got %#v, %v\nwant %#v", got.Hints, err, want)
		}
	}
}

func TestAnOldResultIsReadInTodaysForm(t *testing.T) {
	r, err := ReadJSON(strings.NewReader(`{
		"schema": "isrgrade/1", "chosen": "graded a.py; also there: b.py, c.py",
		"command": "isrgrade check --track isr a.py", "search_note": "The search for the line ran out of time after 5 s"
	}`))
	if err != nil {
		t.Fatal(err)
	}
	got := []any{r.Track, r.Dialect, r.OtherPrograms, r.SearchTimedOut}
	if want := []any{"isr", "handout", []string{"b.py", "c.py"}, true}; !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestAResultWithTheKeysOfRemovedAnalysesOpens(t *testing.T) {
	r, err := ReadJSON(strings.NewReader(`{
		"schema": "isrgrade/1", "score": 50,
		"divergence": {"command": "t=0 STATUS", "variable": "hw", "actual": "1", "expected": "0"},
		"locations": [
			{"file": "a.py", "line": 3, "evidence": "edit"},
			{"file": "a.py", "line": 9, "evidence": "state", "not_run": true}
		],
		"fails_when": {"id": "id-zero", "text": "a broker id is 0", "besides": true},
		"counterexample": {"trace": "t=0 STATUS", "suspect": {"step": 1, "note": "HW stays 0"}}
	}`))
	if err != nil {
		t.Fatal(err)
	}
	got := []any{r.Score.String(), r.Locations, r.FailsWhen.ID, r.Counterexample.Trace}
	want := []any{"50", []Location{{File: "a.py", Line: 3, Evidence: EvidenceEdit}}, "id-zero", "t=0 STATUS"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestTheDoubtsOfOldResults(t *testing.T) {
	unused := Doubt{Kind: DoubtUnused}
	named := Doubt{Kind: DoubtAttempt, Program: "ben", Text: "an earlier attempt has another program: ben"}
	unnamed := Doubt{Kind: DoubtAttempt, Text: "an earlier attempt has another program"}
	numbered := Doubt{Kind: DoubtAttempt, Upload: 1, Program: "ada"}
	for _, test := range []struct {
		name, release, language string
		stored, want            []Doubt
	}{
		{"a lone executable", "1.13.0", "executable", []Doubt{unused}, nil},
		{"an executable of a later release", "1.14.0", "executable", []Doubt{unused}, []Doubt{unused}},
		{"an executable of the next major release", "2.1.0", "executable", []Doubt{unused}, []Doubt{unused}},
		{"an executable beside a source", "1.13.0", "executable", []Doubt{unused, unused}, []Doubt{unused, unused}},
		{"an executable with another doubt", "1.13.0", "executable", []Doubt{numbered}, []Doubt{numbered}},
		{"an unused source", "1.13.0", "C", []Doubt{unused}, []Doubt{unused}},
		{"the name of an upload that may be a twin's", "1.2.0", "C", []Doubt{named}, []Doubt{unnamed}},
	} {
		t.Run(test.name, func(t *testing.T) {
			var stored Document
			stored.Schema = Schema
			stored.Grader = test.release
			stored.Language = test.language
			stored.ChoiceDoubts = test.stored
			if got, err := stored.Upgrade(); err != nil || !reflect.DeepEqual(got.ChoiceDoubts, test.want) {
				t.Errorf("got %+v, %v; want %+v", got.ChoiceDoubts, err, test.want)
			}
		})
	}
}
