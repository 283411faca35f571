package uploaded

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

// A Grade is the content of a person's cell in a grade sheet. Both Points and Text are unset if the cell is empty.
type Grade struct {
	Points *result.Points `json:"points,omitempty"`
	Text   string         `json:"text,omitempty"` // the content if it is not a number, such as "EX"
	Max    result.Points  `json:"max,omitempty"`  // the sheet's maximum; 0 if it has none
	// Step is what Moodle rounds the grades of the sheet to, such as 0.1 points. It is 0 in any other sheet.
	Step result.Points `json:"step,omitempty"`
	// Attempt is set for a grade that was written after Moodle had reopened the submission, until a sheet shows a later
	// attempt. It is the date in that row.
	Attempt string `json:"attempt,omitempty"`
	// IsExternal is set for a grade in a [Base] that agreed with the results, but that "grades fill" did not write.
	IsExternal bool `json:"foreign,omitempty"`
	// IsOfDraft is set for a grade in a [Base] that was written for work which has been a draft ever since.
	IsOfDraft bool `json:"of_draft,omitempty"`
}

// IsExcused reports whether the cell has Canvas's word for an excused student, which agrees with every score.
func (g Grade) IsExcused() bool { return strings.EqualFold(g.Text, "EX") }

// Agrees reports whether the cell is right for a score out of outOf points, at the sheet's maximum and precision.
func (g Grade) Agrees(score, outOf result.Points) bool {
	if g.Points == nil {
		return g.IsExcused()
	}
	// All points are not right for a score that lacks some, although they may be the nearest grade.
	if score < outOf && g.Max > 0 && *g.Points >= g.Max {
		return g.rounded(*g.Points) == g.rounded(result.ScaleScore(score, outOf, g.Max, 0))
	}
	return g.isNearest(score, outOf) || *g.Points == result.ScaleScore(score, outOf, g.Max, 0)
}

// isNearest reports whether the grade, which must have points, is as near to points out of outOf as it can be.
func (g Grade) isNearest(points, outOf result.Points) bool {
	// Points that are not of 100 are rounded already, so the grade may be closer to the exact share than they are.
	if outOf != result.Hundred && outOf > 0 && g.Max > 0 && result.SameShare(*g.Points, g.Max, points, outOf) {
		return true
	}
	return g.rounded(*g.Points) == g.rounded(result.Scale(points, outOf, g.Max))
}

func (g Grade) rounded(points result.Points) result.Points {
	step := max(1, g.Step)
	return (points + step/2) / step * step
}

// shows reports whether g has the same content as a grade that was seen or written earlier. Points are compared after
// converting the earlier grade to the maximum and precision of g.
func (g Grade) shows(earlier Grade) bool {
	if g.Points == nil || earlier.Points == nil {
		return g.Points == nil && earlier.Points == nil && g.Text == earlier.Text
	}
	return g.isNearest(*earlier.Points, earlier.Max)
}

// keeps reports whether g is an earlier grade that nobody has edited. When a column gets another maximum, a platform
// either converts its grades or leaves their numbers as they are.
func (g Grade) keeps(earlier Grade) bool {
	unconverted := earlier
	unconverted.Max = g.Max
	return g.shows(earlier) || g.shows(unconverted)
}

// HasOtherMaximum reports whether the maxima of both grades are known, and differ.
func (g Grade) HasOtherMaximum(other Grade) bool {
	return g.Max > 0 && other.Max > 0 && g.Max != other.Max
}

// IsZero reports whether the cell has 0 points.
func (g *Grade) IsZero() bool { return g != nil && g.Points != nil && *g.Points == 0 }

// AgreesWithNoScore reports whether the cell is right for a student who has handed in nothing.
func (g Grade) AgreesWithNoScore() bool {
	return g.IsExcused() || g.IsZero() || g.Points == nil && g.Text == ""
}

// A Base lists the grades that a person's cell may hold if nobody has changed it on the platform. Like the base of a three-way
// merge, it tells which side has changed when the cell and the final score differ. It is empty for a person of whom nothing is
// known.
//
// The first element is the grade that "grades fill" last wrote, or that was last seen to agree with the results. After a write,
// the second element is the grade that the write replaced, which the platform still has if the instructor skipped the upload.
// If an outdated download is filled in, the written grade is only appended, because that file may never be uploaded.
type Base []Grade

// IsChanged reports whether someone has changed the cell on the platform, that is, whether it holds a number that is not in the
// base. It returns false if the base is empty.
func (b Base) IsChanged(cell Grade) bool {
	return cell.Points != nil && len(b) > 0 && !b.Has(cell)
}

// Has reports whether the cell holds one of the grades in the base.
func (b Base) Has(cell Grade) bool { return slices.ContainsFunc(b, cell.keeps) }

// MayReplace reports whether "grades fill" wrote the cell's grade, or was told to replace it.
func (b Base) MayReplace(cell Grade) bool {
	return slices.ContainsFunc(b, func(known Grade) bool { return !known.IsExternal && cell.keeps(known) })
}

// WroteLast reports whether the cell has the grade that "grades fill" last wrote.
func (b Base) WroteLast(cell Grade) bool { return len(b) > 0 && b[:1].MayReplace(cell) }

// IsOfDraft reports whether the cell has a grade that was written for a draft; see [Grade.IsOfDraft].
func (b Base) IsOfDraft(cell Grade) bool {
	return slices.ContainsFunc(b, func(known Grade) bool { return known.IsOfDraft && cell.keeps(known) })
}

// HasWritten reports whether the base has any grade that "grades fill" wrote.
func (b Base) HasWritten() bool {
	return slices.ContainsFunc(b, func(known Grade) bool { return known.Points != nil && !known.IsExternal })
}

// HasSurvived reports whether the cell still has the old grade that "grades fill" last replaced. Then either the filled sheet
// was not uploaded, or the platform has undone the change, as a late policy does.
func (b Base) HasSurvived(cell Grade) bool {
	return len(b) > 1 && cell.Points != nil && cell.keeps(b[1])
}

// HasUnseenZero reports whether "grades fill" last wrote a zero, which no sheet has shown since.
func (b Base) HasUnseenZero() bool { return len(b) > 1 && b[0].IsZero() }

// Seen returns the base after a sheet has shown a cell that agrees with the results. If that cell is empty, the base
// keeps a zero that was written but not seen, because its file may still be uploaded.
func (b Base) Seen(cell Grade) Base {
	zero := slices.IndexFunc(b, func(known Grade) bool { return known.IsZero() && !known.IsExternal })
	if cell.Points == nil && len(b) > 1 && zero >= 0 {
		return Base{cell, cell, b[zero]}
	}
	cell.IsExternal = cell.Points != nil && !b.MayReplace(cell)
	return Base{cell}
}

// Protected returns the base without the cell's grade. [Base.IsChanged] then treats that grade as set on the platform, so that
// "grades fill" does not overwrite it. If nothing else remains, the result holds one empty grade, because an empty base would
// mean that nothing is known.
func (b Base) Protected(cell Grade) Base {
	if cell.Points == nil && cell.Text == "" && b.HasUnseenZero() { // its file may still be uploaded
		return b
	}
	others := slices.DeleteFunc(slices.Clone(b), cell.keeps)
	if len(others) == 0 {
		return Base{{}}
	}
	return others
}

// An Acceptance records that the instructor has accepted a person's cell on the platform as right, although it differs from the
// results. Its fields describe the row at that time. It lasts until one of them changes, or the person hands in again.
type Acceptance struct {
	Cell     Grade           `json:"cell"`
	Scores   []result.Points `json:"scores,omitempty"`   // the final scores of the person's submissions
	OutOf    result.Total    `json:"out_of,omitzero"`    // the total that Scores are of
	Status   string          `json:"status,omitempty"`   // whether the row is locked and marked as handed in, as text
	Ungraded string          `json:"ungraded,omitempty"` // a commit that was fetched, but not graded
}

// Covers reports whether the acceptance still holds, that is, whether the row's current cell, scores and status in now are
// those that were accepted. The receiver may be nil.
func (a *Acceptance) Covers(now Acceptance) bool {
	if !a.IsAbout(now.Cell) || now.Ungraded != "" && now.Ungraded != a.Ungraded {
		return false
	}
	return a.HasSameScores(now) && a.Status == now.Status
}

// HasSameScores reports whether the final scores are still the same shares of the assignment's points.
func (a *Acceptance) HasSameScores(now Acceptance) bool {
	isSame := func(then, score result.Points) bool { return a.isSame(then, score, now.OutOf.Max()) }
	return slices.EqualFunc(a.Scores, now.Scores, isSame)
}

// isSame reports whether one of a.Scores is the same share as a score out of outOf points.
func (a *Acceptance) isSame(then, score, outOf result.Points) bool {
	return result.SameShare(then, a.OutOf.Max(), score, cmp.Or(outOf, result.Hundred))
}

// IsAbout reports whether the accepted cell had the same content as the given one. The receiver may be nil.
func (a *Acceptance) IsAbout(cell Grade) bool { return a != nil && cell.shows(a.Cell) }
