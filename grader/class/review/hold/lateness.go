package hold

import (
	"slices"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
)

// Under a late rule, a score goes out only if a source speaks of the graded version, and allows only that score.

// dependsOnRule reports whether the student has a score that the late rule may change.
func (r Record) dependsOnRule() bool {
	s := r.Program()
	return r.Notices.Terms.Rule != nil && r.HasProgram() && s.HasScore() && !s.PointsSet && !s.DecidedLate.IsKnown
}

func (r Record) unknownLateness() []Reason {
	s := r.Program()
	switch {
	case !r.dependsOnRule():
		return nil
	case r.sheetGivesOtherScore():
		return []Reason{{Kind: LateInSheet}}
	case r.mayBeOutdated():
		return []Reason{{Kind: LateUnmentioned}}
	case s.Late.IsKnown:
		return reasonIf(s.ScoreIfLatest != nil, Reason{Kind: LateUnclear})
	case s.Score == 0, r.isOnTimeInSheet():
		return nil
	case r.IsUnmentioned():
		return []Reason{{Kind: LateUnmentioned}}
	}
	return []Reason{{Kind: LateUnclear}}
}

// mayBeOutdated reports whether the lateness is the instructor's own word from an earlier day, while the roster now has
// a column that may say something else, and is not read.
func (r Record) mayBeOutdated() bool {
	s := r.Program()
	isOwnWord := s.Late.Source == late.OwnRoster || s.Late.Source == late.WholeClass
	return isOwnWord && r.Notices.UnreadLateColumns != nil && s.Measured() > 0
}

// IsUnmentioned reports whether no source speaks of the graded version, and none suggests that it may be late. Work
// that has replaced late work is late too, unless the due date has moved.
func (r Record) IsUnmentioned() bool {
	s := r.Program()
	mayBeLate := func(earlier decision.Version) bool { return earlier.Late.MayBeLate() }
	return r.HasProgram() && !s.Lateness().IsStated() && !s.Late.IsStated() && !r.Status.Late.MayBeLate() &&
		!slices.ContainsFunc(r.Earlier, mayBeLate)
}

// isOnTimeInSheet reports whether a platform's sheet calls the newest version punctual, and with it every earlier one.
func (r Record) isOnTimeInSheet() bool {
	return r.Status.Late.IsOnTime() && r.Status.Late.Source != late.OwnRoster && !r.Program().Late.IsStated()
}

// sheetGivesOtherScore reports whether a sheet has shown other lateness than the last run had, such as none. The
// lateness of a newer version says nothing about the graded one.
func (r Record) sheetGivesOtherScore() bool {
	graded, shown, rule := r.Program().Late, r.Status.Late, r.Notices.Terms.Rule
	isNews := shown.IsKnown && (!graded.IsKnown || shown.Contradicts(graded) || shown.IsOfGroup && !graded.IsOfGroup)
	hasNewer := r.Rows.MostChanged(r.ID).Submission.IsNewerThan(graded.Revision)
	costsTheSame := rule.CostsTheSame(shown.Min, graded.Min) && rule.CostsTheSame(shown.Max, graded.Min)
	return isNews && !hasNewer && !costsTheSame
}
