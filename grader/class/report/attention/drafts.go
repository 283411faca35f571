package attention

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/uploaded"
)

func askDraft(r StudentRecord) []Question {
	if isHeldDraft(r) {
		const problem = "a grade for this draft may use up an attempt, or replace that of submitted work"
		return r.adviseIf(true, decision.KeyDraft, problem, "wait for the submission, or accept the score")
	}
	return r.askIf(r.Status.Draft, decision.KeyDraft, "")
}

// isHeldDraft reports whether the last plan of grades has found that a grade for the student's draft may do harm, or
// the next one will.
func isHeldDraft(r StudentRecord) bool {
	isHold := func(e decision.Entry) bool { return e.Kind == decision.KindHeldDraft }
	return slices.ContainsFunc(r.Entries, isHold) || r.draftWouldReplaceGrade()
}

// draftWouldReplaceGrade reports whether the score of a draft differs from a grade that was sent for other work than a
// draft.
func (r StudentRecord) draftWouldReplaceGrade() bool {
	if !r.isFromMoodle || !r.Status.Draft || r.Result == nil || !r.Result.HasScore() {
		return false
	}
	return slices.ContainsFunc(r.Rows, func(row uploaded.Row) bool {
		grade := row.Grade
		return grade != nil && grade.Points != nil && row.Base.MayReplace(*grade) && !row.Base.IsOfDraft(*grade) &&
			!grade.Agrees(r.Result.Score, r.Result.MaxScore)
	})
}
