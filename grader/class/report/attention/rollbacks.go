package attention

import (
	"fmt"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/review/hold"
)

func sayRollback(r StudentRecord, _ hold.Reason) Question {
	back, student := r.Rollback, r.Rollback.Submission
	problem := "the older files are graded, as in an old download"
	advice := "if that is wrong, run batch on the newest download"
	if order, _ := student.Version.Compare(back.Newest); order < 0 && back.Newest.Commit != "" {
		problem += fmt.Sprintf(" (the commit %.7s, after %.7s had been)", student.Version.Commit, back.Newest.Commit)
	}
	if back.ByFileTime {
		problem = "a merge had taken other files, only because their times are later, and this run has undone that"
		advice = "accept the score if these files are a resubmission, and otherwise run batch on the newest download"
	}
	if student.Version.IsOfClone() {
		advice = "if that is wrong, " + checkOut
	}
	if student.IsAbsent() {
		problem = "the points that you set count, and this download lacks a submission that arrived since"
	}
	if student.IsAbsent() && r.Notices.IsFromMoodle {
		return r.saying("the points that you set count, and Moodle no longer has a submission that arrived since", "")
	}
	return r.saying(problem, advice)
}

func sayLostChoice(r StudentRecord, _ hold.Reason) Question {
	problem := "you chose the submission " + r.Rollback.LostChoice + " instead, and it has left the folder"
	return r.saying(problem, "if it still counts, put it back with the other submissions, and run batch")
}

// askRevertedRollback asks about a return to older files that a merge has undone, which holds nobody.
func askRevertedRollback(r StudentRecord) (all []Question) {
	const problem = "one of the merged folders went back to older files, and the newer ones are graded"
	for _, e := range r.EntriesOf(decision.KindRollback) {
		if e.IsReverted {
			all = append(all, question(e.Key(), r.message(problem, "")))
		}
	}
	return all
}
