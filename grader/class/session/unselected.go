package session

import (
	"slices"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/internal/intake/downloadname"
)

// withUnselected returns the plan of a run with Scope.Only, in which every other student keeps the row and the page of
// the last run. If such a student's files have changed or are gone, the submission of the last run is used instead.
// The same holds for the students whom Moodle hides from a teacher who sees only one section.
// A shard cannot do that, because all shards must have the same submissions.
func (p Scope) withUnselected(last manifest.Manifest, store decision.Store, results *journal.Journal) (Scope, error) {
	isKnown := func(e collect.Submission) bool { return students.Index(last.Submissions, e.ID) >= 0 }
	isLimited := len(p.Only) > 0 && slices.ContainsFunc(p.Submissions, isKnown) || p.section() != nil
	if !isLimited || !p.Shard.IsWhole() {
		return p, nil
	}
	p.Roster = p.withOtherSections(last.Roster)
	p.Submissions = slices.Clone(p.Submissions)
	for _, student := range last.Submissions {
		position, hasResult := results.ByID[student.ID]
		if !hasResult || student.IsAbsent() || slices.Contains(slices.Concat(p.Only, last.Ungraded), student.ID) {
			continue
		}
		if p.section() != nil && !slices.Contains(p.section().IDs, student.ID) {
			p.InOtherSections = append(p.InOtherSections, student.ID)
		} else if len(p.Only) == 0 {
			continue
		}
		kept := collect.SubmissionOf(student)
		kept.KeptContent = position.Key.Content
		at := collect.IndexOfID(p.Submissions, student.ID)
		if at < 0 {
			p.Submissions = append(p.Submissions, kept)
			p.Roster = withKept(p.Roster, last.Roster, student)
			continue
		}
		present := p.Submissions[at].WithChoice(store)
		content := present.Content().Digest
		if content == kept.KeptContent {
			continue
		}
		_, stored, err := results.Read(position)
		if err != nil {
			return p, err
		}
		if !present.MatchesOldDigest(kept.KeptContent, stored) {
			kept.SupersededBy = content
			p.Submissions[at] = kept
			p.Roster = withKept(p.Roster, last.Roster, student)
		}
	}
	// A kept group may have a student's number.
	p.Roster = students.WithDistinctIDs(p.Roster, collect.ToStored(p.Submissions))
	order := downloadname.IDOrder()
	slices.SortStableFunc(p.Submissions, func(a, b collect.Submission) int { return order(a.ID, b.ID) })
	return p, nil
}

// withKept returns gaps, which may be nil, for a run that keeps a submission of the last one. Its authors are not
// missing, and it is a draft if it was one then.
func withKept(gaps, last *students.RosterGaps, submission students.Student) *students.RosterGaps {
	if gaps == nil {
		return nil
	}
	rest := *gaps
	isAuthor := func(p students.Person) bool { return slices.Contains(submission.Keys, p.ID) }
	rest.Missing = slices.DeleteFunc(slices.Clone(gaps.Missing), isAuthor)
	isKept := func(p students.Person) bool { return p.ID == submission.ID }
	rest.Drafts = slices.DeleteFunc(slices.Clone(gaps.Drafts), isKept)
	if last != nil && slices.ContainsFunc(last.Drafts, isKept) {
		rest.Drafts = append(rest.Drafts, submission.Person())
	}
	return &rest
}
