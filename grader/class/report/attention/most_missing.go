package attention

import (
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/result"
)

// GradeWholeClass is the advice for results that lack most of a class.
const GradeWholeClass = "if this is only late work or a part of the class, put it with the other submissions, " +
	"and run batch on them all"

// doubtZeros withdraws the offer of zeros from the entries, if it is for most of a class with the given records.
// A worksheet's status shows who has handed in nothing, so there is no doubt about its students.
func doubtZeros(byKind map[Kind][]AttentionEntry, records []*hold.Record, withoutResult int) {
	inWorksheet := map[string]bool{}
	for _, r := range records {
		inWorksheet[r.ID] = len(r.Rows) > 0 && r.Rows[0].Snapshot.Participant != ""
	}
	var offers []*AttentionEntry
	offered := map[string]bool{}
	for _, entries := range byKind {
		for i, e := range entries {
			if e.CanZero && !inWorksheet[e.ID] {
				offers = append(offers, &entries[i])
				offered[e.ID] = true
			}
		}
	}
	if !students.IsMostOfClass(len(offered), len(records)+withoutResult) {
		return
	}
	for _, e := range offers {
		e.CanZero = false
		e.Advice = "most of the class is missing; " + GradeWholeClass
		e.Text = e.Line()
		e.Reason = result.WithAdvice(e.Problem, e.Advice)
	}
}
