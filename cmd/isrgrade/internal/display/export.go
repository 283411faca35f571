package display

import (
	"fmt"
	"io"
	"slices"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/grader/report"
)

// ExportChanges names the files that an export has left alone and, if it is an update, those that it has changed.
func ExportChanges(out io.Writer, changes export.Changes, isUpdate bool) {
	list := func(heading string, names []string) {
		if len(names) > 0 {
			fmt.Fprintln(out, heading+":")
		}
		for _, name := range names {
			fmt.Fprintln(out, "  "+report.Visible(name))
		}
	}
	if isUpdate {
		list("added", changes.Added)
		list("replaced", changes.Replaced)
		list("removed", changes.Removed)
	}
	why := "they may have been written or edited by somebody else"
	if !changes.HadRecord && !changes.WasNew {
		why = "the earlier export kept no list of its files"
	}
	list("left alone, although the starter for these settings differs", changes.Starters)
	list("left alone although out of date, because "+why+"; to get the new ones, delete these and update again", changes.Outdated)
	list("left alone, although they are not a part of this assignment; delete them unless you need them", changes.Strays)
	wasVisible := func(name string) bool { return export.CaseFolder(name) != "" && export.CaseFolder(name) != "hidden/" }
	if slices.ContainsFunc(slices.Concat(changes.Removed, changes.Strays), wasVisible) {
		fmt.Fprintln(out, "note: a case that was handed out stays known when it is made hidden, from students' copies and from Git's history.")
	}
}
