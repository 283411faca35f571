package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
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
	if len(filling.Differences) > 0 {
		fmt.Fprintf(out, "%s from the gradebook:\n", report.Plural(len(filling.Differences), "cell differs", "cells differ"))
	}
	for _, d := range filling.Differences {
		line := fmt.Sprintf("%s: the sheet has %s, and the gradebook %s; %s", d.Student, cmp.Or(d.Cell, "nothing"), cmp.Or(d.Score, "no score"), d.Why)
		fmt.Fprintf(out, "  %s\n", report.Visible(line))
	}
	writeAttention(out, gradeAttention(filling, book), cmp.Or(book.Folder(), "OUTPUT_FOLDER"))
}

// SheetGaps returns the entries of a filled sheet, and what it says about each submission that has a row. Only Moodle's
// says anything.
func SheetGaps(filling gradebook.Filling) report.SheetGaps {
	sheet := report.SheetGaps{Entries: filling.Entries, Statuses: map[string]report.Status{}}
	if !filling.HasStatus && len(filling.Late) == 0 {
		return sheet
	}
	for id := range filling.Names {
		isDraft := slices.ContainsFunc(filling.Drafts, func(p grader.Person) bool { return p.ID == id })
		sheet.Statuses[id] = report.Status{Late: filling.Late[id], Draft: isDraft}
	}
	return sheet
}

// gradeAttention returns what the instructor should check before releasing grades. It combines the problems
// found while grading the class with those found while filling the grade sheet.
func gradeAttention(filling gradebook.Filling, book class.Gradebook) report.Attention {
	index := book.Index()
	for i, s := range index.Summaries {
		index.Summaries[i].Name = cmp.Or(filling.Names[s.ID], s.Name) // Canvas's file names omit the spaces in a name
	}
	sheet := SheetGaps(filling)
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
