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

// withUnselected returns the scope of a run with Scope.Only, in which every other student keeps the row and the page of
// the last run. If such a student's files have changed or are gone, the submission of the last run is used instead.
// The same holds for the submissions of [Scope.unavailable].
// A shard cannot do that, because all shards must have the same submissions.
func (s Scope) withUnselected(last manifest.Manifest, store decision.Store, results *journal.Journal) (Scope, error) {
	isKnown := func(e collect.Submission) bool { return students.Index(last.Submissions, e.ID) >= 0 }
	isUnavailable := s.unavailable()
	isLimited := len(s.Only) > 0 && slices.ContainsFunc(s.Submissions, isKnown) || s.section() != nil ||
		slices.ContainsFunc(last.Submissions, isUnavailable)
	if !isLimited || !s.Shard.IsWhole() {
		return s, nil
	}
	s.Gaps = s.withOtherSections(last.Roster)
	s.Submissions = slices.Clone(s.Submissions)
	for _, student := range last.Submissions {
		position, hasResult := results.ByID[student.ID]
		if !hasResult || student.IsAbsent() || slices.Contains(slices.Concat(s.Only, last.Ungraded), student.ID) {
			continue
		}
		if isUnavailable(student) {
			s.Unavailable = append(s.Unavailable, student.ID)
		} else if len(s.Only) == 0 {
			continue
		}
		kept := collect.SubmissionOf(student)
		kept.KeptContent = position.Key.Content
		at := collect.IndexOfID(s.Submissions, student.ID)
		if at < 0 {
			s.Submissions = append(s.Submissions, kept)
			s.Gaps = withKept(s.Gaps, last.Roster, student)
			continue
		}
		present := s.Submissions[at].WithChoice(store)
		content := present.Content().Digest
		if content == kept.KeptContent {
			continue
		}
		_, stored, err := results.Read(position)
		if err != nil {
			return s, err
		}
		if !present.MatchesOldDigest(kept.KeptContent, stored) {
			kept.SupersededBy = content
			s.Submissions[at] = kept
			s.Gaps = withKept(s.Gaps, last.Roster, student)
		}
	}
	// A kept group may have a student's number.
	s.Gaps = students.WithDistinctIDs(s.Gaps, collect.ToStored(s.Submissions))
	order := downloadname.IDOrder()
	slices.SortStableFunc(s.Submissions, func(a, b collect.Submission) int { return order(a.ID, b.ID) })
	return s, nil
}

// unavailable returns a test for the submissions of an earlier run that Moodle does not give to this one. It hides
// other sections from some teachers. And its download has only each student's newest attempt, so it lacks a student
// whose attempt is reopened and still empty.
func (s Scope) unavailable() func(students.Student) bool {
	if section := s.section(); section != nil {
		return func(student students.Student) bool { return !slices.Contains(section.IDs, student.ID) }
	}
	reopened := s.Roster.Listed().Reopened()
	return func(student students.Student) bool {
		isReopened := slices.ContainsFunc(student.Keys, func(key string) bool { return reopened[key] })
		return isReopened && collect.IndexOfID(s.Submissions, student.ID) < 0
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
