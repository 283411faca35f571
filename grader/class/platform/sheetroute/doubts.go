package sheetroute

import (
	"fmt"
	"slices"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// A Doubt is a reason to think that an upload of the filled sheet would lose grades. isrgrade cannot be sure of it, so
// the user can overrule it by naming, in --replace, each student whose cell would change, or "all".
type Doubt struct {
	What, Remedy string
	Unless       string // the situation in which the doubt is unfounded
}

// Doubted holds the doubts about a sheet, and how to overrule them.
type Doubted struct {
	Doubts []Doubt
	// ToConfirm has the ids that --replace must name in addition, to write their scores all the same. ToOverwrite has
	// the further ones that it must name to replace the grades that have raised a doubt.
	ToConfirm, ToOverwrite []string
}

func (c *column) raiseDoubts(r *Result, choices gradeplan.Choices) {
	if doubt := c.doubtColumn(r, choices); doubt != nil && r.needsConfirmation() {
		r.refuseColumn(*doubt, choices.Keep)
	}
	if r.MayBeOld && !r.Plan.ReplacesAll { // It would lack the grades that were typed after it was made.
		r.doubt(r.Plan.Items, Doubt{
			What:   "this export may be out of date, because isrgrade has already read a later one",
			Remedy: "export the sheet again, and fill the new file",
			Unless: "a new export is the same file",
		})
		r.letAllConfirmZeros()
	}
	r.addZeroDoubts()
}

// doubt raises a doubt about the given students, unless the user has named all that are written.
func (r *Result) doubt(items []gradeplan.Item, doubt Doubt) {
	if keys := unconfirmed(items); keys != nil {
		r.Doubts = append(r.Doubts, doubt)
		r.ToConfirm = lists.AppendNew(r.ToConfirm, keys...)
	}
}

func unconfirmed(items []gradeplan.Item) (keys []string) {
	for _, it := range items {
		if it.Write != nil && !it.IsReplaced {
			keys = append(keys, it.Key())
		}
	}
	return keys
}

// letAllConfirmZeros records that "all" overrules a doubt about the whole sheet for its zeros too.
func (r *Result) letAllConfirmZeros() {
	for _, it := range r.Plan.Items {
		r.All.Zeros[it.Key()] = len(it.Results) == 0
	}
}

// doubtColumn returns the reason to think that the column is that of another assignment, or nil.
func (c *column) doubtColumn(r *Result, choices gradeplan.Choices) *Doubt {
	if others := c.otherColumns(r.Plan); others != nil {
		return &Doubt{
			What:   "these results were filled into the column " + textfmt.QuoteAll(others),
			Remedy: fmt.Sprintf("if %q is another assignment, give its own output folder as --results", r.Column),
			Unless: "the scores belong in this column, as when the assignment was made anew",
		}
	}
	// A column that was never filled, and in which most graded students have other grades, is probably that of an
	// earlier assignment. A single grade is no evidence of that.
	graded, external := countExternal(r.Plan)
	wasFilled := slices.ContainsFunc(r.Plan.Items, func(it gradeplan.Item) bool { return it.Known.Base.HasWritten() })
	if wasFilled || external < 2 || 2*external <= graded {
		return nil
	}
	// The usual advice of verify works, unless it is to fill the sheet.
	if choices.Verify && !r.HasDifference(func(d planreport.Difference) bool { return d.CanWrite }) {
		return nil
	}
	const text = "the column %q already has other grades for %d of its %d graded students"
	doubt := &Doubt{
		What:   fmt.Sprintf(text, r.Column, external, graded),
		Remedy: "if it is another assignment, download the sheet of this one",
		Unless: "the scores belong in this column",
	}
	if titles := c.otherAssignments(); titles != nil {
		doubt.Remedy = "if it is another assignment, give --column; the other columns are " + textfmt.QuoteAll(titles)
	}
	return doubt
}

// countExternal returns the number of students who have a score, and of those among them whose cell has a grade that
// isrgrade did not write, and that the user has neither accepted nor asked to replace.
func countExternal(plan gradeplan.Plan) (graded, external int) {
	for _, it := range plan.Items {
		if len(it.Scored) == 0 {
			continue
		}
		graded++
		if it.State == gradeplan.External && !it.IsAccepted && !it.IsReplaced {
			external++
		}
	}
	return graded, external
}

// needsConfirmation reports whether a doubt about the column matters. Unlike the other doubts, it also does if no cell
// changes, because the advice about a differing cell would then replace a grade of another assignment.
func (r *Result) needsConfirmation() bool {
	hasDifference := r.HasDifference(func(d planreport.Difference) bool { return !d.IsUnmatched })
	replacesSome := slices.ContainsFunc(r.Plan.Items, func(it gradeplan.Item) bool { return it.IsReplaced })
	return !r.Plan.ReplacesAll && (unconfirmed(r.Plan.Items) != nil || hasDifference && !replacesSome)
}

// refuseColumn raises a doubt about the column, which takes the place of the advice about each cell.
func (r *Result) refuseColumn(doubt Doubt, keepsGrades bool) {
	r.Doubts = append(r.Doubts, doubt)
	r.ToConfirm = unconfirmed(r.Plan.Items)
	r.letAllConfirmZeros()
	for i, d := range r.Differences {
		if d.IsUnmatched {
			continue
		}
		if d.CanWrite {
			r.ToConfirm = append(r.ToConfirm, d.Key)
		} else if d.CanReplace && r.All.Scores[d.Key] && !keepsGrades {
			r.ToOverwrite = append(r.ToOverwrite, d.Key)
		}
		r.Differences[i] = planreport.Difference{
			Student: d.Student, ID: d.ID, Key: d.Key, Grade: d.Grade, Score: d.Score,
			Why: "this may be the column of another assignment",
		}
	}
}

// otherAssignments returns the headers of the columns for points, apart from this one.
func (c *column) otherAssignments() (titles []string) {
	for at, title := range c.list.Header.Texts() {
		if at != c.at && c.takesPoints(at) {
			titles = append(titles, title)
		}
	}
	return titles
}

// otherColumns returns the headers of other columns for which these results were written, if none were for this one.
// A column that has left the sheet does not count: its assignment was deleted, and may have been made anew.
func (c *column) otherColumns(plan gradeplan.Plan) (titles []string) {
	isUsed := map[string]bool{} // by the id of a column
	for _, it := range plan.Items {
		isUsed[c.id] = isUsed[c.id] || it.Known.Base.HasWritten()
		for id, cell := range it.Known.OtherColumns {
			isUsed[id] = isUsed[id] || cell.Base.HasWritten()
		}
	}
	for at, title := range c.list.Header.Texts() {
		if isUsed[c.idOf(at)] && !isUsed[c.id] {
			titles = append(titles, title)
		}
	}
	return titles
}
