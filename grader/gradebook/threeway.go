package gradebook

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/result"
)

// This file has the three-way rule. It compares our final score and the platform's cell with their base, which is the grade that was
// last written or seen to agree; see [uploaded.Base].

// A state says which side has changed since the base.
type state int

const (
	neitherChanged state = iota // the cell is the final score
	noBase                      // it is not, and no earlier sheet has shown it
	oursChanged                 // the cell is the base or empty, and the score is another
	undone                      // the score was written again, and the cell is as before
	theirsChanged               // the score is the base, and the cell is another
	bothChanged                 // the cell has changed, and the score was never uploaded
)

// A remedy is the command that the user is given for a cell that is not the final score.
type remedy int

const (
	fillIt remedy = iota
	acceptOrReplace
	replaceIt // to accept the cell would lose a score that the platform has never seen
)

// rules says what each state means for a cell that can take the score.
var rules = [...]struct {
	isProtected bool // fill leaves the cell, unless it is told to replace it
	remedy      remedy
	why         string
}{
	neitherChanged: {},
	noBase:         {false, fillIt, "fill this sheet, and upload it"},
	oursChanged:    {false, fillIt, "fill this sheet, and upload it"},
	undone:         {false, acceptOrReplace, "it is as before the upload, so either you skipped that or the platform undoes it, as a late policy does"},
	theirsChanged:  {true, acceptOrReplace, "it was changed on the platform"},
	bothChanged:    {true, replaceIt, "that score was never uploaded, and the cell was changed on the platform"},
}

// stateOf returns the state of a row in the download, given whether its cell agrees with the results.
func (f *filler) stateOf(r *row, agrees bool) state {
	base, cell, scored := r.person.Base, f.grade(r.cell), r.scored()
	if agrees {
		return neitherChanged
	}
	if len(base) == 0 {
		return noBase
	}
	ours := len(scored) == 1 && !r.scoreIs(base)
	theirs := base.IsChanged(cell) || cell.Text != ""
	switch {
	case ours && theirs:
		return bothChanged
	case theirs:
		return theirsChanged
	case !ours && r.person.IsRepeated && base.HasSurvived(cell):
		return undone
	}
	return oursChanged
}

// nextBase returns the base to remember for a row. It moves only when the two sides meet.
func (f *filler) nextBase(r *row) uploaded.Base {
	base, cell := r.person.Base, f.grade(r.cell)
	if r.written != "" && f.WasFilled && !r.isReplaced && !base.Has(cell) {
		return append(slices.Clip(base), f.grade(r.written)) // a newer download has been seen, so this file may well be discarded
	}
	if r.written != "" {
		return uploaded.Base{f.grade(r.written), cell}
	}
	// The sheet of a fill may be an old download, so it does not displace a base that has its cell.
	isNews := f.verifies || len(base) == 0 || base.IsChanged(cell)
	switch {
	case r.state == neitherChanged && isNews && cell.Text == "":
		return uploaded.Base{cell}
	case r.state == noBase && f.verifies && r.why == "" && !r.isAccepted: // the first fill replaces it
		return uploaded.Base{cell}
	case r.state != neitherChanged && r.isAccepted, len(base) == 0:
		return base.Protected(cell)
	}
	return base
}

// isRepeated reports whether the last write of a row was a second attempt to give the platform its score.
func (f *filler) isRepeated(r *row) bool {
	hasSurvived := r.person.Base.HasSurvived(f.grade(r.cell))
	if r.written == "" {
		return hasSurvived && r.person.IsRepeated
	}
	return hasSurvived || r.isReplaced && r.state != bothChanged
}

// advise says what can be done about a cell that is not the final score.
func (f *filler) advise(d *Difference, r *row) {
	rule, scored := rules[r.state], r.scored()
	canWrite := len(scored) == 1 && f.whySkipped(r.Student, uploaded.Scale(scored[0].Score, scored[0].MaxScore, f.sheetMax.points)) == ""
	d.Why = cmp.Or(r.why, rule.why)
	switch {
	case len(r.results) > 1:
		d.Why += "; decide the one that counts with --points"
	case rule.remedy == replaceIt && canWrite:
		d.IsConflict, d.CanReplace = true, true
	case rule.remedy == fillIt && r.why == "":
		d.CanFill = true
	default:
		d.PlatformMayBeRight, d.CanReplace = true, canWrite
	}
	d.IsChanged = rule.isProtected && r.why == ""
	if earlier := f.earlierAcceptance(r); earlier != "" && (d.IsConflict || d.PlatformMayBeRight) {
		d.WasAccepted, d.PlatformMayBeRight = true, true
		d.Why = strings.TrimPrefix(r.why+"; "+earlier, "; ")
	} else if d.IsChanged && r.person.Base[0].Points != nil {
		known := r.person.Base[0]
		d.Known = f.formatPoints(uploaded.Scale(*known.Points, known.Max, f.sheetMax.points))
	}
}

// earlierAcceptance says for which other score the cell of a row was accepted, or returns "" if it was not.
func (f *filler) earlierAcceptance(r *row) string {
	last, now := r.person.LastAccepted, f.acceptance(r)
	if !last.IsAbout(now.Cell) || slices.Equal(last.Scores, now.Scores) {
		return ""
	}
	var scores []string
	for _, score := range last.Scores {
		if len(r.results) > 0 {
			score = uploaded.Scale(score, r.results[0].MaxScore, f.sheetMax.points)
		}
		scores = append(scores, f.formatPoints(score))
	}
	return "the cell was accepted when the results had " + cmp.Or(strings.Join(scores, " or "), "no score")
}

// lateDeduction returns the instructor's deduction if the work is late and the platform has lowered the grade too, as a late
// policy does. Otherwise it returns 0.
func (f *filler) lateDeduction(r *row, cell uploaded.Grade) result.Points {
	scored := r.scored()
	if len(scored) != 1 || cell.Points == nil || !r.isAccepted && rules[r.state].remedy == fillIt {
		return 0
	}
	one := scored[0]
	isLate := one.Late != "" || f.filling.Late[one.ID] != ""
	isLower := *cell.Points < uploaded.Scale(one.Score, one.MaxScore, f.sheetMax.points) && !cell.Agrees(one.Score, one.MaxScore)
	if !isLate || !isLower || one.PointsSet || one.GradedScore == nil {
		return 0
	}
	return *one.GradedScore - one.Score
}
