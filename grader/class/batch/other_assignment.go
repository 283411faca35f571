package batch

import "cmp"

// checkAssignment refuses a run that looks like one of another assignment. The argument jobs has one job for each
// submission.
func (b *batch) checkAssignment(jobs []job) error {
	s := b.session
	files := map[string]string{}
	for _, j := range jobs {
		submission := j.submissions[0]
		isGone := submission.KeptContent != "" && submission.SupersededBy == ""
		if submission.IsPlaceholder() || isGone || j.readErr != nil {
			continue
		}
		// A run with --only keeps the results of the others, but their new files are evidence too.
		files[submission.ID] = cmp.Or(submission.SupersededBy, s.Keys[submission.ID].Content)
	}
	return s.CheckAssignment(files, s.Scope.MoodleAddress(), b.plan.Stated.ChangesSeed())
}
