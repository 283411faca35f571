package attention

import (
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

func TestWhatHoldsAScore(t *testing.T) {
	wentBack := decision.Entry{Kind: decision.KindRollback}
	reverted := decision.Entry{Kind: decision.KindRollback, IsReverted: true}
	unused := result.Doubt{Kind: result.DoubtUnused}
	newerKey := decision.ResubmissionKey(uploaded.Row{Submission: uploaded.SubmissionState{IsNewer: true}})
	for _, test := range []struct {
		name string
		ada  adasRecord
		want Kind
	}{
		{"late work", adasRecord{late: true}, ""},
		{"Moodle has newer files", adasRecord{newer: true, entries: []decision.Entry{wentBack}}, "newer"},
		{"a row with newer files is accepted", adasRecord{newer: true, undated: true, rowAccepted: true}, ""},
		{
			"the old score is accepted despite newer files",
			adasRecord{
				newer: true,
				seen:  &decision.Facts{Files: "1", SheetEntries: []string{newerKey}},
				now:   withFiles("1"),
			},
			"",
		},
		{"files without a new date", adasRecord{undated: true, seen: withFiles("1"), now: withFiles("2")}, "undated"},
		{
			"files without a new date are accepted",
			adasRecord{undated: true, seen: withFiles("2"), now: withFiles("2")}, "",
		},
		{
			"files without a new date are a step back",
			adasRecord{undated: true, entries: []decision.Entry{wentBack}}, "rollback",
		},
		{
			"a merge undid a step back",
			adasRecord{entries: []decision.Entry{reverted, {Kind: decision.KindConflict}}}, "",
		},
		{"points for other files", adasRecord{seen: withFiles("1"), now: withFiles("2"), pointsSet: true}, outdated},
		{
			"a program of other files",
			adasRecord{seen: withFiles("1"), now: withFiles("2"), choosesProgram: true}, outdated,
		},
		{"an acceptance of other files", adasRecord{seen: withFiles("1"), now: withFiles("2")}, ""},
		{
			"a deduction when the new files are not graded yet",
			adasRecord{seen: withFiles("1"), now: withFiles("2"), noResult: true}, "",
		},
		{"points for removed files", adasRecord{seen: withFiles("1"), now: withFiles(""), pointsSet: true}, outdated},
		{
			"points and new weights",
			adasRecord{seen: withFiles("1"), now: &decision.Facts{Files: "1", Score: "5"}, pointsSet: true}, "",
		},
		{"an unused source", adasRecord{doubts: []result.Doubt{unused}}, "doubt"},
		{"an unused source and set points", adasRecord{doubts: []result.Doubt{unused}, pointsSet: true}, "doubt"},
	} {
		t.Run(test.name, func(t *testing.T) {
			var got Kind
			if hold := Explain(test.ada.build().Hold()); hold != nil {
				got = hold[0].Kind
			}
			if got != test.want {
				t.Errorf("the first reason: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhichHoldNeedsANewDownload(t *testing.T) {
	wentBack := decision.Entry{Kind: decision.KindRollback}
	for _, test := range []struct {
		name string
		ada  adasRecord
		want bool
	}{
		{"a step back", adasRecord{entries: []decision.Entry{wentBack}, late: true}, true},
		{
			"a step back that a merge undid",
			adasRecord{entries: []decision.Entry{{Kind: decision.KindRollback, IsReverted: true}}}, false,
		},
		{"a step back without a score", adasRecord{entries: []decision.Entry{wentBack}, graderFails: true}, false},
		{
			"a step back with points set by hand",
			adasRecord{entries: []decision.Entry{wentBack}, pointsSet: true}, false,
		},
		{"a mere doubt", adasRecord{doubts: []result.Doubt{{Kind: result.DoubtUnused}}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := (Attention{{Entries: Explain(test.ada.build().Hold())}}).NeedsDownload(); got != test.want {
				t.Errorf("needs a download: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhetherAResultOutsideItsFolderHasAProgram(t *testing.T) {
	for _, test := range []struct {
		name string
		ada  adasRecord
		want bool
	}{
		{"a caller of the library gives no path", adasRecord{noPath: true}, true},
		{"points without a submission", adasRecord{noPath: true, pointsSet: true}, false},
		{"the roster misses the student", adasRecord{noPath: true, missing: &students.Person{ID: "ada"}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			r := test.ada.build()
			if got := r.HasProgram(); got != test.want {
				t.Errorf("has a program: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhomTheReminderToUploadNames(t *testing.T) {
	for _, test := range []struct {
		name                             string
		heldBack, afterFill, noRow, left bool
		text                             string
		want                             bool
	}{
		{name: "Ada's grade was never uploaded", text: "ada", want: true},
		{name: "Ada's grade is held back", heldBack: true, text: "ada", want: false},
		{name: "fill has found Ada's row", afterFill: true, text: "ada", want: false},
		{name: "fill has found no row for Ada", afterFill: true, noRow: true, text: "ada", want: true},
		{name: "Ada has left the course", noRow: true, left: true, text: "ada", want: false},
		{name: "Ada had left and is back", left: true, text: "ada", want: true},
		{name: "one of two students has no row", noRow: true, text: "has left the course", want: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			class := Index{Summaries: []summary.Summary{{ID: "ada", Score: point}, {ID: "ben", Score: point}}}
			class.Notices.Sheets.Rows = uploaded.Rows{
				{ID: "cy", Grade: cell(0)},
			}
			if test.heldBack {
				class.Notices.Versions = map[string]students.Version{"ada": {Upstream: "b"}}
			}
			if test.noRow {
				class.Notices.Sheets.SheetEntries = []decision.Entry{
					{Kind: decision.KindNotInSheet, ID: "ada"}, {ID: "ada"},
				}
			}
			if test.left {
				facts := decision.Facts{SheetEntries: []string{decision.KeyNotInSheet}}
				class.Notices.Decisions = map[string]decision.Decision{"ada": {Seen: facts}}
			}
			all := class.uploadReminder(class.Records(), test.afterFill)
			if got := len(all) > 0 && strings.Contains(all[0].Text, test.text); got != test.want {
				t.Errorf("the reminder says %q: got %t, want %t", test.text, got, test.want)
			}
		})
	}
}

func TestCommitsThatWereCheckedOutAreRemarkedOn(t *testing.T) {
	var class Index
	class.Notices.Versions = map[string]students.Version{"ada": {IsPinned: true}, "ben": {}}
	if got := class.Remarks(); len(got) != 1 || !strings.Contains(got[0], "1 clone ") {
		t.Errorf("got %q", got)
	}
}

func TestTheOneCloneWithoutACheckedOutCommitIsNamed(t *testing.T) {
	var class Index
	class.Notices.Versions = map[string]students.Version{
		"ada": {Commit: "a", IsPinned: true}, "ben": {Commit: "b"}, "no-clone": {},
	}
	if got := class.Remarks(); len(got) != 1 || !strings.HasSuffix(got[0], "1 student: ben") {
		t.Errorf("got %q", got)
	}
}
