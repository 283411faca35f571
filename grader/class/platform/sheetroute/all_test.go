package sheetroute

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
)

// labSheet returns a Canvas gradebook in which the students 1, 2 and so on have the given cells in the column Lab.
func labSheet(cells string) string {
	sheet := "Student,ID,Section,Exam (2),Lab (1)\n  Points Possible,,,100,100\n"
	for i, cell := range strings.Split(cells, ",") {
		sheet += fmt.Sprintf("S%d,%[1]d,A,,%s\n", i+1, cell)
	}
	return sheet
}

func fourWith80() []assessment.Assessment {
	return []assessment.Assessment{resultOf("1", 8000), resultOf("2", 8000), resultOf("3", 8000), resultOf("4", 8000)}
}

func TestAFirstFillStopsAtAColumnOfOtherGrades(t *testing.T) {
	for _, test := range []struct {
		name, cells, want string // want is "" for a refusal
		options           Options
	}{
		{"most have other grades", "50,,60,70", "", Options{}},
		{"all have other grades", "50,55,60,70", "", Options{}},
		{"half have other grades", "50,,60,", "50,80,60,80", Options{}},
		{"most have their scores", "80,,80,70", "80,80,80,70", Options{}},
		{"those who were not graded do not count", "50,,,,60,70,75", "50,80,80,80,60,70,75", Options{}},
		{"all overrules it", "50,,60,70", "80,80,80,80", Options{Replace: []string{"all"}}},
		{"all with --keep", "50,,60,70", "50,80,60,70", Options{Replace: []string{"all"}, Keep: true}},
		{"the empty cell is named", "50,,60,70", "50,80,60,70", Options{Replace: []string{"2"}}},
		{"the other grades are named", "50,,60,70", "80,80,80,70", Options{Replace: []string{"1", "3"}}},
		{"all spares words and strangers", "50,EX,60,70,9", "80,EX,80,80,9", Options{Replace: []string{"all"}}},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.options.Column = "Lab"
			got := fillWith(t, labSheet(test.cells), test.options, fourWith80()...)
			if test.want != "" && string(got.Text) != labSheet(test.want) {
				t.Errorf("wrote %q, with the doubts %+v; want the cells %s", got.Text, got.Doubts, test.want)
			}
			if test.want == "" && (got.Text != nil || !strings.Contains(got.Doubts[0].Remedy, `"Exam (2)"`)) {
				t.Errorf("wrote %q, with the doubts %+v; want a refusal that names Exam", got.Text, got.Doubts)
			}
		})
	}
}

func TestALaterFillDoesNotStopAtChangedGrades(t *testing.T) {
	m := new(term)
	m.fill(t, labSheet(",,,"), Options{Column: "Lab"}, fourWith80()...)
	got := m.fill(t, labSheet("50,,60,70"), Options{Column: "Lab"}, fourWith80()...)
	if want := labSheet("50,80,60,70"); string(got.Text) != want {
		t.Errorf("wrote %q, want %q", got.Text, want)
	}
}

func TestAllIsPrintedOnlyWhereItMeansTheSame(t *testing.T) {
	for _, test := range []struct{ name, cells, ids, want string }{
		{"the whole class", ",,,", "1,2,3,4", "all"},
		{"most of it", ",,,80", "1,2,3", "all"},
		{"half of it", "80,,80,", "2,4", "2,4"},
		{"another student has a typed grade", ",50,,", "1,3,4", "1,3,4"},
		{"a word needs the id", ",EX,,", "1,2,3,4", "all,2"},
	} {
		got := fillWith(t, labSheet(test.cells), Options{Column: "Lab"}, fourWith80()...)
		if list := got.ReplaceList(strings.Split(test.ids, ",")); list != test.want {
			t.Errorf("%s: got %q, want %q", test.name, list, test.want)
		}
	}
}

func TestAllDoesNotConfirmTheZerosOfASection(t *testing.T) {
	options := Options{Column: "Lab", ZeroMissing: true, Replace: []string{"all"}}
	got := fillWith(t, labSheet(",,,")+"S5,5,B,,\n", options, fourWith80()...)
	if got.Text != nil || !slices.Equal(got.ToConfirm, []string{"5"}) {
		t.Errorf("wrote %q, and asks to confirm %q; want nothing, and 5", got.Text, got.ToConfirm)
	}
}

func TestRememberedFlagsApplyWhereTheyFit(t *testing.T) {
	last := decision.SheetFlags{Column: "Lab (1)", PlainColumn: "points", Scale: true}
	const twenty = "\n  Points Possible,,20,20\nS,5,,\n"
	for _, test := range []struct{ name, sheet, flag, column, cell string }{
		{"the same sheet", "Student,ID,Exam (2),Lab (1)" + twenty, "", "Lab (1)", "16"},
		{"it was renamed", "Student,ID,Lab (2),Leader (1)" + twenty, "", "Leader (1)", "16"},
		{"another course", "Student,ID,Exam (8),Lab (9)" + twenty, "", "Lab (9)", "16"},
		{"a flag names another", "Student,ID,Exam (2),Lab (1)" + twenty, "Exam", "Exam (2)", "16"},
		{"another kind of sheet", "ID,Grade\n5,\n", "", "Grade", "80"},
		{"a roster", "id,name\n5,Ann\n", "", "points", "80"},
	} {
		got := fillWith(t, test.sheet, Options{Column: test.flag, Last: last}, resultOf("5", 8000))
		if got.Column != test.column || got.Changes[0].New != test.cell || !got.Flags.Scale {
			t.Errorf("%s: filled %q with %+v, and remembers %+v", test.name, got.Column, got.Changes, got.Flags)
		}
	}
}

func TestARememberedNameOfTwoColumnsChoosesNeither(t *testing.T) {
	sheet := sheetOf(t, "Student,ID,Lab (8),Lab (9)\n  Points Possible,,100,100\nS,5,,\n")
	options := Options{Last: decision.SheetFlags{Column: "Lab (1)"}}
	if _, err := sheet.fillAlone(fourWith80()[:1], options); err == nil || !strings.Contains(err.Error(), "--column") {
		t.Errorf("the error is %v; want one that asks for --column", err)
	}
}

func TestAPlatformsColumnNeedsAMaximum(t *testing.T) {
	for text, want := range map[string]string{
		"Student,ID,Lab (1)\nS,5,\n":                "Points Possible",
		"Identifier,Grade\nParticipant 5,\n":        "Maximum grade",
		"Username,Lab |1\n5,\n":                     "Total Pts",
		"Username,Lab Points Grade\n#5,\n":          "MaxPoints",
		"ID number,Lab,Downloaded\n5,,1798700000\n": "Download grading worksheet",
	} {
		sheet, err := Read("sheet.csv", []byte(text))
		if err == nil {
			_, err = sheet.fillAlone([]assessment.Assessment{resultOf("5", 8000)}, Options{})
		}
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: the error is %v, want advice with %q", text, err, want)
		}
	}
}

func TestAllLeavesOutAnEmptyCellThatStandsForAGrade(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"the last attempt has another score", situation{reopened: true, base: []string{"70"}}, true},
		{"it has this score", situation{reopened: true, base: []string{"80"}}, false},
		{"a later export has a grade", situation{readBefore: []string{plainSheet, "x"}, typedBefore: "95"}, false},
	} {
		if got := test.given.run(t).All.Scores["5"]; got != test.want {
			t.Errorf("%s: all covers the cell: %t", test.name, got)
		}
	}
}
