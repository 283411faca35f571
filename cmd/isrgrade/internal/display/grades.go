package display

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/class"
	"isrgrade/grader/gradebook"
	"isrgrade/grader/report"
)

// GradeChanges lists the cells of a grade sheet that change, and what needs attention. The filling says
// how the results in book were put into the sheet.
func GradeChanges(out io.Writer, filling gradebook.Filling, book class.Gradebook) {
	fmt.Fprintf(out, "column %s: %s, %s already\n", report.Visible(filling.Column),
		report.Plural(len(filling.Changes), "cell changes", "cells change"), report.Plural(filling.Same, "has its points", "have their points"))
	var replaced, filled []gradebook.Change
	for _, change := range filling.Changes {
		if change.Replaces() {
			replaced = append(replaced, change)
		} else {
			filled = append(filled, change)
		}
	}
	if len(replaced) > 0 {
		fmt.Fprintf(out, "replaces %s:\n", report.Plural(len(replaced), "grade that is there already", "grades that are there already"))
		writeCells(out, replaced)
	}
	if len(filled) > 0 {
		fmt.Fprintf(out, "fills %s:\n", report.Plural(len(filled), "empty cell", "empty cells"))
		writeCells(out, filled)
	}
	if len(filling.Kept) > 0 {
		fmt.Fprintf(out, "keeps %s:\n", report.Plural(len(filling.Kept), "grade that differs from the result", "grades that differ from the results"))
		for _, change := range filling.Kept {
			fmt.Fprintf(out, "  %s: %s, not %s\n", cellLabel(change), report.Visible(change.Old), change.New)
		}
	}
	writeAttention(out, gradeAttention(filling, book))
}

// gradeAttention returns what the instructor should check before releasing grades. It combines the problems
// found while grading the class with those found while filling the grade sheet.
func gradeAttention(filling gradebook.Filling, book class.Gradebook) report.Attention {
	index := report.Index{Roster: &grader.RosterGaps{}, OtherCases: book.OtherCases, Notices: book.Notices} // the class as reports see it
	if book.Roster != nil {
		*index.Roster = *book.Roster
	}
	// If the grade sheet says which submissions are only drafts, believe the sheet, because it is newer
	// than the roster.
	if filling.HasStatus {
		index.Roster.Drafts = filling.Drafts
	}
	// Students without a submission are reported from the grade sheet below. Here, report only the
	// students whose submission contains no program.
	index.Roster.Missing = book.HandedInNoProgram()
	for _, result := range book.Results {
		result.Name = cmp.Or(filling.Names[result.ID], result.Name) // Canvas's file names omit the spaces in a name
		result.Late = cmp.Or(result.Late, filling.Late[result.ID])
		index.Summaries = append(index.Summaries, report.Summarize(result))
	}
	sheet := report.SheetGaps{Unknown: filling.Unknown, Missing: filling.Missing, Matches: filling.Notes} // Unknown: no row; Missing: no submission
	for _, row := range filling.Unsure {                                                                  // rows that were left unfilled
		sheet.Unfilled = append(sheet.Unfilled, row.Student+": "+row.Why)
	}
	for _, student := range book.Ungraded {
		sheet.Ungraded = append(sheet.Ungraded, grader.Person{ID: student.ID, Name: student.Name})
	}
	return report.NeedsAttention(index, sheet)
}

func writeCells(w io.Writer, changes []gradebook.Change) {
	for _, change := range changes {
		fmt.Fprintf(w, "  %s: %s -> %s\n", cellLabel(change), report.Visible(orEmpty(change.Old)), change.New)
	}
}

func cellLabel(change gradebook.Change) string {
	label := fmt.Sprintf("line %d, %s", change.Line, change.Student)
	if change.Name != "" {
		label += " (" + change.Name + ")"
	}
	return report.Visible(label)
}

func orEmpty(text string) string {
	if strings.TrimSpace(text) == "" {
		return "(empty)"
	}
	return text
}
