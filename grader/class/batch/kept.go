package batch

import (
	"slices"

	"isrgrade/internal/lists"
)

// Upgrading isrgrade must not change a grade. A stored result that another build of isrgrade produced
// is therefore kept until its submission changes, the user changes the cases or the options, or Plan.Regrade is set.
// The digests in its key cannot tell of such a change, because another build may compute them differently.
//
// The journal stores each result with a key, which has digests of the submitted files (Content), the cases
// (Suite), their weights, the options and the build of isrgrade (Grader). The session's key is this run's key.

// outdatedSettings returns the value of [manifest.Manifest.Outdated].
func (b *batch) outdatedSettings() []string {
	s := b.session
	last, outdated := s.Previous.Key, slices.Clone(s.Previous.Outdated)
	changesRuns := last.SettingsID() != s.Key.SettingsID()
	if last.Grader != s.Key.Grader {
		changesRuns = s.Previous.Schema != "" && b.plan.ChangesRuns != nil && b.plan.ChangesRuns()
	}
	for _, at := range s.Journal.ByID {
		// The last run may have been interrupted, or limited by Plan.Only, before it replaced this result.
		wasOutdated := at.Key.Grader == last.Grader && at.Key.SettingsID() != last.SettingsID() && !at.IsJudgeError &&
			!at.Key.IsFromFirstRelease() && !last.IsFromFirstRelease()
		if changesRuns || wasOutdated {
			outdated = lists.AppendNew(outdated, at.Key.SettingsID())
		}
	}
	slices.Sort(outdated)
	return slices.DeleteFunc(outdated, func(id string) bool { return id == s.Key.SettingsID() })
}
