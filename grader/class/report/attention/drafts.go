package attention

import (
	"slices"

	"isrgrade/grader/class/record/decision"
)

func askDraft(r StudentRecord) []Question {
	if isHeldDraft(r) {
		const problem = "a grade for this draft may use up an attempt, or replace that of submitted work"
		return r.adviseIf(true, decision.KeyDraft, problem, "wait for the submission, or accept the score")
	}
	return r.askIf(r.Status.Draft, decision.KeyDraft, "")
}

// isHeldDraft reports whether the last plan of grades has found that a grade for the student's draft may do harm.
func isHeldDraft(r StudentRecord) bool {
	return slices.ContainsFunc(r.Entries, func(e decision.Entry) bool { return e.Kind == decision.KindHeldDraft })
}
