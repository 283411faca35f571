package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/grader/class"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/gradebook"
	"isrgrade/grader/class/planreport"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A SheetCommand returns a command line to suggest to the user: "isrgrade grades NAME" for the results and the sheet of the
// running command, followed by the given flags. The name is "fill" or "verify"; "fill" also gets the flag that writes a file.
type SheetCommand func(name string, flags ...string) string

// GradeChanges lists the cells of a grade sheet that change, and what needs attention.
func GradeChanges(out io.Writer, filled gradebook.Result, book class.Grades, command SheetCommand) {
	fmt.Fprintf(out, "column %s: %s, %s already\n", textfmt.Visible(filled.Column),
		textfmt.Plural(len(filled.Changes), "cell changes", "cells change"),
		textfmt.Plural(filled.Same, "has its points", "have their points"))
	var replaced, added []gradebook.Change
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
	writeDifferences(out, differences, book, command)
	writeExcused(out, filled.Excused)
	writeAccepted(out, filled.Accepted, book)
	writeWithoutRow(out, withoutRow)
	writeChoice(out, differences, filled, command)
	writeMoodleNotes(out, filled, book)
	if others := len(book.InOtherShards()); others > 0 {
		fmt.Fprintf(out, "note: the other shards have %s; to include them, run merge and give its output folder\n",
			textfmt.Plural(others, "submission", "submissions"))
	}
	writeOpenEntries(out, book)
}

// writeOpenEntries lists the students for whom fill has no grade or no cell, and counts the other entries. It lists
// them all if there is no output folder in which decide could do so.
func writeOpenEntries(out io.Writer, book class.Grades) {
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
		fmt.Fprintf(out, "%s your attention; for the list, run: %s\n",
			textfmt.Plural(others, "other entry needs", "other entries need"),
			textfmt.Visible(suggest.Command("decide %s", book.Folder())))
	}
}

// splitByRow splits all into the differences of students who have a row in the grade sheet, and those of students who have
// none.
func splitByRow(all []planreport.Difference) (differences, withoutRow []planreport.Difference) {
	for _, d := range all {
		if d.IsUnmatched {
			withoutRow = append(withoutRow, d)
		} else {
			differences = append(differences, d)
		}
	}
	return differences, withoutRow
}

func writeWithoutRow(out io.Writer, all []planreport.Difference) {
	if len(all) == 1 {
		fmt.Fprintf(out, "1 student of the class is not in this sheet: %s, who has %s in the results.\n", textfmt.Visible(all[0].Student), all[0].Score)
	} else if len(all) > 1 {
		fmt.Fprintf(out, "%d students of the class are not in this sheet.\n", len(all))
	}
}

func valuesOf(d planreport.Difference) string {
	return fmt.Sprintf("%s: the sheet has %s, and the results %s", d.Student, cmp.Or(d.Grade, "nothing"), cmp.Or(d.Score, "no score"))
}

// writeDifferences lists the rows of a grade sheet whose cell is not the final score. Two groups come last, each with the
// commands that resolve it: the rows in which both the platform's grade and the final score have changed, and the rows whose
// grade the instructor accepted before the final score changed.
func writeDifferences(out io.Writer, all []planreport.Difference, book class.Grades, command SheetCommand) {
	var conflicts, acceptedBefore []planreport.Difference
	for _, d := range all {
		switch {
		case d.WasAccepted:
			acceptedBefore = append(acceptedBefore, d)
		case d.IsConflict:
			conflicts = append(conflicts, d)
		default:
			writeDifference(out, d, book, command)
		}
	}
	if conflicts != nil {
		fmt.Fprintln(out, "Changed on both sides, so the platform's grade does not come from the final score:")
		ids, _ := writeGroup(out, conflicts, book, command)
		fmt.Fprintf(out, "Write the final scores, and upload that file:\n  %s\n", textfmt.Visible(command("fill", "--replace", ids)))
		if slices.ContainsFunc(conflicts, func(d planreport.Difference) bool { return d.AgreeingScore == nil }) {
			fmt.Fprintln(out, "To keep such a grade instead, accept that student by id when you verify.")
		}
	}
	if acceptedBefore != nil {
		fmt.Fprintln(out, "Accepted before, but the final score has changed since:")
		ids, replaceable := writeGroup(out, acceptedBefore, book, command)
		fmt.Fprintf(out, "To keep these grades, accept them again:\n  %s\n", textfmt.Visible(command("verify", "--accept", ids)))
		if replaceable != "" {
			fmt.Fprintf(out, "If the new scores count, write them, and upload that file:\n  %s\n", textfmt.Visible(command("fill", "--replace", replaceable)))
		}
	}
}

// writeGroup lists a group of rows that differ from the final scores. It returns two comma-separated lists of students' ids,
// for use with --accept and --replace: those of all the rows, and those of the rows whose cell --replace would overwrite.
func writeGroup(
	out io.Writer, group []planreport.Difference, book class.Grades, command SheetCommand,
) (all, replaceable string) {
	var ids, toReplace []string
	for _, d := range group {
		writeDifference(out, d, book, command)
		ids = append(ids, d.Key)
		if d.CanReplace {
			toReplace = append(toReplace, d.Key)
		}
	}
	return strings.Join(ids, ","), strings.Join(toReplace, ",")
}

func writeDifference(out io.Writer, d planreport.Difference, book class.Grades, command SheetCommand) {
	line := valuesOf(d) + "; " + d.Why
	if d.Before != "" {
		line += " from " + d.Before
	}
	fmt.Fprintf(out, "  %s\n", textfmt.Visible(line))
	for _, choice := range book.HowToEnd(d.Hold) {
		fmt.Fprintln(out, "   ", textfmt.Visible(strings.TrimSpace(choice.Text+" "+choice.Command)))
	}
	if d.Hold.HasNothingToAccept() {
		accept := textfmt.Visible(command("verify", "--accept", d.Key))
		fmt.Fprintf(out, "    if the new download lacks it too, to leave the cell as it is: %s\n", accept)
	}
	if d.AgreeingScore != nil {
		fmt.Fprintf(out, "    if that grade is right, make it the final score: %s\n", howToSetPoints(book, d.ID, *d.AgreeingScore))
	}
	adviseLookingUp(out, d)
	warnOfTwoDeductions(out, d, book)
}

// adviseLookingUp warns of a row in Moodle's worksheet that does not show a grade that was typed in the gradebook.
func adviseLookingUp(out io.Writer, d planreport.Difference) {
	if d.IsLocked {
		fmt.Fprintln(out, "    the worksheet does not show a grade that was typed in Moodle's gradebook; look the "+
			"grade up there")
	}
}

func warnOfTwoDeductions(out io.Writer, d planreport.Difference, book class.Grades) {
	if d.LateDeduction <= 0 {
		return
	}
	fmt.Fprintf(out, "    warning: the work is late, and the results already have your deduction of %s; with a late policy, the student loses points twice\n", d.LateDeduction)
	fmt.Fprintf(out, "    to remove your deduction: %s\n", howToRemoveDeduction(book, d.ID))
}

func howToRemoveDeduction(book class.Grades, id string) string {
	return attention.DecideCommand(book.Folder(), "--deduct 0", id)
}

func writeExcused(out io.Writer, all []planreport.Difference) {
	for _, d := range all {
		const text = "Not compared: %s has %s in the sheet, and %s in the results."
		fmt.Fprintln(out, textfmt.Visible(fmt.Sprintf(text, d.Student, d.Grade, cmp.Or(d.Score, "no score"))))
	}
}

func writeAccepted(out io.Writer, all []planreport.Difference, book class.Grades) {
	for _, d := range all {
		fmt.Fprintf(out, "Accepted: %s.\n", textfmt.Visible(strings.TrimSuffix(valuesOf(d)+"; "+d.Why, "; ")))
		if d.IsNewlyAccepted {
			warnOfTwoDeductions(out, d, book)
		}
		if d.AgreeingScore != nil {
			fmt.Fprintf(out, "    to show that grade on the student's page too: %s\n", howToSetPoints(book, d.ID, *d.AgreeingScore))
		}
		adviseLookingUp(out, d)
	}
}

func howToSetPoints(book class.Grades, id string, points result.Points) string {
	flags := "--points " + book.PointsArgument(points)
	if points > book.Results[0].MaxScore {
		flags += " --bonus"
	}
	return attention.DecideCommand(book.Folder(), flags, id)
}

// writeChoice handles the rows for which only the instructor can know whether the platform's grade or the final score is
// right. It writes two commands to choose from: one accepts the platform's grades, and the other replaces them with the
// final scores.
func writeChoice(out io.Writer, differences []planreport.Difference, filled gradebook.Result, command SheetCommand) {
	var toAccept, toReplace []string
	hasGrade := false
	for _, d := range differences {
		if d.WasAccepted { // writeDifferences has already printed the commands for this row
			continue
		}
		// Moodle's worksheet shows no penalty, so somebody has typed such a grade, and it has a command of its own.
		isTyped := filled.IsMoodle && d.AgreeingScore != nil
		if d.PlatformMayBeRight && !isTyped {
			toAccept, hasGrade = append(toAccept, d.Key), hasGrade || d.IsChanged || d.Score == "" && d.Grade != ""
		}
		if d.CanReplace && !d.IsConflict {
			toReplace = append(toReplace, d.Key)
		}
	}
	if hasGrade {
		fmt.Fprintln(out, "A grade changes on the platform if somebody types it, a late policy deducts points, or a group's grade is copied.")
	}
	if toAccept != nil {
		fmt.Fprintf(out, "If the platform is right, accept its grades; the results do not change:\n  %s\n", textfmt.Visible(command("verify", "--accept", strings.Join(toAccept, ","))))
	}
	if toReplace != nil {
		fmt.Fprintf(out, "If the results are right, write the final scores, and upload that file:\n  %s\n",
			textfmt.Visible(command("fill", "--replace", filled.ReplaceList(toReplace))))
	}
}

// Verification writes how a sheet compares with the results in book, and reports whether every row agrees.
func Verification(out io.Writer, verified gradebook.Result, book class.Grades, command SheetCommand) (agrees bool) {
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
	writeDifferences(out, differences, book, command)
	writeExcused(out, verified.Excused)
	writeAccepted(out, verified.Accepted, book)
	writeWithoutRow(out, withoutRow)
	for _, d := range withoutRow {
		if d.Mismatch != "" { // after fill, the list of entries says this
			fmt.Fprintf(out, "  %s\n", textfmt.Visible(d.Student+": "+d.Mismatch))
		}
	}
	writeChoice(out, differences, verified, command)
	if slices.ContainsFunc(differences, func(d planreport.Difference) bool { return d.CanWrite }) {
		fmt.Fprintf(out, "To fill this sheet:\n  %s\n", textfmt.Visible(command("fill")))
		fmt.Fprintln(out, "Then upload the file that it writes, download the sheet again, and verify that.")
	}
	writeMoodleNotes(out, verified, book)
	if len(differences) == 0 {
		writeCaveats(out, verified)
	}
	return len(differences) == 0
}

// writeMoodleNotes says what Moodle does with an upload, where the worksheet does not show it.
func writeMoodleNotes(out io.Writer, filled gradebook.Result, book class.Grades) {
	if len(filled.Reopened) > 0 {
		fmt.Fprintln(out, "Moodle has reopened these submissions since their scores were written, and shows the grades only in its gradebook; check them there:")
		for _, d := range filled.Reopened {
			fmt.Fprintf(out, "  %s: %s\n", textfmt.Visible(d.Student), cmp.Or(d.Score, "0"))
		}
		fmt.Fprintln(out, "Their cells stay empty, because each uploaded grade can cost a student an attempt.")
	}
	for _, d := range filled.UsedAttempts {
		fmt.Fprintf(out, "%s has a reopened attempt. If Moodle grants attempts automatically, this grade uses it up; to avoid that, grade the earlier attempt in Moodle.\n", textfmt.Visible(d.Student))
	}
	for _, d := range filled.LateDeductions {
		fmt.Fprintf(out, "%s is late, and has your deduction of %s. A late penalty in Moodle would come on top of that, and the worksheet does not show it.\n", textfmt.Visible(d.Student), d.LateDeduction)
		fmt.Fprintf(out, "  to remove your deduction: %s\n", howToRemoveDeduction(book, d.ID))
	}
	writeTick(out, filled)
}

// writeTick names the box without which Moodle may skip rows of an upload, if there is something to upload.
func writeTick(out io.Writer, filled gradebook.Result) {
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
func writeCaveats(out io.Writer, verified gradebook.Result) {
	if !verified.IsMoodle {
		fmt.Fprintln(out, "This sheet does not show work that was handed in after your download; to be sure, download the submissions again.")
	}
	fmt.Fprintln(out, "isrgrade does not know whether students can see their grades; you may still have to post or release them.")
}

func writeCells(w io.Writer, changes []gradebook.Change) {
	for _, change := range changes {
		fmt.Fprintf(w, "  %s: %s -> %s\n", cellLabel(change), textfmt.Visible(orEmpty(change.Old)), change.New)
	}
}

func cellLabel(change gradebook.Change) string {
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
