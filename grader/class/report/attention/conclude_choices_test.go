package attention

import (
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
)

func TestWhenAQuestionOffersADeduction(t *testing.T) {
	for _, test := range []struct {
		name string
		ada  adasRecord
		want bool
	}{
		{"late work", adasRecord{late: true}, true},
		{"late work with no points", adasRecord{late: true, zeroScore: true}, false},
		{"late work with a deduction", adasRecord{late: true, deducted: true}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.ada.hasQuestion(func(q Question) bool { return q.CanDeduct }); got != test.want {
				t.Errorf("offers a deduction: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhenAQuestionOffersAZero(t *testing.T) {
	for _, test := range []struct {
		name string
		ada  adasRecord
		want bool
	}{
		{"no submission", adasRecord{missing: &students.Person{ID: "ada"}, noResult: true}, true},
		{
			"the sheet says that there is no submission",
			adasRecord{entries: []decision.Entry{{Kind: decision.KindNoSubmission, CanZero: true}}}, true,
		},
		{
			"the submission is typed text",
			adasRecord{missing: &students.Person{ID: "ada", Note: "only text"}, noResult: true}, false,
		},
		{"points were set", adasRecord{missing: &students.Person{ID: "ada"}, pointsSet: true}, false},
		{"a grade was typed", adasRecord{missing: &students.Person{ID: "ada"}, noResult: true, grade: cell(5)}, false},
		{
			"Moodle has a submission",
			adasRecord{missing: &students.Person{ID: "ada"}, noResult: true, handedIn: true}, false,
		},
		{
			"Moodle has an empty attempt",
			adasRecord{missing: &students.Person{ID: "ada"}, noResult: true, handedIn: true, reopened: true}, true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := test.ada.hasQuestion(func(q Question) bool { return q.CanZero }); got != test.want {
				t.Errorf("offers a zero: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestADecisionWithoutEffectCanBeUndone(t *testing.T) {
	ada := adasRecord{seen: withFiles(""), now: withFiles(""), unusedDecision: new(students.Person)}
	if !ada.hasQuestion(func(q Question) bool { return q.CanUndo }) {
		t.Error("no question offers to undo the decision")
	}
}

func TestAQuestionShowsNoScoreIfTheGraderFailed(t *testing.T) {
	ada := adasRecord{graderFails: true}
	if ada.hasQuestion(func(q Question) bool { return q.Score != "" }) {
		t.Error("a question shows a score")
	}
}

func TestWhoStaysListedAsUngradedOrNotInTheSheet(t *testing.T) {
	for _, test := range []struct {
		name string
		ada  adasRecord
		want bool
	}{
		{
			"an ungraded student on whom the grader has failed",
			adasRecord{graderFails: true, ungraded: new(students.Person)}, true,
		},
		{
			"a sheet says why it lacks a student with a grade",
			adasRecord{
				grade:   cell(5),
				entries: []decision.Entry{{Kind: decision.KindNotInSheet, Detail: "two rows fit"}},
			},
			true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			got := test.ada.hasQuestion(func(q Question) bool { return q.Kind == "ungraded" || q.Kind == notInSheet })
			if got != test.want {
				t.Errorf("is listed: got %t, want %t", got, test.want)
			}
		})
	}
}
