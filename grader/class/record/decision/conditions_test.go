package decision

import (
	"slices"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

func TestWhatAStudentSeesOfAnAdjustment(t *testing.T) {
	for _, test := range []struct {
		name, program           string
		set                     Adjustment
		hasBuildError           bool
		hasDeduction, isMissing bool
	}{
		{"a deduction", "a.c", Adjustment{Deduct: points("5")}, false, true, false},
		{"one that is removed", "a.c", Adjustment{Deduct: points("0")}, false, false, false},
		{"points for a failed build", "a.c", Adjustment{Points: points("5")}, true, false, false},
		{"points without a submission", "", Adjustment{Points: points("5")}, true, false, true},
		{"a note without a submission", "", Adjustment{Note: "ill"}, true, false, false},
		{"points for a result without a name", "", Adjustment{Points: points("5")}, false, false, false},
	} {
		var graded assessment.Assessment
		graded.Program = test.program
		if test.hasBuildError {
			graded.Build = new(result.Build)
		}
		got := test.set.Apply(graded, Terms{})
		hasDeduction := got.Steps != nil && got.Steps[0].Kind == assessment.Deduction
		if hasDeduction != test.hasDeduction || (got.Verdict == result.NoSubmission) != test.isMissing {
			t.Errorf("%s: the steps are %q, and the verdict %q", test.name, got.Steps, got.Verdict)
		}
	}
}

func TestAnAcceptedZeroDoesNotSettleLatenessAfterNewSettings(t *testing.T) {
	for _, test := range []struct {
		earlier string
		decided Adjustment
		want    string
	}{
		{"80", Adjustment{Reviewed: true}, "50"},
		{"0", Adjustment{Reviewed: true}, "0"},
		{"0", Adjustment{Deduct: points("5")}, "50"},
	} {
		seen := Facts{Score: test.earlier, Late: late.FromCell("1 day")}
		if got := seen.withNewSettings(test.decided, test.earlier, Facts{Score: "50"}).Score; got != test.want {
			t.Errorf("%+v: the decision is for the score %s", test, got)
		}
	}
}

func TestWhichSheetIsALaterDownloadOfAnother(t *testing.T) {
	old := SheetFile{Path: "a.csv", IDs: []string{"1", "2", "3"}}
	for _, test := range []struct {
		sheet SheetFile
		want  bool
	}{
		{SheetFile{"b.csv", []string{"1", "2", "9"}}, true},
		{SheetFile{"b.csv", []string{"1", "9"}}, false},
		{SheetFile{"a.csv", []string{"1", "9"}}, true},
		{SheetFile{"a.csv", []string{"8", "9"}}, false},
	} {
		if got := test.sheet.replaces(old); got != test.want {
			t.Errorf("%+v: got %t", test.sheet, got)
		}
	}
}

func TestAZeroIsOpenAgainOnlyIfItsPointsAreUndone(t *testing.T) {
	shown := Facts{Files: "1", Entries: []string{KeyZero, KeyCrashes}}
	fixed, note := Adjustment{Points: points("40")}, Adjustment{Note: "seen"}
	for _, test := range []struct {
		name           string
		before, set    Adjustment
		undoes, isOpen bool
	}{
		{"the points are undone", fixed, note, true, true},
		{"they stay", fixed, note, false, false},
		{"other points replace them", fixed, Adjustment{Points: points("50")}, true, false},
		{"the zero is accepted", fixed, Adjustment{Reviewed: true}, true, false},
		{"there were no points", Adjustment{Reviewed: true}, note, true, false},
	} {
		store := Store{}.Clone()
		store.Add(Record{Kind: Commanded, Student: students.Student{ID: "ada"}, Adjustment: test.before, Facts: shown})
		if got := store.CommandFacts("ada", shown, test.set, test.undoes).Entries; (len(got) == 0) != test.isOpen {
			t.Errorf("%s: the command settles %q", test.name, got)
		}
	}
}

func TestTheEntryForAMissingSubmissionEndsWhenWorkArrivesUnderAnotherID(t *testing.T) {
	keys := []string{"ada"}
	for _, test := range []struct {
		name string
		ada  students.Student
		want int
	}{
		{"work arrives", students.Student{ID: "501", Keys: keys, Program: "a.c"}, 1},
		{"only the id changes", students.Student{ID: "501", Keys: keys}, 2},
		{"the id stays", students.Student{ID: "ada", Keys: keys, Program: "a.c"}, 2},
	} {
		store := Store{}.Clone()
		store.Rows = uploaded.Rows{{ID: "ada", Keys: keys}}
		store.SheetEntries = []Entry{{Kind: KindNoSubmission, ID: "ada"}, {Kind: KindNotInSheet, ID: "ada"}}
		store.Follow(nil, []students.Student{test.ada, {ID: "502", Program: "b.c"}}, Stamp{})
		if len(store.SheetEntries) != test.want {
			t.Errorf("%s: the entries are %+v", test.name, store.SheetEntries)
		}
	}
}

func TestANewDigestAddsNoRecordForAStudentWithoutDecisions(t *testing.T) {
	store := Store{Shown: map[string]Facts{}}.Clone()
	if store.UpdateDigest(students.Student{ID: "ada"}, "2", Stamp{}); store.Log != nil {
		t.Errorf("the log has %+v", store.Log)
	}
}

func TestAPreviewRemembersAZeroOnlyIfItWasWrittenToAFile(t *testing.T) {
	rows := uploaded.Rows{
		{ID: "ada", Keys: []string{"ada"}, HasRosterZero: true},
		{ID: "ben", Keys: []string{"ben"}},
	}
	for output, want := range map[string]bool{"": false, "digest": true} {
		got := Sheets{}.With(Sheet{Rows: slices.Clone(rows), IsPreview: true, Output: output}, nil).Rows
		if got[0].HasRosterZero != want || got[1].HasRosterZero {
			t.Errorf("with the output %q: got %+v", output, got)
		}
	}
}

func TestWhichFileAChoiceOfProgramNames(t *testing.T) {
	for _, test := range []struct {
		name, program, file string
		want                bool
	}{
		{"the same file, as a shell completes it", "./a.c", "a.c", true},
		{"another file", "b.c", "a.c", false},
		{"no choice, and the whole folder is graded", "", ".", false},
	} {
		if got := NamesFile(test.program, test.file); got != test.want {
			t.Errorf("%s: got %t", test.name, got)
		}
	}
}
