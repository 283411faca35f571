package gradebook

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/assessment"

	"isrgrade/grader/class/decision"
)

func TestWhatFillWrites(t *testing.T) {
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
		{"a typed grade that once agreed with the score", situation{cell: "70", base: []string{"foreign 70"}}, ""},
		{"such a grade beside a written one", situation{cell: "70", base: []string{"foreign 70", "60"}}, ""},
		{"a new attempt after a written grade", situation{cell: "Needs Grading(70.00)", base: []string{"70"}}, "80"},
		{"an open attempt after a written grade", situation{cell: "In Progress (70.00)", base: []string{"70"}}, "80"},
		{"a new attempt after a typed grade", situation{cell: "Needs Grading(95.00)", base: []string{"70"}}, ""},
		{"a first attempt in British English", situation{cell: "Needs Marking"}, "80"},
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
			situation{reopened: true, base: []string{"80", "70"}, cell: "70"}, "80",
		},
		{"the last attempt has 0", situation{reopened: true, base: []string{"0"}}, "80"},
		{"the last attempt has no grade", situation{reopened: true, base: []string{"EX"}}, "80"},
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
		{"the upload was skipped", situation{base: []string{"80"}}, "80"},
		{"nothing was handed in", situation{absent: true, zeroMissing: true}, "0"},
		{"a missing student has an extension", situation{absent: true, zeroMissing: true, extension: "extension"}, ""},
		{
			"a missing student has her own due date in Moodle",
			situation{sheet: inMoodle, absent: true, zeroMissing: true, ownDueDate: friday}, "",
		},
		{
			"a missing student has a due date and a status in a plain sheet",
			situation{absent: true, zeroMissing: true, ownDueDate: friday, status: "a"}, "0",
		},
		{
			"an old export lacks a typed grade",
			situation{readBefore: []string{plainSheet, "another"}, typedBefore: "95"}, "",
		},
		{
			"an old export lacks a typed grade and --replace is given",
			situation{readBefore: []string{plainSheet, "another"}, typedBefore: "95", replace: true}, "80",
		},
		{"a new export lacks a typed grade", situation{readBefore: []string{"another"}, typedBefore: "95"}, "80"},
		{"the last export lacks a typed grade", situation{readBefore: []string{plainSheet}, typedBefore: "95"}, "80"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := append(test.given.run(t).Changes, Change{})[0].New; got != test.want {
				t.Errorf("written grade: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhenFillWarns(t *testing.T) {
	const withBen = plainSheet + "6,Ben Birch,,Tuesday,\n"
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{
			"an old export has the typed grade",
			situation{readBefore: []string{plainSheet, "another"}, typedBefore: "95", cell: "95"}, false,
		},
		{"verify sees a new attempt", situation{cell: "Needs Grading(80.00)", verify: true}, true},
		{"verify sees a first attempt", situation{cell: "Needs Grading", verify: true}, false},
		{
			"an earlier release has seen the grade arrive",
			situation{readBefore: []string{plainSheet, "another"}, base: []string{"70"}}, true,
		},
		{
			"an earlier release has read only another section since",
			situation{readBefore: []string{plainSheet, "another"}, base: []string{"70", ""}}, false,
		},
		{
			"an earlier release has seen a typed grade since",
			situation{readBefore: []string{plainSheet, "another"}, base: []string{"70", ""}, typedBefore: "95"}, true,
		},
		{"a whole section gets 0", situation{absent: true, zeroMissing: true}, true},
		{
			"a whole section gets 0 and its column is titled Sections",
			situation{sheet: "id,Sections,Grade\n5,A,\n", absent: true, zeroMissing: true}, true,
		},
		{
			"a student without a section gets 0",
			situation{sheet: "id,Section,Grade\n5,,\n", absent: true, zeroMissing: true}, false,
		},
		{"a whole section is missing and gets no zeros", situation{absent: true}, false},
		{"a section has only points set by hand", situation{pointsSet: true, noPath: true}, false},
		{"one of two in a section has handed in", situation{sheet: withBen, zeroMissing: true}, false},
		{
			"the only submission of a section is not graded yet",
			situation{sheet: withBen, zeroMissing: true, ungraded: true}, false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			filling := test.given.run(t)
			if got := filling.Warnings != nil || filling.Doubts != nil; got != test.want {
				t.Errorf("warns: got %t, want %t", got, test.want)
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

func TestWhenFillSaysThatItWithheldAZero(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"a zero was asked for", situation{absent: true, handedIn: true, zeroMissing: true}, true},
		{"no zero was asked for", situation{absent: true, handedIn: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := strings.Contains(missingIn(test.given.run(t))[0], "no zero"); got != test.want {
				t.Errorf("mentions the zero: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhoseNameAChangeHas(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"one student", situation{}, "name of 5"},
		{"a group", situation{members: []string{"5"}}, "Ann Ash"},
		{"a group in a sheet without names", situation{members: []string{"5"}, nameless: true}, "name of 5"},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.given.result = new(resultOf("5", 1))
			if got := test.given.run(t).Changes[0].Name; got != test.want {
				t.Errorf("name: got %q, want %q", got, test.want)
			}
		})
	}
}
