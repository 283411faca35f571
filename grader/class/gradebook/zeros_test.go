package gradebook

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/assessment"
	"isrgrade/grader/class/students"
)

const labHeader = "Student,ID,Lab (1),Exam (2)\n    Points Possible,,100.00,100.00\n"

func givesZero(filling Filling, id string) bool {
	isZero := func(c Change) bool { return c.Student == id && c.New == "0" }
	return filling.Text != nil && slices.ContainsFunc(filling.Changes, isZero)
}

func TestAZeroReplacesOnlyPointsThatWereFilledInAndUndone(t *testing.T) {
	for _, test := range []struct {
		name, cell string
		hadPoints  bool
		gone       []students.Person
		want       bool
		advice     string
	}{
		{"undone", "75", true, nil, true, "fill with --zero-missing to give 0, or empty the cell"},
		{"typed since", "60", true, nil, false, noSubmission},
		{"the score of a program", "75", false, nil, false, noSubmission},
		{"a submission is gone", "75", true, []students.Person{{ID: "5"}}, false, "undone; empty the cell"},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, bo := new(term), resultOf("6", 8000)
			m.fill(t, labHeader+"Ann Ash,5,,\nBo Birch,6,,\n", Options{Column: "Lab"}, resultOf("5", 7500), bo)
			sheet := labHeader + "Ann Ash,5," + test.cell + ",\nBo Birch,6,80,\n"
			options := Options{Column: "Lab", HadPoints: map[string]bool{"5": test.hadPoints}, Gone: test.gone}
			left := m.fill(t, sheet, options, bo).Differences
			if len(left) != 1 || !strings.Contains(left[0].Why, test.advice) {
				t.Errorf("the differences are %+v; want one with %q", left, test.advice)
			}
			options.ZeroMissing = true
			if got := givesZero(m.fill(t, sheet, options, bo), "5"); got != test.want {
				t.Errorf("gives a zero: %t; want %t", got, test.want)
			}
		})
	}
}

func TestANamesakeInAnotherSectionPreventsNoZero(t *testing.T) {
	const first, second = labHeader + "Bo Ash,6,,\n", labHeader + "Ann Ash,5,,\nCy Dale,7,,\n"
	ann := []students.Student{{ID: "5", Name: "Ann Ash", Keys: []string{"5"}}}
	for _, test := range []struct {
		name         string
		keys         []string // those that the roster has given Bo
		missing      []students.Student
		hasRow, want bool
	}{
		{"nothing is known", nil, nil, false, false},
		{"he has a row in another sheet", nil, nil, true, true},
		{"the roster has both", []string{"6"}, ann, false, true},
		{"the roster has only him", []string{"6"}, nil, false, false},
		{"the roster has only her", nil, ann, false, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, bo := new(term), resultOf("6", 8000)
			bo.Name, bo.Keys = "Bo Ash", test.keys
			results := []assessment.Assessment{bo, resultOf("7", 9000)}
			if test.hasRow {
				m.fill(t, first, Options{Column: "Lab"}, results...)
			}
			got := m.fill(t, second, Options{Column: "Lab", ZeroMissing: true, Missing: test.missing}, results...)
			if givesZero(got, "5") != test.want {
				t.Errorf("the changes are %+v; want a zero: %t", got.Changes, test.want)
			}
		})
	}
}

func TestZerosForMostOfAClassMustBeConfirmed(t *testing.T) {
	const sheet = labHeader + "Ann Ash,5,,\nBo Birch,6,,\nCy Dale,7,,\nDi Elm,8,,\n"
	late, options := resultOf("6", 8000), Options{Column: "Lab", ZeroMissing: true}
	if half := fillWith(t, sheet, options, late, resultOf("7", 8000)); !givesZero(half, "5") {
		t.Errorf("zeros for half of the class are doubted: %+v", half.Doubts)
	}
	options.Replace = []string{wholeClass}
	refused := fillWith(t, sheet, options, late)
	if refused.Text != nil || refused.ReplaceList(refused.ToConfirm) != "5,7,8" {
		t.Fatalf("wrote %q, and asks to confirm %q", refused.Text, refused.ToConfirm)
	}
	options.Replace = refused.ToConfirm
	if confirmed := fillWith(t, sheet, options, late); !givesZero(confirmed, "5") {
		t.Errorf("confirmed zeros are doubted: %+v", confirmed.Doubts)
	}
}

func TestAMoveToAnotherColumnNamesTheGradesThatStay(t *testing.T) {
	for cells, want := range map[[2]string]string{
		{"80", "80"}: `the column "Lab (1)" still has 2 grades that fill wrote`,
		{"80", "35"}: `the column "Lab (1)" still has 1 grade that fill wrote`,
		{"", ""}:     "",
	} {
		m, results := new(term), resultsOfRows(0b011)
		m.fill(t, labHeader+"Ann Ash,5,,\nBo Birch,6,,\n", Options{Column: "Lab"}, results...)
		sheet := labHeader + "Ann Ash,5," + cells[0] + ",\nBo Birch,6," + cells[1] + ",\n"
		moved := m.fill(t, sheet, Options{Column: "Exam", Replace: []string{wholeClass}}, results...)
		if got, _, _ := strings.Cut(strings.Join(moved.Warnings, "\n"), ";"); got != want {
			t.Errorf("with the cells %q, the warning is %q; want %q", cells, got, want)
		}
	}
}
