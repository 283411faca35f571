package batch

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// checkUnselectedResults prevents a run that grades only some submissions (Plan.Only) from dropping the rest from the
// reports. Those omit results that were graded with different settings, and such a run would not
// regrade them. checkUnselectedResults therefore returns an error if an unselected submission has such a result. Results
// that are kept from a different build of isrgrade are exempt, because they stay in the reports (see kept.go).
func (b *batch) checkUnselectedResults() error {
	s := b.session
	count := 0
	var changed []string
	for _, submission := range s.Submissions {
		// at has the digests of the stored result, and s.key those of this run.
		at, graded := s.Journal.ByID[submission.ID]
		isKept := at.Key.Grader != s.Key.Grader && !slices.Contains(b.outdated, at.Key.SettingsID())
		if !graded || isKept || at.Key.WithoutContent().Digest() == s.Key.Digest() || b.isSelected(submission.ID) {
			continue
		}
		if count++; count > 1 { // the message names the differences of the first result only
			continue
		}
		key, stored, err := s.Journal.Read(at)
		if err != nil {
			return err
		}
		changed = s.SettingNames(lists.Filter(s.Key.Diff(key), session.IsSetting), stored.Result)
	}
	if count == 0 {
		return nil
	}
	if len(s.Scope.Only) == 0 && s.Scope.Mirror == nil {
		const problem = "%s holds results of students with reopened attempts (%d), with other settings (%s), " +
			"and the download lacks their files"
		return refusal.New("keep those settings, or unpack the download and add their folders from an earlier one",
			problem, s.Scope.Out, count, strings.Join(changed, ", "))
	}
	if len(s.Scope.Only) == 0 {
		const problem = "%s holds results of students whom Moodle does not show you (%d), with other settings (%s)"
		return refusal.New("keep those settings, or let somebody who sees all groups run batch",
			problem, s.Scope.Out, count, strings.Join(changed, ", "))
	}
	const problem = "%s holds results of other submissions that were graded with other settings " +
		"(%d; what differs: %s), and --only would drop them from the reports"
	return refusal.New("omit --only", problem, s.Scope.Out, count, strings.Join(changed, ", "))
}

// showSettings returns how much the reports reveal of hidden cases, and the exceptions for individual
// students' pages, by submission id. A run with Plan.Only changes the setting only for the pages of the
// selected submissions.
func (b *batch) showSettings() (result.Show, map[string]result.Show) {
	s := b.session
	if len(s.Scope.Only) == 0 || s.Previous.Show == "" {
		return b.plan.Show, nil
	}
	class := s.Previous.Show
	if class.RevealsInput() { // The key may have been removed since.
		class = cmp.Or(b.plan.PersistentShow, class)
	}
	pages := map[string]result.Show{}
	maps.Copy(pages, s.Previous.PageShow)
	for _, id := range s.Scope.Only {
		pages[id] = b.plan.Show
	}
	maps.DeleteFunc(pages, func(_ string, show result.Show) bool { return show == class })
	return class, pages
}
