package gradeplan_test

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
)

func TestWhichGradeIsWritten(t *testing.T) {
	withSetPoints := []assessment.Assessment{resultOf("ANN@x.org", 7000)}
	withSetPoints[0].PointsSet = true
	withSetPoints[0].Program = "ann.c"
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"an empty cell with --keep", situation{keep: true}, "80"},
		{"an old grade", situation{cell: "70", base: []string{"70"}}, "80"},
		{"an old grade with --keep", situation{cell: "70", base: []string{"70"}, keep: true}, ""},
		{"a grade in the first sheet", situation{cell: "70"}, ""},
		{"a zero in the first sheet", situation{cell: "0"}, ""},
		{"a grade in the first sheet with --replace", situation{cell: "70", replace: true}, "80"},
		{"a typed grade that once agreed with the score", situation{cell: "70", base: []string{"external 70"}}, ""},
		{"such a grade beside a written one", situation{cell: "70", base: []string{"external 70", "60"}}, ""},
		{"a typed grade", situation{cell: "95", base: []string{"80"}}, ""},
		{
			"a typed grade with --replace",
			situation{cell: "95", base: []string{"80"}, keep: true, accept: true, replace: true}, "80",
		},
		{"a word with --replace", situation{cell: "EX", replace: true}, "80"},
		{"the grader failed", situation{graderFails: true}, ""},
		{
			"points were set after the grader failed",
			situation{graderFails: true, pointsSet: true, deducted: true}, "80",
		},
		{"two submissions", situation{others: byEmail(7000)}, ""},
		{"one of two submissions has set points", situation{others: byEmail(7000), pointsSet: true}, "80"},
		{
			"two of three submissions have set points",
			situation{others: slices.Concat(withSetPoints, byEmail(7000)), pointsSet: true}, "",
		},
		{"one of two submissions is not graded", situation{ungradedOthers: byEmail(7000)}, ""},
		{"the test student has handed in", situation{testStudent: true}, "80"},
		{"the last attempt has the score", situation{reopened: true, base: []string{"80"}}, ""},
		{
			"the last attempt has the score and --replace is given",
			situation{reopened: true, base: []string{"80"}, replace: true}, "80",
		},
		{
			"a reopened attempt has an old grade",
			situation{reopened: true, base: []string{"80", "70"}, cell: "70"}, "",
		},
		{"the last attempt has 0", situation{reopened: true, base: []string{"0"}}, ""},
		{"the last attempt has no grade", situation{reopened: true, base: []string{"EX"}}, ""},
		{
			"the score was written into the attempt that is still open",
			situation{reopened: true, base: []string{"80"}, writtenInto: friday}, "80",
		},
		{
			"the score was written into an earlier attempt",
			situation{reopened: true, base: []string{"80"}, writtenInto: monday}, "",
		},
		{
			"an earlier attempt has the score and the sheet has no dates",
			situation{wasReopened: true, base: []string{"80"}}, "",
		},
		{"the platform has had a later grade", situation{outdated: true}, ""},
		{"the same with --replace", situation{outdated: true, replace: true}, "80"},
		{"the work has changed on the platform", situation{handedIn: true, changedWork: true}, ""},
		{"staff get no zero", situation{absent: true, zeroMissing: true, testStudent: true}, ""},
		{"a locked grade gets no zero", situation{absent: true, zeroMissing: true, locked: true}, ""},
		{"a held student gets no zero", situation{absent: true, zeroMissing: true, held: true}, ""},
		{"an own list keeps its zero", situation{absent: true, ownList: true, base: []string{"0", ""}}, "0"},
		{"a platform does that itself", situation{absent: true, base: []string{"0", ""}}, ""},
		{
			"a zero replaces points that were undone",
			situation{absent: true, zeroMissing: true, hadPoints: true, cell: "70", base: []string{"70"}}, "0",
		},
		{
			"but not a colleague's grade",
			situation{absent: true, zeroMissing: true, hadPoints: true, cell: "60", base: []string{"70"}}, "",
		},
		{"nor the score of a program", situation{absent: true, zeroMissing: true, cell: "70", base: []string{"70"}},
			""},
		{"it needs a grade", situation{wasReopened: true, base: []string{"80"}, cell: "Needs Grading"}, "80"},
		{"an own list states no maximum", situation{noMax: true}, "80"},
		{"an own list gets no zero unasked", situation{absent: true, ownList: true}, ""},
		{"a roster keeps its zero", situation{absent: true, ownList: true, rosterZero: true}, "0"},
		{"an earlier attempt had work", situation{absent: true, zeroMissing: true, handedIn: true, reopened: true}, ""},
		{"the upload was skipped", situation{base: []string{"80"}}, "80"},
		{"nothing was handed in", situation{absent: true, zeroMissing: true}, "0"},
		{"a missing student has an extension", situation{absent: true, zeroMissing: true, extension: "extension"}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.given.written(t); got != test.want {
				t.Errorf("written grade: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhatFillLists(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a graded submission", situation{handedIn: true, pointsSet: true}, false},
		{"a graded submission without a path", situation{handedIn: true, noPath: true}, false},
		{"points without a submission", situation{pointsSet: true, noPath: true}, false},
		{"a submission arrives after points were set", situation{pointsSet: true, noPath: true, handedIn: true}, true},
		{
			"accepting points that were set before the submission",
			situation{pointsSet: true, noPath: true, handedIn: true, accept: true}, false,
		},
		{
			"an empty attempt after points were set",
			situation{pointsSet: true, noPath: true, handedIn: true, reopened: true}, false,
		},
		{"a word in the cell", situation{cell: "ill"}, true},
		{"an accepted word in the cell", situation{cell: "ill", accept: true}, false},
		{"batch already lists a held score", situation{held: true}, false},
		{"batch already lists a failure of the grader", situation{graderFails: true}, false},
		{"no submission", situation{absent: true}, true},
		{"a missing submission is accepted", situation{absent: true, accept: true}, false},
		{"a missing submission has its 0", situation{absent: true, cell: "0"}, false},
		{"a submission arrives after a 0", situation{absent: true, cell: "0", handedIn: true}, true},
		{"a 0 despite an extension", situation{absent: true, cell: "0", extension: "extension"}, true},
		{"a 0 for typed text", situation{absent: true, cell: "0", typedText: true}, true},
		{"an empty attempt after a 0", situation{absent: true, reopened: true, base: []string{"0"}}, false},
		{"an attempt with work after a 0", situation{absent: true, wasReopened: true, base: []string{"0"}}, true},
		{
			"no submission although the last attempt has points",
			situation{absent: true, reopened: true, base: []string{"70"}}, true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := len(test.given.run(t).Record.Entries) > 0; got != test.want {
				t.Errorf("lists Ann: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenFillOffersAZero(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"no submission", situation{absent: true}, true},
		{"a submission was not downloaded", situation{absent: true, handedIn: true}, false},
		{"the cell already has 0", situation{absent: true, handedIn: true, cell: "0"}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			canZero := func(e decision.Entry) bool { return e.CanZero }
			if got := slices.ContainsFunc(test.given.run(t).Record.Entries, canZero); got != test.want {
				t.Errorf("offers a zero: got %t, want %t", got, test.want)
			}
		})
	}
}
