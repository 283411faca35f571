package display

import (
	"fmt"
	"io"
	"slices"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/textfmt"
)

// ExportChanges names the files that an export has left alone and, if it is an update, those that it has removed
// or renamed.
func ExportChanges(out io.Writer, changes export.Changes, isUpdate bool) {
	list := func(heading string, names []string) {
		if len(names) > 0 {
			fmt.Fprintln(out, heading+":")
		}
		for _, name := range names {
			fmt.Fprintln(out, "  "+textfmt.Visible(name))
		}
	}
	plan := changes.Plan
	if isUpdate {
		if removed := plan[export.Remove]; len(removed) > 0 {
			fmt.Fprintln(out, "removed:", textfmt.Visible(textfmt.FirstFew(removed, 3)))
		}
		list("renamed to end in "+export.StarterSuffix+", so that they replace no student's program", plan[export.RenameStarter])
		list("added by somebody else and kept; unpacking replaces a student's files of these names", changes.Foreign)
	}
	why := "they may have been written or edited by somebody else"
	if !changes.HadRecord && !changes.WasNew {
		why = "the earlier export kept no list of its files"
	}
	list("left alone, although they may be starters of another exercise, dialect, language or release; "+
		"move them elsewhere, and update again with --language", plan[export.LeaveStarter])
	list(`missing; update with --language to get the starter back, or with --language "" to do without`, plan[export.LeaveMissing])
	list("left alone although out of date, because "+why+"; to get the new ones, delete these and update again", plan[export.LeaveDifferent])
	list("left alone, although they are not a part of this assignment; move them elsewhere", plan[export.LeaveStray])
	wasVisible := func(name string) bool { return export.CaseFolder(name) != "" && export.CaseFolder(name) != "hidden/" }
	if slices.ContainsFunc(slices.Concat(plan[export.Remove], plan[export.LeaveStray]), wasVisible) {
		fmt.Fprintln(out, "note: a case that was handed out stays known when it is made hidden, from students' copies and from Git's history.")
	}
}
