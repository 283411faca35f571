package sheetroute

import (
	"strings"
	"testing"
)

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

func TestWhatFillMakesOfASheetsMarksAndDates(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  string
	}{
		{"a new attempt after a written grade", situation{cell: "Needs Grading(70.00)", base: []string{"70"}}, "80"},
		{"an open attempt after a written grade", situation{cell: "In Progress (70.00)", base: []string{"70"}}, "80"},
		{"a new attempt after a typed grade", situation{cell: "Needs Grading(95.00)", base: []string{"70"}}, ""},
		{"a first attempt in British English", situation{cell: "Needs Marking"}, "80"},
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
