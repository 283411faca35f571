package display

import (
	"cmp"
	"fmt"
	"io"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/report/pages"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// NewDownload is the placeholder for a sheet that the user has yet to download.
const NewDownload = "NEW_DOWNLOAD"

// NextStep suggests the "grades fill" command that puts the results into the platform's grade sheet. It writes nothing
// if only a part of the class was graded, or if the layout of the download is neither that of Canvas nor that of
// Moodle. The argument roster names the worksheet to fill in, or is "" if a new download is needed.
// After a run on Moodle's web service, it suggests "grades send" instead.
func NextStep(w io.Writer, plan batch.Plan, layout, roster string, summary pages.Summary) {
	if plan.Shard.Count > 1 || len(plan.Only) > 0 || layout != "Canvas" && layout != "Moodle" {
		return
	}
	if plan.Mirror != nil {
		command := suggest.Example("grades send --results %s", plan.Out)
		fmt.Fprintf(w, "Next, send the grades to Moodle:\n  %s\n", textfmt.Visible(command))
		return
	}
	if summary.Attention.NeedsDownload() {
		fmt.Fprintln(w, NextDownload)
		return
	}
	next := grades.PlanFill(plan.Out, roster, summary.MaxScore)
	if layout == "Moodle" && !plan.Roster.IsWorksheet() {
		fmt.Fprintln(w, "Only Moodle's grading worksheet shows who is late; batch reads it if you give it as --roster.")
	}
	sheet := cmp.Or(roster, next.Sheet, NewDownload)
	step := "fill in the grading worksheet"
	if layout == "Canvas" {
		step = "export the gradebook as " + sheet + ", and fill it in"
	} else if roster == "" {
		step = "download the grading worksheet as " + sheet + " and then the submissions, run batch with both, " +
			"and fill it in"
	}
	var flags []string
	if sheet != next.Sheet && !osfile.SameFile(sheet, next.Sheet) {
		flags = append(flags, "--sheet", sheet)
	}
	if next.NeedsColumn {
		step += "; NAME is the assignment's name"
		flags = append(flags, "--column", "NAME")
	} else if !next.IsKnown && layout == "Canvas" {
		step += "; if it has several assignments, add --column NAME"
	}
	if next.NeedsScale {
		flags = append(flags, "--scale")
	}
	command := suggest.Example("grades fill --results %s %s --write-changes", plan.Out, flags)
	fmt.Fprintf(w, "Next, %s:\n  %s\n", textfmt.Visible(step), textfmt.Visible(command))
}
