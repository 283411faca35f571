package sheetroute

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
)

// A term fills sheets one after another, and remembers them as an output folder does.
type term struct {
	known uploaded.Rows
	read  []string
}

func (m *term) fill(t *testing.T, text string, options Options, results ...assessment.Assessment) Result {
	t.Helper()
	options.Rows, options.ReadBefore = m.known, m.read
	filling := fillWith(t, text, options, results...)
	if filling.Doubts == nil {
		m.known = m.known.With(filling.Record.Rows)
	}
	if !slices.Contains(m.read, filling.Record.Digest) {
		m.read = append(m.read, filling.Record.Digest)
	}
	return filling
}

func TestResultsGoIntoASecondColumnOnlyIfConfirmed(t *testing.T) {
	const lab, exam = "Lab (1)", "Exam (2)"
	const ofHundred = " Points Grade <Numeric MaxPoints:100>"
	for _, test := range []struct {
		name, first, second, cells string
		replace                    []string
		isWritten                  bool
		toConfirm                  string
	}{
		{"Canvas", lab, exam, ",", nil, false, "5,6"},
		{"Blackboard", "Lab [Total Pts: 100 Score] |1", "Exam [Total Pts: 100 Score] |2", ",", nil, false, "5,6"},
		{"Brightspace", "Lab" + ofHundred, "Exam" + ofHundred, ",", nil, false, "5,6"},
		{"one of two students is named", lab, exam, ",", []string{"5"}, false, "6"},
		{"both are named", lab, exam, ",", []string{"5", "6"}, true, ""},
		{"a grade of the other assignment", lab, exam, "40,", nil, false, "6"},
		{"the column is full", lab, exam, "40,50", nil, false, ""},
		{"one student of a full column is named", lab, exam, "40,50", []string{"5"}, true, ""},
		{"the column has the scores already", lab, exam, "80,70", nil, true, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			ann, ben, _ := strings.Cut(test.cells, ",")
			sheet := "ID," + test.first + "," + test.second + "\n5,," + ann + "\n6,," + ben + "\n"
			results := []assessment.Assessment{resultOf("5", 8000), resultOf("6", 7000)}
			m := new(term)
			m.fill(t, sheet, Options{Column: "Lab"}, results...)
			got := m.fill(t, sheet, Options{Column: "Exam", Replace: test.replace}, results...)
			if (got.Text != nil) != test.isWritten || strings.Join(got.ToConfirm, ",") != test.toConfirm {
				t.Errorf("wrote %q, and asks to confirm %q; want %t and %q",
					got.Text, got.ToConfirm, test.isWritten, test.toConfirm)
			}
			canReplace := func(d planreport.Difference) bool { return d.CanReplace }
			if !test.isWritten && slices.ContainsFunc(got.Differences, canReplace) {
				t.Errorf("offers to replace a grade of another assignment: %+v", got.Differences)
			}
		})
	}
}

func TestAnAssignmentThatWasMadeAnewIsFilled(t *testing.T) {
	const both = "ID,Lab (1),Lab 2 (2)\n5,,\n"
	t.Run("the old one is deleted", func(t *testing.T) {
		m := new(term)
		m.fill(t, "ID,Lab (1)\n5,\n", Options{}, resultOf("5", 8000))
		if got := m.fill(t, "ID,Lab (2)\n5,\n", Options{}, resultOf("5", 8000)); got.Text == nil {
			t.Errorf("nothing is written: %+v", got.Doubts)
		}
	})
	t.Run("the move was confirmed earlier", func(t *testing.T) {
		m := new(term)
		m.fill(t, both, Options{Column: "Lab"}, resultOf("5", 8000))
		m.fill(t, both, Options{Column: "Lab 2", Replace: []string{"5"}}, resultOf("5", 8000))
		if got := m.fill(t, both, Options{Column: "Lab 2"}, resultOf("5", 9000)); got.Text == nil {
			t.Errorf("nothing is written: %+v", got.Doubts)
		}
	})
}

func TestAnExportThatMayBeOldIsFilledOnlyIfConfirmed(t *testing.T) {
	const first = "ID,Grade\n5,\n"
	for _, test := range []struct {
		name, since string
		replace     []string
		isWritten   bool
	}{
		{"a later export has the student", "ID,Grade\n5,80\n", nil, false},
		{"the student is named", "ID,Grade\n5,80\n", []string{"5"}, true},
		{"the later export is of another section", "ID,Grade\n6,\n", nil, true},
		{"there is no later export", first, nil, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := new(term)
			m.fill(t, first, Options{}, resultOf("5", 8000))
			m.fill(t, test.since, Options{}, resultOf("5", 8000))
			got := m.fill(t, first, Options{Replace: test.replace}, resultOf("5", 9000))
			if (got.Text != nil) != test.isWritten {
				t.Errorf("wrote %q; want a file: %t", got.Text, test.isWritten)
			}
		})
	}
}

func TestAWholeSectionGetsZerosOnlyIfConfirmed(t *testing.T) {
	const sheet = "ID,Section,Grade\n5,A,\n6,B,\n"
	got := fillWith(t, sheet, Options{ZeroMissing: true}, resultOf("5", 8000))
	if got.Text != nil || !slices.Equal(got.ToConfirm, []string{"6"}) {
		t.Errorf("wrote %q, and asks to confirm %q; want nothing, and 6", got.Text, got.ToConfirm)
	}
	got = fillWith(t, sheet, Options{ZeroMissing: true, Replace: got.ToConfirm}, resultOf("5", 8000))
	if want := "ID,Section,Grade\n5,A,80\n6,B,0\n"; string(got.Text) != want {
		t.Errorf("wrote %q; want %q", got.Text, want)
	}
}

func TestARosterIsNeverOld(t *testing.T) {
	m := new(term)
	for _, roster := range []string{"id\n5\n", "id\n5\n6\n", "id\n5\n"} {
		if got := m.fill(t, roster, Options{}, resultOf("5", 8000)); got.Text == nil {
			t.Errorf("%q is not filled: %+v", roster, got.Doubts)
		}
	}
}

func TestUnseenWorkStopsVerifyUnlessTheStudentIsExcused(t *testing.T) {
	for cell, want := range map[string]int{"80": 1, "EX": 0} {
		sheet, err := Read("sheet.csv", []byte("ID,Grade\n5,"+cell+"\n"))
		if err != nil {
			t.Fatal(err)
		}
		ann := resultOf("5", 8000)
		got, err := sheet.verifyAlone([]assessment.Assessment{ann},
			Options{NewWork: []decision.Work{{Author: studentsOf(ann)[0], Digest: "new files"}}})
		if err != nil || len(got.Differences) != want {
			t.Errorf("%s: got %+v (%v); want %d differences", cell, got.Differences, err, want)
		}
	}
}

func TestAZeroStaysInARosterUntilWorkArrives(t *testing.T) {
	const roster = "id,name\nann,Ann Ash\nbo,Bo Birch\n"
	ann := resultOf("ann", 8000)
	for _, test := range []struct {
		name, sheet string
		later       []assessment.Assessment
		want        string
	}{
		{"nothing arrives", roster, nil, "0"},
		{"the roster has the column", "id,name,score\nann,Ann Ash,\nbo,Bo Birch,\n", nil, "0"},
		{"a file of nobody arrives", roster, []assessment.Assessment{resultOf("x1", 0)}, "0"},
		{"a file that may be Bo's arrives", roster, []assessment.Assessment{resultOf("bo-final", 7000)}, ""},
		{"Bo's work arrives", roster, []assessment.Assessment{resultOf("bo", 7000)}, "70"},
	} {
		t.Run(test.name, func(t *testing.T) {
			m := new(term)
			m.fill(t, test.sheet, Options{ZeroMissing: true}, ann)
			m.fill(t, test.sheet, Options{}, ann)
			got := m.fill(t, test.sheet, Options{}, append(test.later, ann)...)
			if !strings.HasSuffix(string(got.Text), "Bo Birch,"+test.want+"\n") {
				t.Errorf("wrote %q; want %q for Bo", got.Text, test.want)
			}
		})
	}
}

func TestALostSubmissionOfOneStudentIsNobodyElses(t *testing.T) {
	const roster = "id,name\nann,Ann Ash\nben,Ben Smith\neve,Eve Smith\n"
	for _, test := range []struct{ id, name, ben, eve string }{
		{"ben", "Ben Smith", "no zero: gone", "Eve Smith,0\n"},
		{"b17", "Ben Smith", "no zero: may be", "Eve Smith,\n"},
		{"ben", "Eve Smith", "no zero: may be", "Eve Smith,\n"},
	} {
		options := Options{ZeroMissing: true, Gone: []students.Person{{ID: test.id, Name: test.name, Note: "gone"}}}
		got := fillWith(t, roster, options, resultOf("ann", 8000))
		if !strings.Contains(missingIn(got)[0], test.ben) || !strings.HasSuffix(string(got.Text), test.eve) {
			t.Errorf("%v: says %q, and wrote %q", test, missingIn(got), got.Text)
		}
		if got.Record.Entries[0].DependsOn != test.id {
			t.Errorf("%v: Ben's entry depends on %q", test, got.Record.Entries[0].DependsOn)
		}
	}
}
