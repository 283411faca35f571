package moodleroute

import (
	"encoding/json"
	"fmt"
	"strconv"
	"testing"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/result"
)

// The work in an attempt, as the plugins of Moodle's replies.
const (
	noWork   = `[]`
	withFile = `[{"type": "file", "fileareas": [{"files": [{"filename": "leader.c"}]}]}]`
	withText = `[{"type": "onlinetext", "editorfields": [{"text": "hello"}]}]`
)

// An attempt is the work and the grade of one of a student's attempts.
type attempt struct{ work, grade string }

// A record is what Moodle has of Ada. Her gradebook is empty by default.
type record struct {
	attempts                []attempt
	gradebook, workflow     string
	hidesItem, isOverridden bool
}

func decoded[T any](t *testing.T, text string) (value T) {
	t.Helper()
	if err := json.Unmarshal([]byte(text), &value); err != nil {
		t.Fatal(err)
	}
	return value
}

func (r record) student(t *testing.T) *student {
	t.Helper()
	status := moodle.SubmissionStatus{GradingStatus: r.workflow}
	for number, a := range r.attempts {
		if number > 0 {
			status.Previous = append(status.Previous, status.Newest)
		}
		status.Newest.Submission = decoded[moodle.SubmissionRecord](t, `{"plugins": `+a.work+`}`)
		status.Newest.Submission.Attempt = number
		status.Newest.Grade = moodle.Grade{UserID: 5, Attempt: number, Text: a.grade}
	}
	s := &student{Participant: moodle.Participant{UserID: 5}.With(status)}
	s.item.Grade.IsShown = !r.hidesItem
	s.person.Keys = []string{"u5"}
	s.setRecord(status.Newest.Grade)
	if final, err := strconv.ParseFloat(r.gradebook, 64); err == nil {
		s.item.Grade.Value = &final
	}
	if r.isOverridden {
		s.item.IsOverridden = moodle.Yes
	}
	return s
}

func points(whole int) *result.Points { return new(result.Points(100 * whole)) }

func textOf(grade *result.Points) string {
	if grade == nil {
		return "none"
	}
	return grade.String()
}

func TestWhichAttemptHasTheGradeThatCounts(t *testing.T) {
	reopened := []attempt{{withFile, "80"}, {noWork, ""}}
	var plain moodle.Assignment
	for _, test := range []struct {
		situation string
		settings  moodle.Assignment
		given     record
		want      string
	}{
		{"the grade has opened an attempt", plain, record{attempts: reopened, gradebook: "80"}, "80 in 0"},
		{"a comment there has emptied the gradebook", plain, record{attempts: reopened}, "none in 1"},
		{"the gradebook cannot be read", plain, record{attempts: reopened, hidesItem: true}, "80 in 0"},
		{"blind marking keeps it empty", moodle.Assignment{BlindMarking: true}, record{attempts: reopened}, "80 in 0"},
		{"so does a workflow", moodle.Assignment{MarkingWorkflow: true}, record{attempts: reopened}, "80 in 0"},
		{
			"the workflow has released the comment", moodle.Assignment{MarkingWorkflow: true},
			record{attempts: reopened, workflow: "released"}, "none in 1",
		},
		{
			"the empty attempt has its own grade", plain,
			record{attempts: []attempt{{withFile, "80"}, {noWork, "70"}}, gradebook: "70"}, "70 in 1",
		},
		{
			"the new attempt has work", plain,
			record{attempts: []attempt{{withFile, "80"}, {withFile, ""}}, gradebook: "80"}, "none in 1",
		},
		{
			"work was reopened without a grade", plain,
			record{attempts: []attempt{{withFile, "80"}, {withFile, ""}, {noWork, ""}}, gradebook: "80"}, "none in 1",
		},
		{
			"an empty attempt was reopened without one", plain,
			record{attempts: []attempt{{withFile, "80"}, {noWork, ""}, {noWork, ""}}, gradebook: "80"}, "80 in 0",
		},
	} {
		at, grade := test.given.student(t).gradedAttempt(test.settings)
		if got := fmt.Sprint(textOf(grade), " in ", at); got != test.want {
			t.Errorf("%s: got %s, want %s", test.situation, got, test.want)
		}
	}
}

func TestWhenTheGradebookKeepsTheGradeOfAnEarlierAttempt(t *testing.T) {
	for _, test := range []struct {
		situation string
		given     record
		want      bool
	}{
		{"text after a grade", record{attempts: []attempt{{withFile, "80"}, {withText, ""}}, gradebook: "80"}, true},
		{"the text has a grade", record{attempts: []attempt{{withFile, "80"}, {withText, "0"}}, gradebook: "0"}, false},
		{"the file had none", record{attempts: []attempt{{withFile, ""}, {withText, ""}}}, false},
		{"there is no earlier attempt", record{attempts: []attempt{{withText, ""}}, gradebook: "80"}, false},
	} {
		if got := test.given.student(t).forPlan(moodle.Assignment{}).Status.EarlierGrade != nil; got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhenWorkHasChangedSinceItWasGraded(t *testing.T) {
	for _, test := range []struct {
		situation, graded, now string
		want                   bool
	}{
		{"the same file", withFile, withFile, false},
		{"a first file", noWork, withFile, true},
		{"text, which cannot be graded", noWork, withText, false},
		{"the file was removed", withFile, noWork, true},
	} {
		s := record{attempts: []attempt{{work: test.now}}}.student(t)
		s.person.Graded = record{attempts: []attempt{{work: test.graded}}}.student(t).Work.Version()
		if got := s.forPlan(moodle.Assignment{}).Status.HasChangedWork; got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestTheGradebookHasTheGradeOfALockedStudent(t *testing.T) {
	final := moodle.Cell{IsShown: true, Value: new(60.0)}
	for situation, item := range map[string]moodle.GradebookItem{
		"overridden":     {Grade: final, IsOverridden: moodle.Yes},
		"locked":         {Grade: final, IsLocked: moodle.Yes},
		"locked for all": {Grade: final, IsItemLocked: moodle.Yes},
	} {
		s := record{attempts: []attempt{{withFile, "80"}}}.student(t)
		s.item = item
		if got := s.forPlan(moodle.Assignment{}); !got.IsLocked || textOf(got.Grade.Points) != "60" {
			t.Errorf("%s: got %s, and locked: %t", situation, textOf(got.Grade.Points), got.IsLocked)
		}
	}
}

func TestOnlyTheStudentsGradeForTheNewestAttemptIsTaken(t *testing.T) {
	s := record{attempts: []attempt{{withFile, "80"}, {withFile, ""}}}.student(t)
	s.setRecord(moodle.Grade{UserID: 5, Text: "80"}, moodle.Grade{UserID: 6, Attempt: 1, Text: "70"})
	if s.hasRecord {
		t.Errorf("took %+v", s.record)
	}
}

func TestWhenAWorkflowMayRefuseACorrection(t *testing.T) {
	for state, want := range map[string]bool{"inmarking": false, "readyforrelease": true, "released": true} {
		s := record{workflow: state}.student(t)
		if got := s.mayBeFrozen(moodle.Assignment{MarkingWorkflow: true}); got != want {
			t.Errorf("%s: got %t", state, got)
		}
		if s.mayBeFrozen(moodle.Assignment{}) {
			t.Errorf("%s counts although the workflow was switched off", state)
		}
	}
}

func bookOf(settings moodle.Assignment, all ...*student) *Book {
	return &Book{Live: &moodle.ClassState{Assignment: settings}, Log: new(Log), students: all}
}

func TestWhatIsSaidAboutTheGradebook(t *testing.T) {
	const none NoteKind = -1
	graded, missing := []attempt{{withFile, "80"}}, []attempt{{noWork, "80"}}
	reopened := []attempt{{withFile, "80"}, {noWork, ""}}
	blind, workflow := moodle.Assignment{BlindMarking: true}, moodle.Assignment{MarkingWorkflow: true}
	penalty, plain := moodle.Assignment{GradePenalty: moodle.Yes}, moodle.Assignment{}
	for _, test := range []struct {
		situation string
		settings  moodle.Assignment
		given     record
		late      string
		want      NoteKind
	}{
		{"it has the grade", plain, record{attempts: graded, gradebook: "80"}, "", none},
		{"it has that of a reopened attempt", plain, record{attempts: reopened, gradebook: "80"}, "", none},
		{"it is overridden", plain, record{attempts: graded, gradebook: "80", isOverridden: true}, "", LockedAtScore},
		{"blind marking", blind, record{attempts: graded}, "", Unrevealed},
		{"blind marking of a reopened attempt", blind, record{attempts: reopened}, "", Unrevealed},
		{"a workflow", workflow, record{attempts: graded}, "", Unreleased},
		{"a workflow for a reopened attempt", workflow, record{attempts: reopened}, "", Stranded},
		{"a penalty for late work", penalty, record{attempts: graded, gradebook: "70"}, "late", Penalized},
		{"a penalty for no work", penalty, record{attempts: missing, gradebook: "70"}, "", Penalized},
		{"late work has lost nothing", penalty, record{attempts: graded, gradebook: "80"}, "late", none},
		{"late work has no grade there", penalty, record{attempts: graded}, "late", GradebookDiffers},
		{"less for work in time", penalty, record{attempts: graded, gradebook: "70"}, "", GradebookDiffers},
		{"the course hides it", plain, record{attempts: graded, hidesItem: true}, "", GradebookUnseen},
		{"less without a penalty", plain, record{attempts: graded, gradebook: "70"}, "late", GradebookDiffers},
	} {
		s := test.given.student(t)
		it := gradeplan.Item{Recipient: s.forPlan(test.settings),
			Results: []assessment.Assessment{{Late: late.FromCell(test.late)}}}
		got, isNoted := bookOf(test.settings, s).arrivalOf(s, it)
		if !isNoted {
			got = none
		}
		if got != test.want {
			t.Errorf("%s: got the kind %d, want %d", test.situation, got, test.want)
		}
	}
}

func TestWhenAFeedbackFileMayBeUnseen(t *testing.T) {
	saved := time.Unix(1000, 0)
	for _, test := range []struct {
		situation, workflow string
		attempt             int
		hasRecord           bool
		onlyPageAt          time.Time
		want                bool
	}{
		{"somebody has saved the form", "inmarking", 1, true, time.Time{}, true},
		{"it is released", "released", 1, true, time.Time{}, false},
		{"the attempt is an earlier one", "inmarking", 0, true, time.Time{}, false},
		{"nobody has saved the form", "inmarking", 1, false, time.Time{}, false},
		{"isrgrade was the last to save it", "inmarking", 1, true, saved, false},
		{"a colleague has saved it since", "inmarking", 1, true, saved.Add(-time.Hour), true},
	} {
		s := record{attempts: []attempt{{withFile, ""}, {withFile, ""}}, workflow: test.workflow}.student(t)
		s.hasRecord, s.record.TimeModified = test.hasRecord, saved
		b := bookOf(moodle.Assignment{MarkingWorkflow: true}, s)
		b.Log.Receipts = map[int64]Receipt{s.UserID: {OnlyPageAt: test.onlyPageAt}}
		if got := b.mayHaveUnseenFiles(s, test.attempt); got != test.want {
			t.Errorf("%s: got %t", test.situation, got)
		}
	}
}

func TestWhoseGradeIsLookedUpInTheGradebook(t *testing.T) {
	missing := new(gradeplan.Missing)
	for _, test := range []struct {
		situation, grade string
		item             gradeplan.Item
		want             bool
	}{
		{"the grade is the score", "80", gradeplan.Item{HasScore: true}, true},
		{"a zero for missing work", "0", gradeplan.Item{Missing: missing}, true},
		{"missing work without a grade", "", gradeplan.Item{Missing: missing}, false},
		{"a zero for a member of the staff", "0", gradeplan.Item{}, false},
		{"it is listed already", "80", gradeplan.Item{HasScore: true, Outcome: gradeplan.Differs}, false},
		{"it was accepted", "80", gradeplan.Item{HasScore: true, IsAccepted: true}, false},
	} {
		b := bookOf(moodle.Assignment{MaxGrade: 100}, record{attempts: []attempt{{noWork, test.grade}}}.student(t))
		test.item.Recipient = b.students[0].forPlan(b.Live.Assignment)
		r := Result{Plan: gradeplan.Plan{Items: []gradeplan.Item{test.item}}}
		if b.checkArrival(&r); r.HasArrived() == test.want {
			t.Errorf("%s: got the notes %v for an empty gradebook", test.situation, r.Arrival)
		}
	}
}
