package sheetroute

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

func sheetOf(t *testing.T, text string) *Sheet {
	t.Helper()
	sheet, err := Read("sheet.csv", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return sheet
}

func TestWhomAllLeavesOut(t *testing.T) {
	const sheet = "Identifier,Grade,Maximum Grade,Grade can be changed\n" +
		"Participant 5,40,100,Yes\nParticipant 6,40,100,No\nParticipant 7,40,100,Yes\nParticipant 8,40,100,Yes\n" +
		"Participant 9,40,100,Yes\n"
	failed := resultOf("7", 0)
	failed.Verdict = result.JudgeError
	got := fillWith(t, sheet, Options{Accept: []string{"8"}},
		resultOf("5", 8000), resultOf("6", 8000), failed, resultOf("8", 8000), resultOf("9", 8000))
	if len(got.All.Scores) != 2 {
		t.Errorf("all is %v; want neither the locked, the ungraded nor the accepted row", got.All.Scores)
	}
}

func TestWhichFlagsASheetNeeds(t *testing.T) {
	const one, two = "ID,Lab (1),Room\n,20,50\n5,,1\n", "ID,Lab (1),Exam (2),Room\n,100,20,50\n5,,,1\n"
	for _, test := range []struct {
		name, sheet   string
		last          decision.SheetFlags
		total         result.Points
		column, scale bool
	}{
		{"the maximum fits", one, decision.SheetFlags{}, 2000, false, false},
		{"it does not", one, decision.SheetFlags{}, 10000, false, true},
		{"--scale is remembered", one, decision.SheetFlags{Scale: true}, 10000, false, false},
		{"the remembered column has an own title", one, decision.SheetFlags{Column: "Room"}, 10000, false, true},
		{"there is none", "ID,Grade\n5,\n", decision.SheetFlags{}, 10000, false, false},
		{"the first of two columns fits", two, decision.SheetFlags{}, 10000, true, false},
		{"the second fits", two, decision.SheetFlags{}, 2000, true, false},
		{"only a column that is not for points fits", two, decision.SheetFlags{}, 5000, true, true},
		{"both fit", strings.Replace(two, "20", "100", 1), decision.SheetFlags{}, 10000, true, false},
		{"the remembered one fits", two, decision.SheetFlags{Column: "Old name (1)"}, 10000, false, false},
		{"it had no id", two, decision.SheetFlags{Column: "Exam"}, 10000, false, true},
	} {
		column, scale := sheetOf(t, test.sheet).MissingFlags(test.last, test.total)
		if column != test.column || scale != test.scale {
			t.Errorf("%s: needs --column: %t; --scale: %t", test.name, column, scale)
		}
	}
}

func TestWhatTheUploadOfAWholeSheetRisks(t *testing.T) {
	const worksheet = "Identifier,Grade,Maximum Grade,Feedback comments\n"
	for sheet, want := range map[string]string{
		worksheet + "Participant 6,,100,\nParticipant 5,,100,\n":     "",
		worksheet + "Participant 6,,100,good\nParticipant 5,,100,\n": "feedback comments",
		worksheet + "Participant 6,40,100,\nParticipant 5,,100,\n":   "other students' grades",
		"ID,Grade,Remark\n5,,good\n6,,\n":                            "",
		"ID,Exam (2),Grade,Remark\n5,,,\n6,,,\n":                     "other assignments",
	} {
		got := fillWith(t, sheet, Options{Column: "Grade"}, resultOf("5", 8000)).Risks
		if len(got) != min(1, len(want)) || !strings.Contains(strings.Join(got, ""), want) {
			t.Errorf("%q: got %q, want %q", sheet, got, want)
		}
	}
	const replaced = worksheet + "Participant 5,40,100,\nParticipant 6,,100,\n"
	if got := fillWith(t, replaced, Options{Replace: []string{"5"}}, resultOf("5", 8000)).Risks; got != nil {
		t.Errorf("a grade that is replaced on purpose risks %q", got)
	}
	const twoKinds = "Identifier,Grade,Maximum Grade,Feedback comments,Private notes\n" +
		"Participant 6,,100,good,\nParticipant 5,,100,,\n"
	if got := fillWith(t, twoKinds, Options{}, resultOf("5", 8000)).Risks; len(got) != 1 {
		t.Errorf("comments before an empty column risk %q", got)
	}
}

func TestWhichMaximumIsRefused(t *testing.T) {
	const canvas = "Student,ID,Lab (1),Notes\n"
	for _, test := range []struct {
		name, sheet, column string
		want                string // a part of the error
	}{
		{"Brightspace has 0", "Username,Lab Points Grade <Numeric MaxPoints:0>\n5,\n", "", "at most 0 points"},
		{"an own list has 0", "ID,Name,Grade\n,,0\n5,,\n", "", ""},
		{"Canvas has none", canvas + "Points Possible,,,\nA,5,,\n", "Lab", "no maximum"},
		{"a column of notes has none", canvas + "Points Possible,,100,\nA,5,,\n", "Notes", ""},
		{"Canvas's first row is empty", canvas + ",,,Manual\nPoints Possible,,100,\nA,5,,\n", "Lab", ""},
	} {
		_, err := sheetOf(t, test.sheet).fillAlone([]assessment.Assessment{resultOf("5", 8000)},
			Options{Column: test.column})
		if (err != nil) != (test.want != "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got the error %v", test.name, err)
		}
	}
}

func TestWhoseScoreCouldAgreeWithATypedGrade(t *testing.T) {
	const sheet = "ID,Grade\n5,40\n6,\n"
	group := resultOf("team", 8000)
	group.Members = []string{"5", "other"}
	for name, graded := range map[string]assessment.Assessment{"one student": resultOf("5", 8000), "a group": group} {
		got := fillWith(t, sheet, Options{Accept: []string{"5"}}, graded, resultOf("6", 7000)).Accepted
		if len(got) != 1 || (got[0].AgreeingScore != nil) != (name == "one student") {
			t.Errorf("%s: got %+v", name, got)
		}
	}
	const ofMoodle = "Identifier,Full name,Group,Grade,Maximum Grade\n" +
		"Participant 5,Ann Ash,Red,40,100\nParticipant 6,Bo Birch,Red,,100\n"
	got := fillWith(t, ofMoodle, Options{Accept: []string{"5"}}, fromMoodle("Red", "9", 8000)).Accepted
	if len(got) != 1 || got[0].AgreeingScore != nil {
		t.Errorf("a group whose members only the worksheet knows: got %+v", got)
	}
}

func TestAFirstFillIsDoubtedIfMostStudentsHaveOtherGrades(t *testing.T) {
	const sheet = "ID,Lab (1),Exam (2),Room\n5,40,,\n6,50,,\n7,,,\n"
	results := resultsOfRows(0b111)
	got := fillWith(t, sheet, Options{Column: "Lab"}, results...)
	if len(got.Doubts) != 1 || !strings.HasSuffix(got.Doubts[0].Remedy, `are "Exam (2)"`) ||
		strings.Join(got.ToOverwrite, ",") != "5,6" {
		t.Errorf("got the doubts %+v, and would overwrite %q", got.Doubts, got.ToOverwrite)
	}
	if got := fillWith(t, sheet, Options{Column: "Lab", Keep: true}, results...); got.ToOverwrite != nil {
		t.Errorf("with --keep, it would overwrite %q", got.ToOverwrite)
	}
	if got := fillWith(t, sheet, Options{Column: "Lab", Accept: []string{"5"}}, results...); got.Doubts != nil {
		t.Errorf("an accepted grade raises the doubts %+v", got.Doubts)
	}
	m := new(term)
	m.fill(t, strings.NewReplacer("40", "", "50", "").Replace(sheet), Options{Column: "Lab"}, results[2])
	if got := m.fill(t, sheet, Options{Column: "Lab"}, results...); got.Doubts != nil {
		t.Errorf("a column that was filled before raises the doubts %+v", got.Doubts)
	}
}

func TestAZeroThatDidNotArriveIsReportedOnlyByVerify(t *testing.T) {
	const empty = "ID,Lab (1)\n,100\n6,\n5,\n"
	ann := resultOf("5", 8000)
	m := new(term)
	m.fill(t, empty, Options{ZeroMissing: true}, ann)
	for cell, want := range map[string]int{"": 1, "0": 0} {
		sheet := sheetOf(t, "ID,Lab (1)\n,100\n6,"+cell+"\n5,80\n")
		got, err := sheet.verifyAlone([]assessment.Assessment{ann}, Options{Rows: m.known})
		if err != nil || len(got.Differences) != want || want > 0 && !got.Differences[0].LacksZero {
			t.Errorf("with %q: got %+v (%v)", cell, got.Differences, err)
		}
	}
	if got := m.fill(t, empty, Options{}, ann); len(got.Differences) > 0 || len(got.Changes) != 1 {
		t.Errorf("fill finds %+v, and changes %+v", got.Differences, got.Changes)
	}
}

func TestNoCellAgreesWithAStudentWhoIsNotGradedYet(t *testing.T) {
	for name, others := range map[string]map[string]bool{
		"--only left Ben out": nil, "another shard has him": {"6": true},
	} {
		for _, cell := range []string{"0", ""} {
			options := Options{Ungraded: []students.Student{{ID: "6", Program: "6.c"}}, InOtherShards: others}
			got, err := sheetOf(t, "ID,Grade\n6,"+cell+"\n5,80\n").verifyAlone([]assessment.Assessment{resultOf("5",
				8000)}, options)
			if err != nil || len(got.Differences) != 1 {
				t.Errorf("%s, with %q: got %+v (%v)", name, cell, got.Differences, err)
			}
		}
	}
}

func TestOnlyVerifyWarnsOfALaterAttemptBehindAGrade(t *testing.T) {
	results := []assessment.Assessment{resultOf("5", 8000), resultOf("6", 8000)}
	for _, test := range []struct {
		row    string
		accept []string
		want   int
	}{
		{"5,Needs Grading(80)", nil, 1},
		{"5,Needs Grading(80)", []string{"5"}, 0},
		{"5,80", nil, 0},
		{"7,Needs Grading(80)", nil, 0},
	} {
		sheet := sheetOf(t, "Username,Lab [Total Pts: 100 Score] |1\n"+test.row+"\n6,80\n")
		verified, err := sheet.verifyAlone(results, Options{Accept: test.accept})
		filled, _ := sheet.fillAlone(results, Options{Accept: test.accept})
		if err != nil || len(verified.Warnings) != test.want || filled.Warnings != nil {
			t.Errorf("%+v: verify warns %q (%v), and fill %q", test, verified.Warnings, err, filled.Warnings)
		}
	}
}
