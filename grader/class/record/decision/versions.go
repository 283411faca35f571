package decision

import (
	"time"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// A Version is work of a student that had a score, and was then replaced.
type Version struct {
	Files      string        `json:"files,omitempty"` // see [Facts.Files]
	Earned     result.Points `json:"earned"`          // the measured score of 100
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
	wasOld := now.Upload == last.Upload && s.Rows.MostChanged(id).Submission.IsNewer
	if all := s.Versions[id]; wasOld && all != nil && last.Late.IsLaterThan(all[len(all)-1].Late) {
		return nil
	}
	if c := s.Commands[id]; c.Adjustment.Late != nil && c.Facts.Files == last.Files {
		last.Late = late.By(*c.Adjustment.Late)
	}
	return []Version{{last.Files, earned, last.Late, at}}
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
