package sheetroute

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

const labHeader = "Student,ID,Lab (1),Exam (2)\n    Points Possible,,100.00,100.00\n"

func givesZero(filling Result, id string) bool {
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
		{"typed since", "60", true, nil, false, "there is no submission"},
		{"the score of a program", "75", false, nil, false, "there is no submission"},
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
	options.Replace = []string{gradeplan.WholeClass}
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
		// Cy has handed in nothing, and Di joins the course later, with a typed grade.
		m.fill(t, labHeader+"Cy Dale,7,,\nAnn Ash,5,,\nBo Birch,6,,\n", Options{Column: "Lab"}, results...)
		sheet := labHeader + "Cy Dale,7,,\nDi Elm,8,80,\n"
		sheet += "Ann Ash,5," + cells[0] + ",\nBo Birch,6," + cells[1] + ",\n"
		moved := m.fill(t, sheet, Options{Column: "Exam", Replace: []string{gradeplan.WholeClass}}, results...)
		if got, _, _ := strings.Cut(strings.Join(moved.Warnings, "\n"), ";"); got != want {
			t.Errorf("with the cells %q, the warning is %q; want %q", cells, got, want)
		}
	}
}

func TestWhichRememberedRowShowsThatASubmissionIsOfAnotherSection(t *testing.T) {
	const canvas, ownList = labHeader + "Ann Ash,5,,\nCy Dale,7,,\n", "id,name,Lab\n5,Ann Ash,\n7,Cy Dale,\n"
	for _, test := range []struct {
		name, sheet, author, column string
		keys                        []string // those of the row to which the submission went
		want                        bool
	}{
		{"a row of another section", canvas, "Bo Ash", "1", []string{"6"}, true},
		{"the submission has no name", canvas, "", "1", []string{"6"}, true},
		{"a row of this sheet", canvas, "Bo Ash", "1", []string{"5"}, false},
		{"a row of another assignment", canvas, "Bo Ash", "2", []string{"6"}, false},
		{"an old release stored no ids", canvas, "Bo Ash", "1", nil, false},
		{"two own lists may use different ids", ownList, "Bo Ash", "lab", []string{"6"}, false},
	} {
		bo := resultOf("6", 8000)
		bo.Name = test.author
		options := Options{Column: "Lab", ZeroMissing: true, Missing: []students.Student{{ID: "9", Name: "Di Elm"}},
			Rows: []uploaded.Row{{ID: "6", Keys: test.keys, Column: test.column}}}
		if got := fillWith(t, test.sheet, options, bo, resultOf("7", 9000)); givesZero(got, "5") != test.want {
			t.Errorf("%s: wrote %q; want a zero for 5: %t", test.name, changesOf(got), test.want)
		}
	}
}

func TestVerifyAsksForAWrittenZeroUntilASubmissionMayBeTheStudents(t *testing.T) {
	const canvas = "Student,ID,Lab (1)\nPoints Possible,,100\n"
	anybodys := []assessment.Assessment{resultOf("x", 5000)}
	anybodys[0].Name = ""
	for _, test := range []struct {
		name, header string
		late         []assessment.Assessment
		want         bool
	}{
		{"nothing has arrived", canvas, nil, true},
		{"a file may be anybody's", canvas, anybodys, false},
		{"the same in an own list", "Name,ID,Lab\n", anybodys, false},
	} {
		m, cy := new(term), resultOf("7", 9000)
		m.fill(t, test.header+"Ann Ash,5,\nCy Dale,7,\n", Options{Column: "Lab", ZeroMissing: true}, cy)
		sheet := sheetOf(t, test.header+"Ann Ash,5,\nCy Dale,7,90\n")
		for _, round := range []string{"first", "second"} {
			got, err := sheet.verifyAlone(append(test.late, cy), Options{Column: "Lab", Rows: m.known})
			lacksZero := slices.ContainsFunc(got.Differences, func(d planreport.Difference) bool { return d.LacksZero })
			if err != nil || lacksZero != test.want {
				t.Errorf("%s: the %s verify finds %+v (%v)", test.name, round, got.Differences, err)
			}
			m.known = m.known.With(got.Record.Rows)
		}
	}
}

func TestTheZerosOfARosterAreWrittenAgainWithoutADoubt(t *testing.T) {
	const roster = "id,name,Section\n5,Ann Ash,A\n6,Bo Birch,A\n7,Cy Dale,A\n8,Di Elm,B\n"
	var options Options
	for _, id := range []string{"5", "6", "7"} {
		options.Rows = append(options.Rows, uploaded.Row{ID: id, Keys: []string{id}, HasRosterZero: true})
	}
	di, namesake := resultOf("8", 8000), resultOf("x", 5000)
	namesake.Name = "Zoe Birch"
	for want, results := range map[string][]assessment.Assessment{
		"5=0 6=0 7=0 8=80": {di}, "5=0 7=0 8=80": {namesake, di},
	} {
		if got := fillWith(t, roster, options, results...); changesOf(got) != want || got.Doubts != nil {
			t.Errorf("wrote %q, with the doubts %+v; want %q", changesOf(got), got.Doubts, want)
		}
	}
}

func TestWhichZerosCountTowardsADoubt(t *testing.T) {
	const worksheet = "Identifier,Status,Grade,Maximum Grade\nParticipant 5,No submission - 1 day,,100\n" +
		"Participant 6,No submission,,100\nParticipant 7,No submission,,100\nParticipant 8,Submitted,,100\n"
	for _, test := range []struct{ name, sheet, want string }{
		{"Moodle confirms them", worksheet, ""},
		{"most were given before", "ID,Grade\n5,0\n6,0\n7,\n8,\n", ""},
		{"one of a section is excused", "ID,Section,Grade\n5,A,EX\n6,A,\n8,B,\n", "and 1 student would get 0"},
	} {
		got := fillWith(t, test.sheet, Options{ZeroMissing: true}, resultOf("8", 8000)).Doubts
		if len(got) != min(1, len(test.want)) || got != nil && !strings.Contains(got[0].What, test.want) {
			t.Errorf("%s: the doubts are %+v; want %q", test.name, got, test.want)
		}
	}
}

func TestTheAdviceForReplacingTheGradeOfAStudentWithoutAScore(t *testing.T) {
	failed := resultOf("5", 0)
	failed.Verdict = result.JudgeError
	for _, test := range []struct {
		name, cell string
		results    []assessment.Assessment
		ungraded   []students.Student
		want       string
	}{
		{"her points are undone", "75", nil, nil,
			", and fill with --zero-missing to give 0, or empty the cell on the platform"},
		{"they never arrived", "", nil, nil, ""},
		{"a grade was typed since", "60", nil, nil, "; to remove that grade, empty the cell on the platform"},
		{"her work waits for batch", "75", nil, studentsOf(failed), ""},
		{"the grader failed on it", "75", []assessment.Assessment{failed}, nil, ""},
	} {
		m, bo := new(term), resultOf("6", 8000)
		m.fill(t, labHeader+"Ann Ash,5,,\nBo Birch,6,,\n", Options{Column: "Lab"}, resultOf("5", 7500), bo)
		sheet := sheetOf(t, labHeader+"Ann Ash,5,"+test.cell+",\nBo Birch,6,80,\n")
		_, err := sheet.fillAlone(append(test.results, bo), Options{
			Column: "Lab", Replace: []string{"5"}, Rows: m.known, Ungraded: test.ungraded,
			HadPoints: map[string]bool{"5": true},
		})
		if err == nil || !strings.HasSuffix(err.Error(), "leave this student out"+test.want) {
			t.Errorf("%s: got the error %v", test.name, err)
		}
	}
}

func TestWhenAZeroMayHaveComeTooEarly(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"Ann has an extension", situation{extension: "Extension granted"}, true},
		{"she has handed in text", situation{typedText: true}, false},
		{"she has an extension, but is held", situation{extension: "Extension granted", held: true}, false},
	} {
		test.given.absent, test.given.cell = true, "0"
		entries := test.given.run(t).Record.Entries
		if len(entries) != 1 || strings.Contains(entries[0].Advice, "still has time") != test.want {
			t.Errorf("%s: the entries are %+v", test.name, entries)
		}
	}
}
