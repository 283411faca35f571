package gradebook

import (
	"fmt"
	"slices"

	"isrgrade/internal/textfmt"
)

// This file is about grades that "grades fill" has written, and that no longer belong where they are.

const emptyTheCell = "empty the cell on the platform"

// hasUndonePoints reports whether the cell of a student without a submission still has the points that the instructor
// had set for that student, and that were filled in.
func (f *filler) hasUndonePoints(r *row) bool {
	cell := f.grade(r.cell)
	if _, isWaiting := f.ungraded[r.at]; isWaiting || len(r.results) > 0 || cell.Points == nil {
		return false
	}
	hadPoints := slices.ContainsFunc(f.idsOf(r.at), func(id string) bool { return f.HadPoints[id] })
	return hadPoints && r.person.Base.MayReplace(cell)
}

// adviseOnUndonePoints is [filler.advise] for such a cell. No upload can empty it.
func (f *filler) adviseOnUndonePoints(d *Difference, r *row) {
	d.Why = noSubmission + ", and the points that you had set are undone; " + f.howToRemovePoints(r)
	d.LacksZero = f.whyNoZero(r).why == ""
	d.CanFill = d.LacksZero
}

func (f *filler) howToRemovePoints(r *row) string {
	if f.whyNoZero(r).why != "" {
		return emptyTheCell
	}
	return "fill with --zero-missing to give 0, or " + emptyTheCell
}

// insteadOfReplacing returns the advice for a student whom Options.Replace names, but who has no score to write.
func (f *filler) insteadOfReplacing(r *row) string {
	const leaveOut = "leave this student out"
	switch {
	case f.hasUndonePoints(r):
		return leaveOut + ", and " + f.howToRemovePoints(r)
	case r.why == noSubmission && f.hasGrade(r.Row):
		return leaveOut + "; to remove that grade, " + emptyTheCell
	}
	return leaveOut
}

// warnOfEarlierColumns warns of the grades that stay behind when the scores move to another column.
func (f *filler) warnOfEarlierColumns(rows []*row) {
	earlier := f.otherColumns(rows)
	for at, title := range f.sheet.list.Header.Texts() {
		if !slices.Contains(earlier, title) {
			continue
		}
		id, left := f.idOfColumn(at), 0
		for _, r := range rows {
			base, cell := r.person.OtherColumns[id].Base, f.grade(r.Row.Text(at))
			if len(base) == 0 || cell.Points == nil {
				continue
			}
			if cell.Max = base[0].Max; base[:1].MayReplace(cell) {
				left++
			}
		}
		if left > 0 {
			const text = "the column %q still has %s that fill wrote; if that was a mistake, correct it on the platform"
			warning := fmt.Sprintf(text, title, textfmt.Plural(left, "grade", "grades"))
			f.filling.Warnings = append(f.filling.Warnings, warning)
		}
	}
}
