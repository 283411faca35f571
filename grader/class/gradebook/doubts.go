package gradebook

import (
	"fmt"
	"slices"

	"isrgrade/internal/lists"
	"isrgrade/internal/textfmt"
)

// A SheetDoubt is a reason to think that an upload of the filled sheet would lose grades. isrgrade cannot be sure of
// it, so the user can overrule it by naming, in Options.Replace, each student whose cell would change.
type SheetDoubt struct {
	What, Want string // the problem and its remedy
	Unless     string // the situation in which the doubt is unfounded
}

// doubt raises a doubt about the given rows, unless the user has named all that are written.
func (f *filler) doubt(rows []*row, doubt SheetDoubt) {
	if ids := unconfirmed(rows); ids != nil {
		f.filling.Doubts = append(f.filling.Doubts, doubt)
		f.filling.ToConfirm = lists.AppendNew(f.filling.ToConfirm, ids...)
	}
}

func unconfirmed(rows []*row) (ids []string) {
	for _, r := range rows {
		if r.written != "" && !r.isReplaced {
			ids = append(ids, r.Keys[0])
		}
	}
	return ids
}

// doubtAge doubts an export that may be old, since it would lack the grades that were typed after it was made.
func (f *filler) doubtAge(rows []*row) {
	if f.filling.MayBeOld {
		f.doubt(rows, SheetDoubt{
			What:   "this export was read before, and a different one since, so it may lack newer grades",
			Want:   "export the sheet again, and fill the new file",
			Unless: "a new export is the same file",
		})
	}
}

// doubtColumn doubts a column if the results belong to another one. Unlike the other doubts, it also holds if no cell
// changes, because the advice about a differing cell would then replace a grade of another assignment.
func (f *filler) doubtColumn(rows []*row) {
	others := f.otherColumns(rows)
	hasDifference := slices.ContainsFunc(f.filling.Differences, func(d Difference) bool { return !d.NoRow })
	if others == nil || unconfirmed(rows) == nil && (!hasDifference || len(f.replaced) > 0) {
		return
	}
	f.filling.ToConfirm = unconfirmed(rows)
	f.filling.Doubts = append(f.filling.Doubts, SheetDoubt{
		What:   "these results were filled into the column " + textfmt.QuoteAll(others),
		Want:   fmt.Sprintf("if %q is another assignment, give its own output folder as --results", f.filling.Column),
		Unless: "the scores belong in this column, as when the assignment was made anew",
	})
	for i, d := range f.filling.Differences {
		if !d.NoRow {
			f.filling.Differences[i] = Difference{
				Student: d.Student, ID: d.ID, SheetID: d.SheetID, Cell: d.Cell, Score: d.Score,
				Why: "this may be the column of another assignment",
			}
		}
	}
}

// otherColumns returns the headers of other columns for which these results were written, if none were for this one.
// A column that has left the sheet does not count: its assignment was deleted, and may have been made anew.
func (f *filler) otherColumns(rows []*row) (titles []string) {
	isUsed := map[string]bool{} // by the id of a column
	for _, r := range rows {
		isUsed[f.columnID] = isUsed[f.columnID] || r.person.Base.HasWritten()
		for id, cell := range r.person.OtherColumns {
			isUsed[id] = isUsed[id] || cell.Base.HasWritten()
		}
	}
	for at, title := range f.sheet.list.Header.Texts() {
		if isUsed[f.idOfColumn(at)] && !isUsed[f.columnID] {
			titles = append(titles, title)
		}
	}
	return titles
}
