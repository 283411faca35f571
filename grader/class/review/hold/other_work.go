package hold

import (
	"slices"
	"strings"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/class/store/manifest"
)

// This file is about a student's work besides the graded submission: files that are not graded yet, further
// submissions, and unmatched ones that name the student.

// addOtherWork adds the entries about other work that are known without a sheet.
func (s *recordSet) addOtherWork(class ClassFacts) {
	var entries []decision.Entry
	for _, work := range class.Notices.Refused {
		for _, id := range work.IDs {
			if !work.IsOtherExercise {
				entries = append(entries, work.Entry(id))
			}
		}
	}
	several := class.Notices.InSeveralSections
	if class.Roster != nil {
		several = slices.Concat(class.Roster.Several, several)
		for _, naming := range class.Roster.Named {
			for _, id := range naming.IDs {
				entries = append(entries, decision.NamedBy(id, naming.Submission))
			}
		}
	}
	for _, student := range several {
		for _, id := range student.Submissions {
			entries = append(entries, decision.OneOfSeveral(id, student.Submissions))
		}
	}
	s.addEntries(slices.DeleteFunc(entries, func(e decision.Entry) bool { return s.byID[e.ID] == nil }))
}

// resolveOtherWork removes the entries about further submissions that the instructor has answered with a decision about
// any of them, or that a later run has outdated.
func (s *recordSet) resolveOtherWork(withoutResult []string) {
	isGone := func(id string) bool {
		return (s.byID[id] == nil || s.byID[id].Result == nil) && !slices.Contains(withoutResult, id)
	}
	for _, r := range s.all {
		r.Entries = slices.DeleteFunc(r.Entries, func(e decision.Entry) bool {
			switch {
			case e.Kind == decision.KindSeveral && s.choose(r, e):
				return true
			case e.Kind == decision.KindNamed && s.byID[e.Detail].isSomebodyElses():
				return true
			}
			return slices.ContainsFunc(e.Submissions, isGone)
		})
	}
}

// Displaced maps the id of each submission of the run m that does not count to the id of the one that the instructor
// has chosen in its place. No score bears on that, so it reads no result.
func Displaced(m manifest.Manifest, store decision.Store) map[string]string {
	class := ClassOf(m, store)
	for _, student := range m.Submissions {
		if m.Shard.Has(student.ID) && !slices.Contains(m.Ungraded, student.ID) {
			pointsSet := class.Notices.Decisions[student.ID].Points != nil
			one := summary.Summary{ID: student.ID, Program: student.Program, PointsSet: pointsSet}
			class.Summaries = append(class.Summaries, one)
		}
	}
	chosen := map[string]string{}
	for _, r := range class.Records() {
		if r.DisplacedBy != "" {
			chosen[r.ID] = r.DisplacedBy
		}
	}
	return chosen
}

// isSomebodyElses reports whether a submission that named a student has its own row in a sheet, or the instructor has
// left it unmatched. The receiver may be nil.
func (r *Record) isSomebodyElses() bool {
	if r == nil {
		return false
	}
	isUnmatched := func(key string) bool {
		return key == decision.KeyNotInRoster || decision.KindOf(key) == decision.KindNotInSheet
	}
	isLeft := slices.ContainsFunc(r.Outcome().Answered, isUnmatched)
	return len(r.Rows) > 0 || isLeft || r.isDecidedInCopy()
}

// choose reports whether the instructor has said which of several submissions counts, and notes in r what follows.
func (s *recordSet) choose(r *Record, several decision.Entry) bool {
	var chosen []*Record
	for _, id := range several.Submissions {
		if other := s.byID[id]; other != nil && s.isChosen(other, several) {
			chosen = append(chosen, other)
		}
	}
	// The instructor can change the choice, so the last decision wins.
	at := func(r *Record) time.Time { return r.Decided().ChosenAt }
	slices.SortFunc(chosen, func(a, b *Record) int { return at(b).Compare(at(a)) })
	if len(chosen) == 0 || len(chosen) > 1 && at(chosen[0]).Equal(at(chosen[1])) {
		return false
	}
	if chosen[0] == r {
		r.Displaces = append(r.Displaces, several.Submissions...)
	} else if !r.isGroup() { // a group's submission still counts for the other members
		r.DisplacedBy = chosen[0].ID
	}
	return true
}

// isChosen reports whether the instructor has accepted a submission, or set its points, after the others had arrived.
// A choice that a later one has replaced does not return when that one is outdated.
func (s *recordSet) isChosen(r *Record, several decision.Entry) bool {
	at := r.Decided().ChosenAt
	isLater := func(id string) bool {
		other := s.byID[id]
		if id == r.ID || other == nil {
			return false
		}
		decided := other.Decided()
		return other.arrived.After(at) || decided.ChosenAt.After(at) && decided.Seen.HasAnswer(several.Key())
	}
	if r.Result == nil || slices.ContainsFunc(several.Submissions, isLater) {
		return false
	}
	answered := r.Outcome().Answered
	if slices.Contains(answered, several.Key()) {
		return true
	}
	// Points for a student without a submission may have been set in ignorance of one under another id. Releases up to
	// 2.0.0 listed that as a match to check.
	return r.Result.PointsSet && (r.HasProgram() || slices.Contains(answered, string(decision.KindMatch)))
}

// hasSeen reports whether the files with a digest are the graded ones, or a row was accepted despite them.
func (r Record) hasSeen(digest string) bool {
	return digest == r.Facts.Files || slices.ContainsFunc(r.Rows, func(row uploaded.Row) bool {
		return row.Accepted != nil && strings.Contains(row.Accepted.Ungraded, digest)
	})
}

// ungradedWork returns the value of [Conclusion.Ungraded].
func (r Record) ungradedWork() string {
	var details []string
	for _, e := range r.Entries {
		if e.Kind == decision.KindUngraded || e.Kind == decision.KindNamed {
			details = append(details, e.Detail)
		}
	}
	slices.Sort(details)
	return strings.Join(slices.Compact(details), "") + r.ungradedCommits() + r.SupersededBy
}

// ungradedCommits identifies the later work that a student's clones have, or returns "" if there is none.
func (r Record) ungradedCommits() string {
	var commits strings.Builder
	commits.WriteString(strings.Join(r.Version.LaterCommits(), ""))
	for _, second := range r.SecondRepositories {
		commits.WriteString(second.Version.Commit)
	}
	return commits.String()
}
