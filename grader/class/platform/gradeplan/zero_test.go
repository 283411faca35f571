package gradeplan_test

import "testing"

func TestWhoGetsNoZero(t *testing.T) {
	for name, given := range map[string]situation{
		"the platform has work":        {handedIn: true},
		"the due date has not passed":  {mayHandIn: true},
		"the cell has a word":          {cell: "EX"},
		"the cell waits for a grade":   {cell: "Needs Grading"},
		"the student typed a text":     {typedText: true},
		"the submission has gone away": {gone: true},
	} {
		given.absent = true
		given.zeroMissing = true
		if got := given.written(t); got != "" {
			t.Errorf("%s: wrote %q", name, got)
		}
	}
}

func TestWhatFollowsWithoutASubmission(t *testing.T) {
	type facts struct{ needsAttention, canZero, hasEarlyZero, hasMoreTime bool }
	for name, test := range map[string]struct {
		given situation
		want  facts
	}{
		"no zero is asked for": {
			situation{showsWork: true}, facts{needsAttention: true, canZero: true},
		},
		"a sure zero":                            {situation{showsWork: true, zeroMissing: true}, facts{}},
		"a zero from a sheet that shows no work": {situation{zeroMissing: true}, facts{needsAttention: true}},
		"a zero that is refused": {
			situation{showsWork: true, zeroMissing: true, locked: true}, facts{needsAttention: true},
		},
		"an accepted empty cell": {situation{accept: true}, facts{canZero: true}},
		"a zero":                 {situation{cell: "0"}, facts{}},
		"a zero beside work":     {situation{cell: "0", handedIn: true}, facts{needsAttention: true}},
		"an extension": {
			situation{showsWork: true, extension: "extension"}, facts{needsAttention: true, hasMoreTime: true},
		},
		"an own due date": {
			situation{showsWork: true, ownDueDate: true, mayHandIn: true},
			facts{needsAttention: true, hasMoreTime: true},
		},
		"verify repeats no zero of an own list": {
			situation{ownList: true, rosterZero: true, verify: true}, facts{needsAttention: true, canZero: true},
		},
		"an extension and work": {
			situation{showsWork: true, extension: "extension", handedIn: true}, facts{needsAttention: true},
		},
		"an extension and points": {
			situation{showsWork: true, extension: "extension", cell: "70"}, facts{needsAttention: true},
		},
		"an extension and a zero": {
			situation{extension: "extension", cell: "0"}, facts{needsAttention: true, hasEarlyZero: true},
		},
	} {
		test.given.absent = true
		m := test.given.plan(t).Items[0].Missing
		if got := (facts{m.NeedsAttention, m.CanZero, m.HasEarlyZero, m.HasMoreTime}); got != test.want {
			t.Errorf("%s: got %+v, want %+v", name, got, test.want)
		}
	}
}
