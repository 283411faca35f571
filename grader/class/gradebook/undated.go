package gradebook

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"isrgrade/grader/class/uploaded"
)

// Unlike Moodle's worksheet, Canvas's export has no dates. One that was read before, with a different one since, is
// either old, or the grades have returned to what they were. This file keeps it from undoing a grade that was typed.

// checkOrder sets Filling.MayBeOld. The export of another section says nothing about the age of this one, so only a
// later sheet with one of the same students counts.
func (f *filler) checkOrder() {
	if f.filling.IsMoodle || f.filling.IsRoster {
		return
	}
	f.filling.Digest = fmt.Sprintf("%.8x", sha256.Sum256(f.sheet.text))
	if at := slices.Index(f.ReadBefore, f.filling.Digest); at >= 0 && at < len(f.ReadBefore)-1 {
		f.filling.MayBeOld = f.rowsWhere(f.isInLaterExport) != nil
	}
	if f.filling.MayBeOld {
		return
	}
	for at := range f.people {
		f.people[at].Export = f.filling.Digest
	}
}

// isInLaterExport reports whether a student was in a sheet that was first read after this one. For the output folders
// that do not store that, a grade which this sheet lacks is the sign.
func (f *filler) isInLaterExport(at int) bool {
	known := f.known(f.people[at])
	if known.Export != "" {
		return known.Export != f.filling.Digest
	}
	return known.Typed != nil || !known.Base.Has(f.grade(f.sheet.list.Students[at].Row.Text(f.column)))
}

// laterGrade returns a grade that was typed or accepted after this sheet was first read, and that it lacks, or "".
func (f *filler) laterGrade(r *row) string {
	typed := r.person.Typed
	if !f.filling.MayBeOld || typed == nil || r.isReplaced || (uploaded.Base{*typed}).Has(f.grade(r.cell)) {
		return ""
	}
	if typed.Points == nil {
		return typed.Text
	}
	return f.formatPoints(*typed.Points)
}

// skipIfOld warns of a row that lacks a later grade. It reports whether the row must be left out, which keeps both the
// cell and what is remembered of it. A sheet that is verified is taken to be current.
func (f *filler) skipIfOld(r *row) bool {
	later := f.laterGrade(r)
	if later == "" {
		return false
	}
	warning := fmt.Sprintf("this export may be old: it was read before, and a later one had %s for %s", later, r.label())
	if f.verifies {
		f.filling.Warnings = append(f.filling.Warnings, warning+". If it is old, export again and verify that")
		return false
	}
	advice := ", who is left out. Export again; if the new file is the same, fill it with --replace " + r.Keys[0]
	f.filling.Warnings = append(f.filling.Warnings, warning+advice)
	person := f.people[r.at]
	for _, person.ID = range f.idsOf(r.at) {
		f.filling.Rows = append(f.filling.Rows, person)
	}
	return true
}

// typedGrade returns the next value of [uploaded.Cell.Typed].
func (f *filler) typedGrade(r *row) *uploaded.Grade {
	cell := f.grade(r.cell)
	switch {
	case f.filling.IsMoodle || r.isReplaced:
		return nil
	case r.isAccepted || rules[r.state].isProtected || cell.IsExcused():
		return &cell
	case f.filling.MayBeOld:
		return r.person.Typed
	}
	return nil
}
