package attention

import (
	"fmt"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/manifest"
)

func rollbackEntries(m manifest.Manifest) []decision.Entry {
	var entries []decision.Entry
	for _, student := range m.Submissions {
		r, found := m.Rollbacks[student.ID]
		if !found {
			continue
		}
		message := decision.Message{
			Student: student.Person().Label(),
			Problem: "the older files are graded, as in an old download",
			Advice:  "if that is wrong, run batch on the newest download",
		}
		newest := m.Newest[student.ID].Version
		if order, _ := student.Version.Compare(newest); order < 0 && newest.Commit != "" {
			message.Problem += fmt.Sprintf(" (the commit %.7s, after %.7s had been)",
				student.Version.Commit, newest.Commit)
		}
		if r.ByFileTime {
			message.Problem = "a merge had taken other files, only because their times are later, and this run has " +
				"undone that"
			message.Advice = "accept the score if these files are a resubmission, and otherwise run batch on the " +
				"newest download"
		}
		if student.Version.IsOfClone() {
			message.Advice = "if that is wrong, " + checkOut
		}
		if student.IsAbsent() {
			message.Problem = "the points that you set count, and this download lacks a submission that arrived since"
		}
		if student.IsAbsent() && m.IsFromMoodle {
			message.Problem = "the points that you set count, and Moodle no longer has a submission that arrived since"
			message.Advice = ""
		}
		if r.LostChoice != "" {
			message.Problem = "you chose the submission " + r.LostChoice + " instead, and it has left the folder"
			message.Advice = "if it still counts, put it back with the other submissions, and run batch"
		}
		if r.Reverted {
			message.Problem = "one of the merged folders went back to older files, and the newer ones are graded"
			message.Advice = ""
		}
		entries = append(entries, r.Entry(student.ID).Saying(message))
	}
	return entries
}
