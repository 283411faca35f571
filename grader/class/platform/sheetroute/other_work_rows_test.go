package sheetroute

import (
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

// changesOf lists the new cells of a filled sheet.
func changesOf(filling Result) string {
	var changes []string
	for _, change := range filling.Changes {
		changes = append(changes, change.Student+"="+change.New)
	}
	return strings.Join(changes, " ")
}

func TestWhomWorkThatNoRunHasSeenKeepsFromAScoreOrAZero(t *testing.T) {
	const sheet = "ID,Lab (1)\n,100\nann,\nben,\ncy,\n"
	for _, test := range []struct {
		author       string
		isPassedOver bool
		want         string
		warns        bool
	}{
		{"ann", false, "ben=0 cy=0", false},
		{"ben", false, "ann=80 cy=0", false},
		{"ben", true, "ann=80 cy=0", false},
		{"x1", false, "ann=80", true},
		{"x1", true, "ann=80 ben=0 cy=0", false},
	} {
		author := students.Student{ID: test.author, Program: test.author + ".c"}
		work := decision.Work{Author: author, Digest: "new", IsPassedOver: test.isPassedOver}
		got := fillWith(t, sheet, Options{ZeroMissing: true, NewWork: []decision.Work{work}}, resultOf("ann", 8000))
		if changesOf(got) != test.want || (got.Warnings != nil) != test.warns {
			t.Errorf("%+v: wrote %q, with the warnings %q", test, changesOf(got), got.Warnings)
		}
		if got.All.Scores["ann"] == (test.author == "ann") {
			t.Errorf("%+v: all is %v", test, got.All.Scores)
		}
	}
}

func TestAChosenSubmissionIsFilledInAlthoughAnotherIsNotGraded(t *testing.T) {
	options := Options{Ungraded: studentsOf(byEmail(0)...)}
	accepted := decision.Facts{SheetEntries: []string{decision.OneOfSeveral("", []string{"5", "ann@x.org"}).Key()}}
	options.Observed.Notices.Decisions = map[string]decision.Decision{"5": {Seen: accepted, ChosenAt: time.Now()}}
	const sheet = "ID,Email,Grade\n5,ann@x.org,\n6,bo@x.org,\n"
	if got := changesOf(fillWith(t, sheet, options, resultsOfRows(0b011)...)); got != "5=80 6=80" {
		t.Errorf("wrote %q", got)
	}
}

func TestWorkThatWasPassedOverMayBeThatOfANamesake(t *testing.T) {
	work := decision.Work{Author: students.Student{ID: "x", Name: "Bo Birch", Program: "x.c"}, IsPassedOver: true}
	options := Options{Column: "Lab", ZeroMissing: true, NewWork: []decision.Work{work}}
	const sheet = labHeader + "Cy Birch,7,,\nBo Birch,6,,\nDi Elm,8,,\nAnn Ash,5,,\n"
	if got := changesOf(fillWith(t, sheet, options, resultOf("5", 8000))); got != "8=0 5=80" {
		t.Errorf("wrote %q", got)
	}
}

func TestASecondSubmissionOfOneMemberHoldsOnlyThatMember(t *testing.T) {
	group := resultOf("team", 8000)
	group.Members = []string{"ann", "ben"}
	got := fillWith(t, "ID,Name,Grade\nann,Ann,\nben,Ben,\ncy,Cy,\n", Options{}, group, resultOf("ann", 7000),
		resultOf("cy", 6000))
	if changesOf(got) != "ben=80 cy=60" {
		t.Errorf("wrote %q", changesOf(got))
	}
}

func TestOnlyTheZerosOfARosterAreRememberedAsSuch(t *testing.T) {
	for _, test := range []struct {
		name, sheet string
		zeroMissing bool
		want        string
	}{
		{"a roster", "id,name\nben,Ben\nann,Ann\n", true, "ben"},
		{"without zeros", "id,name\nben,Ben\nann,Ann\n", false, ""},
		{"a platform's sheet", "ID,Lab (1)\n,100\nben,\nann,\n", true, ""},
	} {
		got := ""
		for _, row := range fillWith(t, test.sheet, Options{ZeroMissing: test.zeroMissing},
			resultOf("ann", 8000)).Record.Rows {
			if row.HasRosterZero {
				got += row.ID
			}
		}
		if got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAPartialSheetOfCanvasKeepsOnlyItsRowOfMaximums(t *testing.T) {
	const sheet = "Student,ID,Lab (1)\n,,Manual Posting\nBen,6,100\nPoints Possible,,100\nAnn,5,\n"
	got := string(fillWith(t, sheet, Options{OnlyChanges: true}, resultOf("5", 8000)).Text)
	if want := "Student,ID,Lab (1)\nPoints Possible,,100\nAnn,5,80\n"; got != want {
		t.Errorf("wrote %q, want %q", got, want)
	}
}

func TestAPartialSheetOfBlackboardHasOnlyStudents(t *testing.T) {
	const header = "Username,Lab [Total Pts: 100 Score] |1\n"
	got := string(fillWith(t, header+",100\n5,\n6,\n", Options{OnlyChanges: true}, resultOf("5", 8000)).Text)
	if want := header + "5,80\n"; got != want {
		t.Errorf("wrote %q, want %q", got, want)
	}
}

func TestWhichSheetCanBeVerified(t *testing.T) {
	for _, test := range []struct{ sheet, column, want string }{
		{"id,name\n5,Ann\n", "", "nothing to verify"},
		{"id,name\n5,Ann\n", "Lab", "no column for points is called"},
		{"id,name,score\n5,Ann,80\n", "", ""},
		{"ID,Lab (1),Lab (2)\n5,,\n", "Lab", "name one of"},
		{"ID,Lab (1),Lab (1)\n5,,\n", "Lab", "only one such column"},
	} {
		_, err := sheetOf(t, test.sheet).verifyAlone([]assessment.Assessment{resultOf("5", 8000)},
			Options{Column: test.column})
		if (err != nil) != (test.want != "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}

func TestOnlyAWorksheetMakesASubmissionLate(t *testing.T) {
	const header, late = "Identifier,Status,Grade,Maximum Grade\n", "Submitted for grading - 2 days late"
	for sheet, want := range map[string]bool{
		header + "Participant 5," + late + ",,100\nParticipant 6,Submitted for grading,,100\n": true,
		"ID,Late,Grade\n5,yes,\n6,,\n": false,
	} {
		if got := fillWith(t, sheet, Options{},
			resultsOfRows(0b011)...).Record.Statuses; (got["5"].Late.IsLate()) != want {
			t.Errorf("%q: got %+v", sheet, got)
		}
	}
}
