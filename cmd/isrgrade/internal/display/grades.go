package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/report/attention"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// GradeChanges lists the cells of a grade sheet that change, and what needs attention.
func GradeChanges(out io.Writer, filled sheetroute.Result, book grades.Grades, command GradesCommand) {
	fmt.Fprintf(out, "column %s: %s, %s already\n", textfmt.Visible(filled.Column),
		textfmt.Plural(len(filled.Changes), "cell changes", "cells change"),
		textfmt.Plural(filled.Same, "has its points", "have their points"))
	var replaced, added []sheetroute.Change
	for _, change := range filled.Changes {
		if change.Replaces() {
			replaced = append(replaced, change)
		} else {
			added = append(added, change)
		}
	}
	if len(replaced) > 0 {
		fmt.Fprintf(out, "replaces %s:\n", textfmt.Plural(len(replaced), "grade that is there already", "grades that are there already"))
		writeCells(out, replaced)
	}
	if len(added) > 0 {
		fmt.Fprintf(out, "fills %s:\n", textfmt.Plural(len(added), "empty cell", "empty cells"))
		writeCells(out, added)
	}
	list := sheetList(out, filled, book, command)
	list.countOpen(filled.Plan.Items)
	if len(filled.Kept) > 0 {
		fmt.Fprintf(out, "keeps %s:\n", textfmt.Plural(len(filled.Kept), "grade that differs from the result", "grades that differ from the results"))
		for _, change := range filled.Kept {
			fmt.Fprintf(out, "  %s: %s, not %s\n", cellLabel(change), textfmt.Visible(change.Old), change.New)
		}
	}
	differences, withoutRow := splitByRow(filled.Differences)
	if filled.HoldsAnybody() { // such a cell may equal the score
		fmt.Fprintf(out, "leaves %s:\n", textfmt.Plural(len(differences), "cell", "cells"))
	} else if len(differences) > 0 {
		fmt.Fprintf(out, "%s from the results:\n", textfmt.Plural(len(differences), "cell differs", "cells differ"))
	}
	list.writeDifferences(differences)
	list.writeSettled()
	writeWithoutRow(out, withoutRow)
	list.writeChoice(differences)
	if filled.Doubts == nil {
		list.writeUnknownZeros()
	}
	list.warnOfPenalty()
	writeMoodleNotes(out, filled, book)
	writeOpenEntries(out, book)
}

func sheetList(out io.Writer, sheet sheetroute.Result, book grades.Grades, command GradesCommand) differenceList {
	return differenceList{
		out: out, report: sheet.Report, book: book, command: command, isSheet: true, isMoodle: sheet.IsMoodle,
	}
}

// writeOpenEntries lists the students for whom fill has no grade or no cell, and counts the other entries. It lists
// them all if there is no output folder in which decide could do so.
func writeOpenEntries(out io.Writer, book grades.Grades) {
	if others := len(book.InOtherShards()); others > 0 {
		fmt.Fprintf(out, "note: the other shards have %s; to include them, run merge and give its output folder\n",
			textfmt.Plural(others, "submission", "submissions"))
	}
	index := book.Index()
	open := attention.AfterFilling(index)
	if book.Folder() == "" {
		writeRemarks(out, index.Remarks())
		writeAttention(out, open, "")
		return
	}
	shown, others := open.SplitForFill()
	writeAttention(out, shown, book.Folder())
	if others > 0 {
		count := textfmt.Plural(others, "other entry needs", "other entries need")
		if shown == nil {
			count = textfmt.Plural(others, "entry needs", "entries need")
		}
		fmt.Fprintf(out, "%s your attention; for the list, run: %s\n", count,
			textfmt.Visible(suggest.Command("decide %s", book.Folder())))
	}
}

func writeWithoutRow(out io.Writer, all []planreport.Difference) {
	if len(all) == 1 {
		fmt.Fprintf(out, "1 student of the class is not in this sheet: %s, who has %s in the results.\n", textfmt.Visible(all[0].Student), all[0].Score)
	} else if len(all) > 1 {
		fmt.Fprintf(out, "%d students of the class are not in this sheet.\n", len(all))
	}
}

// Verification writes how a sheet compares with the results in book, and reports whether every row agrees.
func Verification(out io.Writer, verified sheetroute.Result, book grades.Grades, command GradesCommand) (agrees bool) {
	differences, withoutRow := splitByRow(verified.Differences)
	students := textfmt.Plural(verified.Count, "student", "students")
	switch {
	case verified.HoldsAnybody():
		// Such a cell may equal the score. The doubt is whether the right files were graded.
		fmt.Fprintf(out, "The sheet may have a wrong grade for %d of its %s:\n", len(differences), students)
	case len(differences) > 0:
		fmt.Fprintf(out, "The sheet differs from the final scores for %d of its %s:\n", len(differences), students)
	case len(verified.Reopened) > 0:
		fmt.Fprintf(out, "The sheet has nothing to correct, but does not show the grade of %d of its %s.\n", len(verified.Reopened), students)
	case len(verified.Accepted) > 0:
		fmt.Fprintf(out, "The sheet agrees with the final scores for its %s, or was accepted.\n", students)
	default:
		fmt.Fprintf(out, "The sheet agrees with the final scores for its %s.\n", students)
	}
	list := sheetList(out, verified, book, command)
	list.writeDifferences(differences)
	list.writeSettled()
	writeWithoutRow(out, withoutRow)
	for _, d := range withoutRow {
		if d.Mismatch != "" { // after fill, the list of entries says this
			fmt.Fprintf(out, "  %s\n", textfmt.Visible(d.Student+": "+d.Mismatch))
		}
	}
	list.writeChoice(differences)
	if slices.ContainsFunc(differences, func(d planreport.Difference) bool { return d.CanWrite }) {
		fmt.Fprintf(out, "To fill this sheet:\n  %s\n", textfmt.Visible(command(Write)))
		fmt.Fprintln(out, "Then upload the file that it writes, download the sheet again, and verify that.")
	}
	writeMoodleNotes(out, verified, book)
	if len(differences) == 0 {
		writeCaveats(out, verified)
	}
	return len(differences) == 0
}

// writeMoodleNotes says what Moodle does with an upload, where the worksheet does not show it.
func writeMoodleNotes(out io.Writer, filled sheetroute.Result, book grades.Grades) {
	if len(filled.Reopened) > 0 {
		fmt.Fprintln(out, "Moodle has reopened these submissions since their scores were written, and shows the grades only in its gradebook; check them there:")
		for _, d := range filled.Reopened {
			fmt.Fprintf(out, "  %s: %s\n", textfmt.Visible(d.Student), cmp.Or(d.Score, "0"))
		}
		fmt.Fprintln(out, "Their cells stay empty, because each uploaded grade can cost a student an attempt.")
	}
	for _, d := range filled.UsedAttempts {
		const text = "warning: %s has a reopened attempt. If Moodle grants attempts automatically, this grade " +
			"uses it up, and a late penalty in Moodle may take it for late work; " +
			"to avoid both, type the grade into the gradebook.\n"
		fmt.Fprintf(out, text, textfmt.Visible(d.Student))
	}
	for _, d := range filled.LateDeductions {
		fmt.Fprintf(out, "%s is late, and has your deduction of %s. A late penalty in Moodle would come on top of that, and the worksheet does not show it.\n", textfmt.Visible(d.Student), d.LateDeduction)
		fmt.Fprintf(out, "  to remove your deduction: %s\n", howToRemoveDeduction(book, d.ID))
	}
	writeTick(out, filled)
}

// writeTick names the box without which Moodle may skip rows of an upload, if there is something to upload.
func writeTick(out io.Writer, filled sheetroute.Result) {
	canFill := filled.HasDifference(func(d planreport.Difference) bool { return d.CanWrite })
	if !filled.IsMoodle || len(filled.Changes) == 0 && !canFill && !filled.HasCorrections {
		return
	}
	fmt.Fprintln(out, "Moodle skips a student who was opened in its grader, or got a feedback file, after your "+
		"download.")
	if filled.HasCorrections {
		fmt.Fprintln(out, "It may also skip a row that already has a grade or feedback.")
	}
	fmt.Fprintln(out, "Tick this box when you upload; Moodle then also replaces grades that were typed since your "+
		"download:")
	fmt.Fprintln(out, "  Allow updating records that have been modified more recently in Moodle than in the "+
		"spreadsheet")
}

// writeCaveats is called if a grade sheet agrees with the final scores. It reminds the instructor of what the sheet cannot
// show: whether students can see their grades and, on Canvas, whether work was handed in after the download.
func writeCaveats(out io.Writer, verified sheetroute.Result) {
	if !verified.IsMoodle {
		fmt.Fprintln(out, "This sheet does not show work that was handed in after your download; to be sure, download the submissions again.")
	}
	fmt.Fprintln(out, "isrgrade does not know whether students can see their grades; you may still have to post or release them.")
}

func writeCells(w io.Writer, changes []sheetroute.Change) {
	for _, change := range changes {
		old := textfmt.Visible(orEmpty(change.Old))
		fmt.Fprintf(w, "  %s: %s -> %s%s\n", cellLabel(change), old, change.New, openMark(change.HasOpenEntry))
	}
}

func cellLabel(change sheetroute.Change) string {
	label := fmt.Sprintf("line %d, %s", change.Line, change.Student)
	if change.Name != "" {
		label += " (" + change.Name + ")"
	}
	return textfmt.Visible(label)
}

func orEmpty(text string) string {
	if strings.TrimSpace(text) == "" {
		return "(empty)"
	}
	return text
}
