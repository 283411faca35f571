package decision

import (
	"slices"
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// This file finds the decisions and the earlier versions of a student's work that lateness puts in doubt.

// lateDoubts returns the keys of the parts of a decision that may not suit the present lateness. A doubt lasts until
// a command answers it, even if other commands have updated the facts since.
func lateDoubts(set Adjustment, seen, now Facts) (keys []string) {
	hasOtherFiles := now.Files != "" && now.Files != seen.Files
	if set.Late != nil && (hasOtherFiles || slices.Contains(seen.Unanswered, KeyLateOfOtherFiles)) {
		keys = append(keys, KeyLateOfOtherFiles)
	}
	// Where a platform only marks late work, new files show that it is later.
	isLater := now.Late.IsLaterThan(seen.Late) || hasOtherFiles && now.Late.Max == late.Forever
	isStale := seen.Late.IsLate() && isLater
	if now.HasRule {
		isStale = !seen.HasRule && !seen.Late.IsOnTime()
	}
	if set.Deduct != nil && (isStale || slices.Contains(seen.Unanswered, KeyStaleDeduction)) {
		keys = append(keys, KeyStaleDeduction)
	}
	// Before there was a rule, late work was excused by leaving its score as it was.
	wasExcused := !set.SetsScore() && set.Late == nil && seen.Late.IsLate() && !seen.HasRule
	if wasExcused && now.HasRule || slices.Contains(seen.Unanswered, KeyStaleAcceptance) {
		keys = append(keys, KeyStaleAcceptance)
	}
	return keys
}

// HasLateDoubt reports whether the decision has a doubt such as [KeyStaleDeduction].
func (d Decision) HasLateDoubt(key string) bool {
	set := Adjustment{Points: d.Points, Deduct: d.Deduct, Late: d.Late}
	return slices.Contains(lateDoubts(set, d.Seen, d.Now), key)
}

// A Version is work of a student that had a score, and was then replaced.
type Version struct {
	Earned     result.Points `json:"earned"` // the measured score of 100
	Late       late.Lateness `json:"late,omitzero"`
	ReplacedAt time.Time     `json:"replaced"` // when the run began that found other work
}

// replaced returns the version that the last reports showed of a student, if it had a score and the facts now are of
// later work. A student may also hand in the same files again, but lateness that grows by itself is a changed due date.
func (s Store) replaced(id string, now Facts, at time.Time) []Version {
	last := s.Shown[id]
	earned, hasScore := last.measured()
	if !hasScore || now.Files == last.Files && (now.Upload == last.Upload || !now.Late.IsLaterThan(last.Late)) {
		return nil
	}
	// If the last run had an old download, it has already recorded these files, with their own lateness.
	wasOld := s.Rows.MostChanged(id).Submission.IsNewer && now.Upload == last.Upload
	if all := s.Versions[id]; wasOld && all != nil && last.Late.IsLaterThan(all[len(all)-1].Late) {
		return nil
	}
	if c := s.Commands[id]; c.Adjustment.Late != nil && c.Facts.Files == last.Files {
		last.Late = late.By(*c.Adjustment.Late)
	}
	return []Version{{earned, last.Late, at}}
}

// Score returns the version's final score with a deduction of the given points, which may be nil.
func (v Version) Score(deduct *result.Points, terms Terms) result.Points {
	decided := Adjustment{Deduct: deduct}.Of(terms.Total)
	return decided.final(v.Earned, inTotal(v.Earned, terms.Total), v.Late.Min, terms).score
}

func (v Version) historyLine(total result.Total) string {
	measured := wording.JoinWith(", ", inTotal(v.Earned, total).String(), v.Late.String())
	return timeText(v.ReplacedAt) + ", an earlier version is replaced: the measured score was " + measured
}
