package hold

import (
	"maps"
	"slices"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/result"
)

// A score may change unasked by newer files of the same authors, by a later due date, by grading again, and by the
// instructor's settings, own roster or decisions. This file finds any other change, and the late rule's zeros.

// A Change is the difference between a person's score and the last one that was not held.
type Change struct {
	Person string // an element of [students.Student.People]
	Last   decision.Standing
	Cause  Cause
}

// A Cause says what has changed besides the things that may change a score.
type Cause int

// The causes.
const (
	allowed Cause = iota
	OtherGroup
	OlderFiles // the authors had replaced these files, under another id
	EarlierDueDate
	LaterUpload // the same files were handed in again
	LaterTime   // the same files count as later, and the source does not say why
)

// standingsOf returns the value of [Record.Standings] for a submission.
func (n *Notices) standingsOf(id string) map[string]decision.Standing {
	all := map[string]decision.Standing{}
	for _, person := range n.peopleOf(id) {
		last, found := n.Standings[person]
		// Until a sheet names a group's members, the group counts as a person, and may have a participant's number.
		if !found || last.Facts.People == nil && n.Members[last.ID] != nil {
			last, found = n.Standings[id]
			found = found && last.ID == id
		}
		isStillTheirs := last.ID != id && n.Shown[last.ID].Files != "" && slices.Contains(n.peopleOf(last.ID), person)
		if found && !isStillTheirs {
			all[person] = last
		}
	}
	return all
}

func (n *Notices) peopleOf(id string) []string {
	return students.Student{ID: id, Members: n.Members[id]}.People()
}

// StandingsAfter returns the next value of [decision.Store.Standings], given the ids of the held submissions.
func (class ClassFacts) StandingsAfter(isHeld map[string]bool, now time.Time) map[string]decision.Standing {
	all := map[string]decision.Standing{}
	maps.Copy(all, class.Notices.Standings)
	for _, r := range class.Records() {
		if isHeld[r.ID] || r.DisplacedBy != "" || !r.HasProgram() || !r.Result.HasScore() {
			continue
		}
		next := decision.Standing{
			ID: r.ID, Score: r.Result.Score, Total: r.Notices.Terms.Total, Facts: r.Facts, Since: now,
		}
		for _, person := range r.Notices.peopleOf(r.ID) {
			all[person] = next.After(all[person])
		}
	}
	return all
}

// unexplainedChanges returns a reason for each last score of the authors that has changed without an allowed cause.
func (r Record) unexplainedChanges() (all []Reason) {
	if !r.HasProgram() || !r.Result.HasScore() {
		return nil
	}
	for _, person := range slices.Sorted(maps.Keys(r.Standings)) {
		last := r.Standings[person]
		cause := r.causeOfChange(last)
		if cause != allowed && last.ScoreIn(r.Notices.Terms.Total) != r.Result.Score {
			key := keyOf(string(Changed), last.ID+" "+last.Score.String())
			all = append(all, Reason{Kind: Changed, Key: key, Change: Change{person, last, cause}})
		}
	}
	return all
}

func (r Record) causeOfChange(last decision.Standing) Cause {
	wasReplaced := func(earlier decision.Version) bool { return earlier.Files == r.Facts.Files }
	switch {
	case last.ID != r.ID && !last.Facts.HasSameMembers(r.Facts):
		return OtherGroup
	case last.ID != r.ID && last.Facts.Files != r.Facts.Files && slices.ContainsFunc(r.Earlier, wasReplaced):
		return OlderFiles
	case !r.dependsOnRule():
		return allowed
	}
	return causeOfLateness(last.Facts, r.Facts, *r.Notices.Terms.Rule)
}

// causeOfLateness returns why the rule treats the work now differently from the work that had the facts last.
func causeOfLateness(last, now decision.Facts, rule late.Rule) Cause {
	was, is := last.Late, now.Late
	hasDates := was.HandedIn != 0 && is.HandedIn != 0
	isDueEarlier := hasDates && is.Due != 0 && (was.Due == 0 || is.Due < was.Due)
	switch {
	case isDueEarlier && !rule.CostsTheSame(delay(was.Due, is.HandedIn), is.Min):
		return EarlierDueDate
	case last.Files != now.Files:
		return allowed
	case hasDates && is.Due != 0 && !rule.CostsTheSame(delay(is.Due, was.HandedIn), is.Min):
		return LaterUpload
	case rule.CostsTheSame(was.Min, is.Min), is.Min < was.Min: // nothing has changed, or the due date is later
		return allowed
	case last.Rule == nil && !is.IsLaterThan(was): // the new rule costs points, and not the lateness
		return allowed
	case last.Upload != now.Upload:
		return LaterUpload
	case is.Source == late.OwnRoster:
		return allowed
	}
	return LaterTime
}

// delay returns how late work is that was handed in at a Unix time. A due date of 0 stands for none.
func delay(due, handedIn int64) late.Duration {
	if due == 0 {
		return 0
	}
	return late.Duration(max(0, handedIn-due))
}

// zeroByRule holds the zero that the late rule gives to a student who has, or may have, earned points.
func (r Record) zeroByRule() []Reason {
	s, terms := r.Program(), r.Notices.Terms
	step := s.Steps.OfRule()
	share := terms.Rule.InPercent(terms.Total).Takes(s.Lateness().Min)
	takesAll := step.From > 0 && step.To == 0 || share == result.Hundred
	if !takesAll || s.PointsSet || !s.HasScore() {
		return nil
	}
	// The instructor who sets the lateness sees the score that this gives, but not those of the other versions.
	sawScore := r.Decision == nil || r.Decision.SeenWithLateness().Score == r.Facts.Score
	hasPoints := step.From > 0 && !(s.DecidedLate.IsKnown && sawScore)
	_, hadPoints := r.EarlierWithPoints()
	mayCostPoints := hasPoints || hadPoints || r.HasUngradedAttempt()
	return reasonIf(mayCostPoints, Reason{Kind: ZeroByRule, Key: decision.KeyZeroByRule})
}

// EarlierWithPoints returns the newest earlier version that would get points, and reports whether there is one.
func (r Record) EarlierWithPoints() (decision.Version, bool) {
	for _, version := range slices.Backward(r.Earlier) {
		if version.Score(nil, r.Notices.Terms) > 0 {
			return version, true
		}
	}
	return decision.Version{}, false
}

// HasUngradedAttempt reports whether the platform has more earlier attempts than any run has graded.
func (r Record) HasUngradedAttempt() bool { return r.Version.Attempt > len(r.Earlier) }
