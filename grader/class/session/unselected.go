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
// The same holds for the submissions of [Scope.unavailable].
// A shard cannot do that, because all shards must have the same submissions.
func (p Scope) withUnselected(last manifest.Manifest, store decision.Store, results *journal.Journal) (Scope, error) {
	isKnown := func(e collect.Submission) bool { return students.Index(last.Submissions, e.ID) >= 0 }
	isUnavailable := p.unavailable()
	isLimited := len(p.Only) > 0 && slices.ContainsFunc(p.Submissions, isKnown) || p.section() != nil ||
		slices.ContainsFunc(last.Submissions, isUnavailable)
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
		if isUnavailable(student) {
			p.Unavailable = append(p.Unavailable, student.ID)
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

// unavailable returns a test for the submissions of an earlier run that Moodle does not give to this one. It hides
// other sections from some teachers. And its download has only each student's newest attempt, so it lacks a student
// whose attempt is reopened and still empty.
func (p Scope) unavailable() func(students.Student) bool {
	if section := p.section(); section != nil {
		return func(s students.Student) bool { return !slices.Contains(section.IDs, s.ID) }
	}
	reopened := p.Students.Listed().Reopened()
	return func(s students.Student) bool {
		isReopened := slices.ContainsFunc(s.Keys, func(key string) bool { return reopened[key] })
		return isReopened && collect.IndexOfID(p.Submissions, s.ID) < 0
	}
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
