package gradebook

import (
	"cmp"
	"slices"
	"strings"

	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/result"
)

// This file decides what to do about a cell that differs from the final score, in the manner of a three-way merge. It compares
// both the score ("ours") and the platform's cell ("theirs") with their base: the grade that isrgrade last wrote into the
// cell, or last saw there while it agreed with the score. See [uploaded.Base].

// A state reports whether the final score, the platform's cell or both have changed since they last agreed.
type state int

const (
	neitherChanged state = iota // the cell equals the final score
	noBase                      // the cell has no points, and no earlier sheet gave it a base
	foreign                     // the cell has a grade that did not come from one that isrgrade wrote
	oursChanged                 // the cell is empty or unchanged on the platform, but differs from the score
	undone                      // the score was written a second time, but the cell still has its old grade
	theirsChanged               // the score still equals the base, but the cell was changed on the platform
	bothChanged                 // the cell was changed on the platform, and the present score was never uploaded
)

// A remedy is what the user is advised to do about a cell that differs from the final score.
type remedy int

const (
	fillIt remedy = iota
	acceptOrReplace
	replaceIt // accepting the cell is not offered, because that would lose a score that was never uploaded
)

// rules says, for each state, whether the cell may be overwritten, and what to tell the user. It applies to cells that could
// otherwise be filled with the score.
var rules = [...]struct {
	isProtected bool // the cell is overwritten only if Options.Replace names the student
	remedy      remedy
	why         string
}{
	neitherChanged: {},
	noBase:         {false, fillIt, "fill this sheet, and upload it"},
	foreign:        {true, acceptOrReplace, "isrgrade has no record of writing that grade"},
	oursChanged:    {false, fillIt, "fill this sheet, and upload it"},
	undone:         {false, acceptOrReplace, "it is as before the upload, so either you skipped that or the platform undoes it, as a late policy does"},
	theirsChanged:  {true, acceptOrReplace, "it was changed on the platform"},
	bothChanged:    {true, replaceIt, "that score was never uploaded, and the cell was changed on the platform"},
}

// stateOf compares a student's cell in the downloaded sheet and the final score with their base, and returns which of them has
// changed. The argument agrees reports whether the cell equals the score.
func (f *filler) stateOf(r *row, agrees bool) state {
	base, cell, scored := r.person.Base, f.grade(r.cell), r.scored()
	if agrees {
		return neitherChanged
	}
	if cell.Points != nil && !base.HasWritten() {
		return foreign
	}
	if len(base) == 0 {
		return noBase
	}
	ours := len(scored) == 1 && !r.scoreIs(base)
	theirs := cell.Points != nil && !base.MayReplace(cell) || cell.Text != ""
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

// nextBase returns the base (see [uploaded.Base]) with which the student's cell in the next sheet will be compared. In
// general, the base changes only when the score is written into the cell, or when the cell is seen to agree with the score.
func (f *filler) nextBase(r *row) uploaded.Base {
	base, cell := r.person.Base, f.grade(r.cell)
	earlier := r.gradeOfEarlierAttempt()
	if r.written != "" && r.person.Submission.IsReopened {
		written := f.grade(r.written)
		written.Attempt = r.Modified
		return uploaded.Base{written, *cmp.Or(earlier, &cell)}
	}
	if earlier != nil && base[0].Attempt != r.Modified && (r.isAccepted || !r.isArrivalUnknown()) {
		arrived := *earlier
		arrived.Attempt = ""
		return uploaded.Base{arrived}
	}
	if earlier != nil {
		return base
	}
	if r.written != "" && f.WasFilled && !r.isReplaced && !base.Has(cell) {
		// This download was filled before, and a newer one has been seen since. The user may well discard the filled file, so
		// add the written grade to the base instead of replacing the base.
		return append(slices.Clip(base), f.grade(r.written))
	}
	if r.written != "" {
		return uploaded.Base{f.grade(r.written), cell}
	}
	// A sheet that is being filled may be an old download. Its cell therefore becomes the new base only if there is no base
	// yet, or if the cell has a grade that the base lacks. A sheet that is being verified is taken to be current.
	// A grade that the platform has converted to a new maximum is news too: its old number would now be a typed grade.
	isNews := f.verifies || len(base) == 0 || base.IsChanged(cell) || cell.HasOtherMaximum(base[0])
	switch {
	case r.state == neitherChanged && isNews && cell.Text == "":
		return base.Seen(cell)
	case r.state != neitherChanged && r.isAccepted, len(base) == 0:
		return base.Protected(cell)
	}
	return base
}

// isRepeated reports whether the latest write of a student's cell was a second attempt to get the score onto the platform,
// because the grade there survived the first attempt or was changed afterwards. If the old grade then appears again, the row
// has the state undone.
func (f *filler) isRepeated(r *row) bool {
	hasSurvived := r.person.Base.HasSurvived(f.grade(r.cell))
	if r.written == "" {
		return hasSurvived && r.person.IsRepeated
	}
	return hasSurvived || r.isReplaced && r.scoreIs(r.person.Base)
}

// advise fills in the fields of d that tell the user why a cell differs from the final score, and what can be done about it.
func (f *filler) advise(d *Difference, r *row) {
	rule, scored := rules[r.state], r.scored()
	canWrite := len(scored) == 1 &&
		f.whySkipped(r.Student, result.Scale(scored[0].Score(), scored[0].MaxScore, f.sheetMax.points)) == ""
	// Moodle's penalty is not in the worksheet, so it cannot be the reason why an old grade is still there.
	if f.filling.IsMoodle && r.scoreIs(r.person.Base) && r.person.Base.HasSurvived(f.grade(r.cell)) {
		rule.why = "the correction was written, but did not arrive"
	}
	d.Why = cmp.Or(r.why, rule.why)
	switch {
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
	} else if d.IsChanged && r.state != foreign && r.person.Base[0].Points != nil {
		known := r.person.Base[0]
		d.Known = f.formatPoints(*known.Points)
		if known.HasOtherMaximum(f.grade(r.cell)) { // The platform may or may not have converted it.
			d.Known += " of " + f.formatPoints(known.Max)
		}
	}
}

// earlierAcceptance returns a message if the user has accepted the cell's present grade before, when the student had another
// final score. The message gives that score. Otherwise earlierAcceptance returns "".
func (f *filler) earlierAcceptance(r *row) string {
	last, now := r.person.LastAccepted, f.acceptance(r)
	if !last.IsAbout(now.Cell) || last.HasSameScores(now) {
		return ""
	}
	var scores []string
	for _, score := range last.Scores {
		scores = append(scores, f.formatPoints(result.Scale(score, last.OutOf.Max(), f.sheetMax.points)))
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
	if *cell.Points >= result.Scale(one.Score(), one.MaxScore, f.sheetMax.points) ||
		cell.Agrees(one.Score(), one.MaxScore) {
		return 0
	}
	return f.deductionIfLate(r)
}

// deductionIfLate returns the instructor's deduction if the work is late, and otherwise 0.
func (f *filler) deductionIfLate(r *row) result.Points {
	scored := r.scored()
	if len(scored) != 1 {
		return 0
	}
	one := scored[0]
	if one.Late == "" && f.filling.Late[one.ID] == "" || one.PointsSet {
		return 0
	}
	return one.Result.Score - one.Score()
}
