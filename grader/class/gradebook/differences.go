package gradebook

import (
	"slices"
	"strings"

	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
	"isrgrade/grader/result"
)

// A Difference is a student whose cell in the filled or verified sheet is not the final score.
type Difference struct {
	Student     string // the student's name and id, from the sheet or, if it has no such row, from the results
	Cell, Score string // the cell's text and the final score; "" for an empty cell, or for no score
	Why         string

	ID      string // the id that names the student in "isrgrade decide"
	NoRow   bool   // the sheet does not have the student
	CanFill bool   // filling the sheet corrects the cell
	// Hold is set if the student is held. The cell may then equal the score.
	Hold attention.Hold

	SheetID string // the id that names the student in Options.Accept and Options.Replace
	// IsChanged is set if the cell was changed on the platform, and Known is then what it held before.
	IsChanged bool
	Known     string
	// PlatformMayBeRight is set if the user must choose between the cell and the results. CanReplace is set if
	// Options.Replace would write the score.
	PlatformMayBeRight, CanReplace bool
	// IsConflict is set if the cell was changed on the platform, and Score was never uploaded.
	IsConflict bool
	// WasAccepted is set if the user has accepted this cell's grade before (see Options.Accept), when the student had another
	// final score. PlatformMayBeRight is then set too, even if IsConflict is.
	WasAccepted bool
	// LateDeduction is the number of points that the instructor has deducted from a late submission, if the cell is even lower
	// than the resulting score. The platform's late policy may then have punished the lateness a second time. It is 0 for any
	// other student.
	LateDeduction result.Points

	// IsNewlyAccepted is set in Filling.Accepted if Options.Accept names the student.
	IsNewlyAccepted bool
	// AgreeingScore is the final score with which the student's page would agree with a changed or accepted cell. It is nil if the two
	// agree, or if the student has no page of their own.
	AgreeingScore *result.Points
	// Mismatch is set with NoRow if a row nearly matches, and says why it does not.
	Mismatch string
	// IsLocked is set if the grade is locked or overridden in Moodle's gradebook. Cell then need not be that grade.
	IsLocked bool
	// LacksZero is set if Options.ZeroMissing has written a zero that has not arrived, or would replace points that
	// were undone.
	LacksZero bool
}

// compare compares a student's cell, as it is after filling, with the final score. It records the row, and adds a [Difference]
// unless the two agree or the user has accepted the cell. It does not rely on the decision whether to fill the cell, so a
// mistake in that decision cannot hide a difference.
func (f *filler) compare(r *row) error {
	cell := r.cellAfterFilling()
	grade := f.grade(cell)
	d, agrees, err := f.newDifference(r, cell)
	if err != nil {
		return err
	}
	if d.Score == "" {
		d.LacksZero = f.lacksWrittenZero(r)
		agrees = grade.AgreesWithNoScore() && !r.awaitsGrading() && !d.LacksZero
	}
	r.state = f.stateOf(r, agrees)
	d.LateDeduction = f.lateDeduction(r, grade)
	f.remember(r, grade)
	listed := len(f.filling.Differences)
	f.classify(r, &d, agrees)
	if r.hasItsPoints && len(f.filling.Differences) == listed { // no row is counted twice
		f.filling.Same++
	}
	f.noteForMoodle(r, &d)
	return nil
}

// classify puts the advice for a row into d, and adds d to the list of the [Filling] to which it belongs, if any. It is
// the same for Fill and Verify, so that both name the same students.
func (f *filler) classify(r *row, d *Difference, agrees bool) {
	grade := f.grade(r.cellAfterFilling())
	switch {
	case r.isAccepted:
		d.IsNewlyAccepted, d.AgreeingScore = f.accepted[r.at], f.agreeingScore(r, grade)
		f.addAccepted(*d, agrees && !r.Locked, r.hold != nil)
		return
	case grade.IsExcused():
		f.filling.Excused = append(f.filling.Excused, *d)
		return
	case r.hold != nil:
		d.Hold = r.hold
		d.Why = r.whyHeld()
	case r.hasScoreInEarlierAttempt() && r.isArrivalUnknown():
		d.Why = "the score was written into a reopened attempt, and only Moodle's gradebook shows whether it arrived; look there before you choose"
		d.PlatformMayBeRight, d.CanReplace = true, true
	case r.awaitsGrading():
	case r.hasScoreInEarlierAttempt():
		f.filling.Reopened = append(f.filling.Reopened, *d)
		return
	case len(r.results) == 0 && r.Reopened:
		d.Why, d.PlatformMayBeRight = "the attempt is reopened and empty; to count an earlier attempt, give its score with decide --points", true
	case f.hasZeroOfLostSubmission(r):
		d.Why = "a submission was graded, but the last download lacks it; " + uploaded.DownloadAgain
		d.PlatformMayBeRight = true
	case d.LacksZero:
		d.Why = "there is no submission, and the 0 that was written did not arrive"
		d.CanFill, d.PlatformMayBeRight = true, true
	case agrees && r.Locked:
		d.Why, d.PlatformMayBeRight = "the grade is locked or overridden in Moodle's gradebook, which may show another one", true
	case agrees:
		return
	case f.hasUndonePoints(r):
		f.adviseOnUndonePoints(d, r)
	default:
		f.advise(d, r)
		if d.IsChanged && !d.WasAccepted {
			d.AgreeingScore = f.agreeingScore(r, grade)
		}
	}
	f.filling.Differences = append(f.filling.Differences, *d)
}

// newDifference returns a row's cell and scores as text, and reports whether the cell agrees with each score.
func (f *filler) newDifference(r *row, cell string) (d Difference, agrees bool, err error) {
	d = Difference{Student: r.label(), ID: f.ids[r.at][0], SheetID: r.Keys[0], Why: r.why, IsLocked: r.Locked}
	if !isBlank(cell) {
		d.Cell = cell
	}
	var scores []string
	agrees = true
	for _, scored := range r.scored() {
		score, err := f.score(scored)
		if err != nil {
			return d, false, err
		}
		agrees = agrees && f.grade(cell).Agrees(scored.Score(), scored.MaxScore)
		scores = append(scores, f.formatPoints(score))
		d.ID = scored.ID
	}
	d.Score = strings.Join(scores, " or ")
	return d, agrees, nil
}

// hasZeroOfLostSubmission reports whether a student still has the zero of an earlier upload, and a submission that has
// left the folder, as it does when an old download is graded. Moodle's status says more, so this is for other sheets.
func (f *filler) hasZeroOfLostSubmission(r *row) bool {
	cell := f.grade(r.cell)
	if f.filling.IsMoodle || len(r.results) > 0 || !cell.IsZero() || !r.person.Base.Has(cell) {
		return false
	}
	return slices.ContainsFunc(f.Gone, func(gone students.Person) bool {
		rows, _ := f.sheet.list.RowsOfPerson(gone.ID, gone.Name)
		return slices.Contains(rows, r.at)
	})
}

// lacksWrittenZero reports whether a verified cell is empty, although Options.ZeroMissing has written a zero into it,
// and would do so again. A zero that was seen on the platform, and was removed later, does not count.
func (f *filler) lacksWrittenZero(r *row) bool {
	if !f.verifies || r.why != noSubmission || !isBlank(r.cell) || !r.person.Base.HasUnseenZero() {
		return false
	}
	return f.whyNoZero(r).why == ""
}

// noteForMoodle records what Moodle may do with a row's score, without showing it in the worksheet.
func (f *filler) noteForMoodle(r *row, d *Difference) {
	if !f.filling.IsMoodle {
		return
	}
	isToUpload := r.written != "" || f.verifies && (d.CanFill || d.CanReplace)
	if isToUpload && (r.HasGradeDate || !isBlank(r.cell)) {
		f.filling.HasCorrections = true
	}
	if r.written != "" && r.Reopened {
		f.filling.FilledAttempts = append(f.filling.FilledAttempts, *d)
	}
	if deduction := f.deductionIfLate(r); deduction > f.LateWarnings[d.ID] && d.LateDeduction == 0 {
		f.filling.LateDeductions = append(f.filling.LateDeductions, Difference{Student: d.Student, ID: d.ID, LateDeduction: deduction})
	}
}

// addAccepted adds to Filling.Accepted a row about which the user has said that the platform is right. It skips the row if
// there was nothing to accept: the cell agrees with the score, and the platform has no ungraded files.
func (f *filler) addAccepted(d Difference, agrees, hasUngradedFiles bool) {
	d.Why = ""
	if hasUngradedFiles {
		d.Why = "the newest submission stays ungraded"
	}
	if !agrees || hasUngradedFiles {
		f.filling.Accepted = append(f.filling.Accepted, d)
	}
}

// agreeingScore returns the value of [Difference.AgreeingScore].
func (f *filler) agreeingScore(r *row, cell uploaded.Grade) *result.Points {
	scored := r.scored()
	if len(scored) != 1 || cell.Points == nil || cell.Agrees(scored[0].Score(), scored[0].MaxScore) {
		return nil
	}
	if r.Locked { // the cell need not be the platform's grade
		return nil
	}
	authors := f.rowsWhere(func(at int) bool { return slices.Contains(f.ids[at], scored[0].ID) })
	if len(authors) > 1 || len(scored[0].Members) > 1 {
		return nil
	}
	return new(result.Scale(*cell.Points, cell.Max, scored[0].MaxScore))
}
