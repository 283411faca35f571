package attention

import (
	"fmt"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// row adds a person to the grade sheets. A nil grade means that the sheet was read, but neither filled in nor verified.
func row(id, name string, grade *uploaded.Grade) change {
	return func(class *Index, _ *summary.Summary) {
		student := students.Student{ID: id, Name: name, Keys: []string{name}}
		class.Notices.Sheets.Rows = append(class.Notices.Sheets.Rows,
			uploaded.Row{Student: student, Grade: grade})
	}
}

func cell(points result.Points) *uploaded.Grade { return &uploaded.Grade{Points: new(points * point)} }

func sheetEntry(kind decision.EntryKind, id string) change {
	return func(class *Index, _ *summary.Summary) {
		entry := decision.Entry{Kind: kind, ID: id, Student: id}
		class.Notices.Sheets.SheetEntries = append(class.Notices.Sheets.SheetEntries, entry)
	}
}

// withoutRow adds submissions that the grade sheet lacks.
func withoutRow(ids ...string) change {
	return func(class *Index, ada *summary.Summary) {
		for _, id := range ids {
			class.Summaries = append(
				class.Summaries,
				summary.Summary{ID: id, Program: id + ".py", Score: 50 * point, MaxScore: 100 * point},
			)
			sheetEntry(decision.KindNotInSheet, id)(class, ada)
		}
	}
}

func TestGradesThatThePlatformLacksAreListed(t *testing.T) {
	filled := row("ada", "Ada", cell(80))
	var many []string
	for i := range 23 {
		many = append(many, fmt.Sprint("s", i+1))
	}
	check(t, []rule{
		{"Nothing is listed before a sheet was filled in or verified.", given(row("ada", "Ada", nil)), nil},
		{"A grade that is the final score is not listed.", given(filled), nil},
		{"A score that changes afterwards is listed.", given(filled, pointsSet(85)), want("grades to upload | 1 student: Ada (ada); | stays")},
		{"Accepting does not settle a different grade.", given(filled, pointsSet(85), accept("ada")), want("grades to upload | Ada | stays")},
		{"An empty cell differs from a score.", given(row("ada", "Ada", &uploaded.Grade{})), want("grades to upload | Ada | stays")},
		{"A word such as EX is no difference.", given(row("ada", "Ada", &uploaded.Grade{Text: "EX"})), nil},
		{"Scores are scaled to the sheet's maximum.", given(row("ada", "Ada", &uploaded.Grade{Points: new(8 * point), Max: 10 * point})), nil},
		{"A failure of the grader leaves no score to upload.", given(filled, graderFails), want("the grader failed | Ada | stays")},
		{"A student who is in no sheet is listed.",
			given(filled, withoutRow("ben")), want("grades to upload | 1 student: ben; | stays", "not in the sheet | ben")},
		{"Accepting that student ends both entries.", given(filled, withoutRow("ben"), accept("ben")), nil},
		{"Several students who are in no sheet share one entry.", given(filled, withoutRow("ben", "cy")), want("grades to upload | 2 students: ben, cy; | stays")},
		{"They share one entry before any sheet is filled in, too.", given(withoutRow("ben", "cy")), want("not in the sheet | 2 students: ben, cy; | stays")},
		{
			"The entry names at most 20 students.", given(filled, withoutRow(many...)),
			want("grades to upload | s20 and 3 more | stays"),
		},
	})
}

func TestWhatAGradeSheetAddsToTheList(t *testing.T) {
	status := func(s decision.Status) change {
		return func(class *Index, _ *summary.Summary) {
			class.Notices.Sheets.Statuses = map[string]decision.Status{"ada": s}
		}
	}
	benInSheet, benZero := sheetEntry(decision.KindNoSubmission, "ben"), row("ben", "Ben", cell(0))
	filled := row("ada", "Ada", cell(80))
	check(t, []rule{
		{"A cell that cannot be filled is listed.", given(sheetEntry(decision.KindUnfilled, "ada")), want("cells left unchanged | ada")},
		{"A doubtful match is listed.", given(sheetEntry(decision.KindMatch, "ada")), want("matches to check | ada")},
		{"Accepting settles an entry from a sheet.", given(sheetEntry(decision.KindMatch, "ada"), accept("ada")), nil},
		{"Drafts and lateness come from the sheet.",
			given(status(decision.Status{Draft: true, Late: late.FromCell("1 hour late")})),
			want("drafts | Ada", "late work | 1 hour late")},
		{"The sheet's status replaces that of the roster.",
			given(draft, lateBy2Days, status(decision.Status{Late: late.By(0)})), nil},
		{"A status that is newer than a decision lists the student again.",
			given(accept("ada"), status(decision.Status{Draft: true})), want("drafts | Ada")},
		{"The list uses the name in the sheet.", given(crashes, row("ada", "Lovelace, Ada", nil)),
			want("under 30% | Lovelace, Ada (ada)")},
		{"A student whom both the roster and the sheet show as missing is listed once.", given(benMissing, benInSheet), want("of the sheet without a submission | ben")},
		{"A missing student with a zero on the platform is not listed.", given(benMissing, filled, benZero), nil},
		{"A zero does not hide that the student handed in text.", given(benTypedText, filled, benZero), want("without a submission | handed in text")},
	})
}

func TestAResubmissionInMoodleIsListed(t *testing.T) {
	handedIn := func(date string) change {
		return func(class *Index, _ *summary.Summary) {
			for i := range class.Notices.Sheets.Rows {
				class.Notices.Sheets.Rows[i].Submission = uploaded.SubmissionState{Dates: []string{"1 March", date}, IsNewer: true}
			}
		}
	}
	ada := row("ada", "Ada", nil)
	check(t, []rule{
		{"A student who has handed in again is listed.", given(ada, handedIn("2 March")), want("newer in Moodle | Ada (ada): handed in again on 2 March")},
		{"A removed submission is listed.", given(ada, handedIn(uploaded.NoDate)), want("newer in Moodle | the submission was removed")},
		{"A group is listed once.", given(ada, row("ada", "Grace", nil), handedIn("2 March")), want("newer in Moodle | 2 March")},
		{"Accepting settles the entry.", given(ada, handedIn("2 March"), accept("ada")), nil},
		{"Another resubmission is listed again.", given(ada, handedIn("2 March"), accept("ada"), handedIn("3 March")), want("newer in Moodle | 3 March")},
	})
}
