package uploaded

import (
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// A Grade is the content of a cell. Both Points and Text are unset if the cell is empty.
type Grade struct {
	Points *result.Points `json:"points,omitempty"`
	Text   string         `json:"text,omitempty"` // anything but a number, such as EX
	Max    result.Points  `json:"max,omitempty"`  // the sheet's maximum; 0 if it has none
	// Step is what Moodle rounds the grades of the sheet to, such as 0.1 points. It is 0 in any other sheet.
	Step result.Points `json:"step,omitempty"`
}

// IsExcused reports whether the cell has Canvas's word for an excused student, which agrees with every score.
func (g Grade) IsExcused() bool { return strings.EqualFold(g.Text, "EX") }

// Agrees reports whether the cell is right for a score out of outOf points, at the sheet's maximum and precision.
func (g Grade) Agrees(score, outOf result.Points) bool {
	return g.IsExcused() || g.Points != nil && g.rounded(*g.Points) == g.rounded(Scale(score, outOf, g.Max))
}

func (g Grade) rounded(points result.Points) result.Points {
	step := max(1, g.Step)
	return (points + step/2) / step * step
}

// shows reports whether the cell has the content of an earlier one.
func (g Grade) shows(earlier Grade) bool {
	if g.Points == nil || earlier.Points == nil {
		return g.Points == nil && earlier.Points == nil && g.Text == earlier.Text
	}
	return g.Agrees(*earlier.Points, earlier.Max)
}

// IsZero reports whether the cell has 0 points.
func (g *Grade) IsZero() bool { return g != nil && g.Points != nil && *g.Points == 0 }

// AgreesWithNoScore reports whether the cell is right for a student who has handed in nothing.
func (g Grade) AgreesWithNoScore() bool {
	return g.IsExcused() || g.IsZero() || g.Points == nil && g.Text == ""
}

// Scale converts a score from one maximum to another, and rounds it to the nearest hundredth. If either maximum is 0,
// which means unknown, it returns the score unchanged.
func Scale(score, from, to result.Points) result.Points {
	if from == 0 || to == 0 {
		return score
	}
	return (score*to*2 + from) / (from * 2)
}

// A Base is what a cell holds unless somebody has changed it on the platform, like the base of a three-way merge. Its first
// element is the grade that was last written, or last seen to agree with the results. After a write, the second is the
// grade that it was to replace, since the upload may be skipped. A write into an outdated download only adds its grade at the end.
// A Base is empty for a person of whom nothing is known.
type Base []Grade

// IsChanged reports whether a cell that is not the final score has a grade that was set on the platform.
func (b Base) IsChanged(cell Grade) bool {
	return cell.Points != nil && len(b) > 0 && !b.Has(cell)
}

// Has reports whether a cell shows one of the grades.
func (b Base) Has(cell Grade) bool { return slices.ContainsFunc(b, cell.shows) }

// HasSurvived reports whether the cell has the grade that the last write was to replace. Either the upload was skipped, or
// the platform has undone it, as a late policy does.
func (b Base) HasSurvived(cell Grade) bool {
	return len(b) > 1 && cell.Points != nil && cell.shows(b[1])
}

// Protected returns the base after a decision to leave a cell as it is. That cell counts as changed from now on.
func (b Base) Protected(cell Grade) Base {
	others := slices.DeleteFunc(slices.Clone(b), cell.shows)
	if len(others) == 0 {
		return Base{{}}
	}
	return others
}

// An Acceptance says that the platform is right about a row. It lasts until one of its fields changes, or the person
// hands in again.
type Acceptance struct {
	Cell   Grade           `json:"cell"`
	Scores []result.Points `json:"scores,omitempty"` // the final scores of the person's submissions
	Status string          `json:"status,omitempty"` // what else in the sheet makes a row differ
}

// Covers reports whether a, which may be nil, was given for the row as it is now.
func (a *Acceptance) Covers(now Acceptance) bool {
	return a.IsAbout(now.Cell) && slices.Equal(a.Scores, now.Scores) && a.Status == now.Status
}

// IsAbout reports whether a, which may be nil, was given for a cell with this content.
func (a *Acceptance) IsAbout(cell Grade) bool { return a != nil && cell.shows(a.Cell) }
