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

// GradeChanges lists the cells of a grade sheet that change, and what needs attention.
func GradeChanges(out io.Writer, filling gradebook.Filling, book class.Gradebook) {
	fmt.Fprintf(out, "column %s: %s, %s already\n", report.Visible(filling.Column),
		report.Plural(len(filling.Changes), "cell changes", "cells change"), report.Plural(filling.Same, "has its points", "have their points"))
	var replaced, filled []gradebook.Change
	for _, one := range filling.Changes {
		if one.Replaces() {
			replaced = append(replaced, one)
		} else {
			filled = append(filled, one)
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
		for _, one := range filling.Kept {
			fmt.Fprintf(out, "  %s: %s, not %s\n", cellLabel(one), report.Visible(one.Old), one.New)
		}
	}
	writeAttention(out, attentionOf(filling, book))
}

// attentionOf returns what the instructor should check before releasing grades. It combines the problems
// found while grading the class with those found while filling the grade sheet.
func attentionOf(filling gradebook.Filling, book class.Gradebook) report.Attention {
	index := report.Index{Roster: &grader.RosterGaps{}, OtherCases: book.OtherCases, Notices: book.Notices}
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
	for _, one := range book.Results {
		one.Name = cmp.Or(filling.Names[one.ID], one.Name) // Canvas's file names omit the spaces in a name
		one.Late = cmp.Or(one.Late, filling.Late[one.ID])
		index.Summaries = append(index.Summaries, report.Summarize(one))
	}
	sheet := report.SheetGaps{Unknown: filling.Unknown, Missing: filling.Missing, Matches: filling.Notes}
	for _, one := range filling.Unsure {
		sheet.Unfilled = append(sheet.Unfilled, one.Student+": "+one.Why)
	}
	for _, one := range book.Ungraded {
		sheet.Ungraded = append(sheet.Ungraded, grader.Person{ID: one.ID, Name: one.Name})
	}
	return report.NeedsAttention(index, sheet)
}

func writeCells(w io.Writer, changes []gradebook.Change) {
	for _, one := range changes {
		fmt.Fprintf(w, "  %s: %s -> %s\n", cellLabel(one), report.Visible(orEmpty(one.Old)), one.New)
	}
}

func cellLabel(one gradebook.Change) string {
	label := fmt.Sprintf("line %d, %s", one.Line, one.Student)
	if one.Name != "" {
		label += " (" + one.Name + ")"
	}
	return report.Visible(label)
}

func orEmpty(text string) string {
	if strings.TrimSpace(text) == "" {
		return "(empty)"
	}
	return text
}
