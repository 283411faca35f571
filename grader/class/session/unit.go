package session

import (
	"cmp"
	"slices"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// This file decides what a number in "isrgrade decide" is a number of.

// A Unit says how "isrgrade decide" reads a bare number in one output folder.
type Unit struct {
	Total result.Total
	// SheetMaxima holds the result of [OtherMaxima] if the settings state no total. Otherwise it is nil.
	SheetMaxima []result.Points
}

// UnitOf returns the unit of a run. The roster may be nil.
func UnitOf(m manifest.Manifest, store decision.Store, roster *folder.Roster) Unit {
	u := Unit{Total: m.Total}
	if !m.StatesTotal() {
		u.SheetMaxima = OtherMaxima(store.Sheets, roster, m.Total)
	}
	return u
}

// IsAmbiguous reports whether a bare number could be meant as points of the sheet.
func (u Unit) IsAmbiguous(number result.Points) bool {
	return 0 < number && u.SheetMaxima != nil && number <= slices.Max(u.SheetMaxima)
}

// Argument returns points of the total as "isrgrade decide" takes them.
func (u Unit) Argument(number result.Points) string {
	if u.IsAmbiguous(number) { // The total is 100.
		return number.String() + "%"
	}
	return number.String()
}

// FlagsOf returns the flags of "isrgrade decide" that make a decision with points or a deduction.
func (u Unit) FlagsOf(o decision.Adjustment) []string {
	number := o.In(u.Total).Number()
	flags := []string{"--deduct", u.Argument(number)}
	if o.Points != nil {
		flags[0] = "--points"
	}
	if o.Points != nil && number > u.Total.Max() {
		flags = append(flags, "--bonus")
	}
	if o.Late != nil {
		flags = append(flags, "--late", cmp.Or(o.Late.String(), "0"))
	}
	if o.Program != "" {
		flags = append(flags, "--program", o.Program)
	}
	if o.Note != "" {
		flags = append(flags, "--note", o.Note)
	}
	return flags
}

// ReadDownload returns a platform's sheet, or nil if the content is anything else.
func ReadDownload(file string, content []byte) *sheetroute.Sheet {
	if sheet, err := sheetroute.Read(file, content); err == nil && sheet.IsDownload() {
		return sheet
	}
	return nil
}

// OtherMaxima is [sheetroute.Sheet.OtherMaxima] for the last sheet. Until a sheet has shown its maximum, that is the
// roster, which may be nil.
func OtherMaxima(sheets decision.Sheets, roster *folder.Roster, total result.Total) []result.Points {
	switch maximum := sheets.Maximum(); {
	case maximum == total.Max():
		return nil
	case maximum > 0:
		return []result.Points{maximum}
	case roster == nil:
		return nil
	}
	if sheet := ReadDownload(roster.File, roster.Content); sheet != nil {
		return sheet.OtherMaxima(sheets.Last.SheetFlags, total.Max())
	}
	return nil
}
