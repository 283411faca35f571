package sheetroute

import (
	"fmt"
	"testing"
)

func TestWhenACellIsRememberedAsTyped(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"the cell has the score", situation{cell: "80"}, false},
		{"a typed grade", situation{base: []string{"80"}, cell: "95"}, true},
		{
			"a typed grade in Moodle, which has dates",
			situation{sheet: inMoodle, base: []string{"80"}, cell: "95"}, false,
		},
		{
			"a typed grade is replaced in an old export",
			situation{readBefore: []string{plainSheet, "another"}, replace: true, typedBefore: "95"}, false,
		},
		{"an accepted grade", situation{cell: "95", accept: true}, true},
		{"an accepted deletion", situation{base: []string{"80"}, accept: true}, true},
		{"an excused student", situation{cell: "EX"}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.given.run(t).Record.Rows[0].Manual != nil; got != test.want {
				t.Errorf("remembers a typed grade: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestOnlyTheDateOfHandedInWorkIsRemembered(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  int
	}{
		{"work was handed in", situation{sheet: inMoodle, handedIn: true, modified: monday}, 1},
		{"the row has no date", situation{sheet: inMoodle, handedIn: true}, 0},
		{"an attempt was reopened", situation{sheet: inMoodle, reopened: true}, 0},
	} {
		if got := test.given.run(t).Record.Rows[0].Submission.Dates; len(got) != test.want {
			t.Errorf("%s: remembers the dates %q", test.name, got)
		}
	}
}

func TestGradesAreRememberedUnderTheSameColumnAfterItsTitleChanges(t *testing.T) {
	const canvas = "Student,ID,%s\nPoints Possible,,100\nAnn Ash,5,\n"
	for name, sheets := range map[string][2]string{
		"a renamed assignment": {fmt.Sprintf(canvas, "Lab (1)"), fmt.Sprintf(canvas, "Leader (1)")},
		"another language": {
			"ID,Grade,Maximum Grade\nParticipant 5,,100\n", "ID,Bewertung,Bestwertung\nTeilnehmer/in5,,100\n",
		},
	} {
		before := fillWith(t, sheets[0], Options{}, resultOf("5", 8000)).Record.Rows[0].Column
		if after := fillWith(t, sheets[1], Options{}, resultOf("5", 8000)).Record.Rows[0].Column; after != before {
			t.Errorf("%s: the column is %q, and then %q", name, before, after)
		}
	}
}
