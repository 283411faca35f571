package sheetroute

import (
	"fmt"
	"strings"
	"testing"
)

// datedWorksheet returns a worksheet with one column of dates, in which Ann has the given status and date.
func datedWorksheet(of, status, date string) string {
	const text = "Identifier,Status,Grade,Maximum Grade,Last modified (%s)\n" +
		"Participant 5,%s,,100,%q\nParticipant 6,No submission,,100,-\n"
	return fmt.Sprintf(text, of, status, date)
}

func TestEitherColumnOfDatesShowsThatAWorksheetIsOlder(t *testing.T) {
	for _, of := range []string{"submission", "grade"} {
		m, results := new(term), resultsOfRows(0b001)
		m.fill(t, datedWorksheet(of, "Submitted for grading", friday), Options{}, results...)
		sheet := sheetOf(t, datedWorksheet(of, "Submitted for grading", monday))
		_, err := sheet.fillAlone(results, Options{Rows: m.known})
		if err == nil || !strings.Contains(err.Error(), "older than one that isrgrade has read: the "+of) {
			t.Errorf("with the dates of the %s: got the error %v", of, err)
		}
	}
}

func TestWhenVerifyCannotTellWhichVersionWasGraded(t *testing.T) {
	for _, test := range []struct {
		name  string
		given situation
		want  bool
	}{
		{"the first date is read after the files", situation{verify: true}, true},
		{"fill leaves that to verify", situation{}, false},
		{"the cell is accepted", situation{verify: true, accept: true}, false},
		{"no files were graded", situation{verify: true, absent: true}, false},
	} {
		test.given.sheet, test.given.handedIn, test.given.modified = inMoodle, true, monday
		if got := test.given.run(t).Warnings; (got != nil) != test.want {
			t.Errorf("%s: warns %q", test.name, got)
		}
	}
}

func TestAReopenedAttemptIsNoFollowUpSubmission(t *testing.T) {
	for state, want := range map[string]bool{"Submitted for grading": true, "Reopened": false} {
		sheet := datedWorksheet("submission", state+" - Graded - follow up submission received", friday)
		if got := fillWith(t, sheet, Options{}, resultOf("5", 8000)).Record.Rows[0].Submission; got.FollowUp != want {
			t.Errorf("%s: got %+v", state, got)
		}
	}
}

func TestAWorksheetIsNotDoubtedForHavingBeenReadBefore(t *testing.T) {
	got := situation{sheet: inMoodle, readBefore: []string{inMoodle, "later"}}.run(t)
	if got.Doubts != nil || changesOf(got) == "" {
		t.Errorf("wrote %q, with the doubts %+v", changesOf(got), got.Doubts)
	}
}

func TestALockedRowIsExplainedAndCountedOnce(t *testing.T) {
	for cell, want := range map[string]string{"80": "which may show another one", "70": "Moodle would skip 80"} {
		got := situation{sheet: inMoodle, locked: true, cell: cell}.run(t)
		if why := first(got).Why; !strings.Contains(why, want) || got.Same != 0 {
			t.Errorf("with %s: says %q, and counts %d as having their points", cell, why, got.Same)
		}
	}
}

func TestTheScoreOfEitherOfTwoSubmissionsCountsAsATypedGrade(t *testing.T) {
	for _, cell := range []string{"80", "70"} {
		if got := (situation{cell: cell, others: byEmail(7000)}).run(t).Record.Rows[0]; got.Manual == nil {
			t.Errorf("with %s: remembers %+v", cell, got.Cell)
		}
	}
}
