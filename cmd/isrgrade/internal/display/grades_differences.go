package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// This file lists the grades that are not the final scores, with the commands that resolve them, for any platform.

// A Step is what a suggested command does with the grades.
type Step int

// The steps.
const (
	Write Step = iota
	Verify
)

// A GradesCommand returns a command line to suggest to the user. It takes a step with the given flags, for the results
// and the platform of the running command.
type GradesCommand func(step Step, flags ...string) string

// A differenceList writes the lists of a report.
type differenceList struct {
	out               io.Writer
	report            planreport.Report
	book              grades.Grades
	command           GradesCommand
	isSheet, isMoodle bool
}

// line writes a line whose arguments may have a student's text.
func (l differenceList) line(format string, args ...any) {
	fmt.Fprintln(l.out, textfmt.Visible(fmt.Sprintf(format, args...)))
}

// offer writes a sentence, and the command that it introduces.
func (l differenceList) offer(sentence string, step Step, flags ...string) {
	if step == Write && l.isSheet {
		sentence += ", and upload that file"
	}
	l.line("%s:", sentence)
	l.line("  %s", l.command(step, flags...))
}

// splitByRow splits all into the differences of the platform's students, and those of submissions without a student.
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

func (l differenceList) valuesOf(d planreport.Difference) string {
	place := "Moodle"
	if l.isSheet {
		place = "the sheet"
	}
	const text = "%s: %s has %s, and the results %s"
	return fmt.Sprintf(text, d.Student, place, cmp.Or(d.Grade, d.InPlace, "nothing"), cmp.Or(d.Score, "no score"))
}

// writeDifferences lists the students whose grade is not the final score. Two groups come last, each with the commands
// that resolve it: those whose grade and score have both changed, and those whose grade the instructor accepted before
// the score changed.
func (l differenceList) writeDifferences(all []planreport.Difference) {
	var conflicts, acceptedBefore []planreport.Difference
	for _, d := range all {
		switch {
		case d.WasAccepted:
			acceptedBefore = append(acceptedBefore, d)
		case d.IsConflict:
			conflicts = append(conflicts, d)
		default:
			l.writeDifference(d)
		}
	}
	if conflicts != nil {
		l.line("Changed on both sides, so the platform's grade does not come from the final score:")
		keys, _ := l.writeGroup(conflicts)
		l.offer("Write the final scores", Write, "--replace", keys)
		if slices.ContainsFunc(conflicts, func(d planreport.Difference) bool { return d.AgreeingScore == nil }) {
			l.line("To keep such a grade instead, accept that student by id when you verify.")
		}
	}
	if acceptedBefore != nil {
		l.line("Accepted before, but the final score has changed since:")
		keys, replaceable := l.writeGroup(acceptedBefore)
		l.offer("To keep these grades, accept them again", Verify, "--accept", keys)
		if replaceable != "" {
			l.offer("If the new scores count, write them", Write, "--replace", replaceable)
		}
	}
}

// writeGroup lists some differences. It returns the values of --accept and --replace for them: the keys of all, and of
// those whose grade --replace would overwrite.
func (l differenceList) writeGroup(group []planreport.Difference) (all, replaceable string) {
	var keys, toReplace []string
	for _, d := range group {
		l.writeDifference(d)
		keys = append(keys, d.Key)
		if d.CanReplace {
			toReplace = append(toReplace, d.Key)
		}
	}
	return strings.Join(keys, ","), strings.Join(toReplace, ",")
}

func (l differenceList) writeDifference(d planreport.Difference) {
	why := d.Why
	if d.Before != "" {
		why += " from " + d.Before
	}
	l.line("  %s; %s", l.valuesOf(d), why)
	for _, choice := range l.book.HowToEnd(d.Hold) {
		l.line("    %s", strings.TrimSpace(choice.Text+" "+choice.Command))
	}
	if d.Hold.HasNothingToAccept() {
		condition := "if batch cannot get it, to leave the grade as it is"
		if l.isSheet {
			condition = "if the new download lacks it too, to leave the cell as it is"
		}
		l.line("    %s: %s", condition, l.command(Verify, "--accept", d.Key))
	}
	if d.AgreeingScore != nil {
		l.line("    if that grade is right, make it the final score: %s", l.howToSetPoints(d.ID, *d.AgreeingScore))
	}
	l.adviseLookingUp(d)
	l.warnOfTwoDeductions(d)
}

// adviseLookingUp warns of a row in Moodle's worksheet that does not show a grade that was typed in the gradebook.
func (l differenceList) adviseLookingUp(d planreport.Difference) {
	if d.IsLocked && l.isSheet {
		l.line("    the worksheet does not show a grade that was typed in Moodle's gradebook; look the grade up there")
	}
}

func (l differenceList) warnOfTwoDeductions(d planreport.Difference) {
	if d.RuleDeduction > 0 {
		const text = "    warning: the late rule has already deducted %s; if the platform has a late policy too, %s"
		l.line(text, d.RuleDeduction, removeLateRule)
	}
	if d.LateDeduction <= 0 {
		return
	}
	l.line("    warning: the work is late, and the results already have your deduction of %s; "+
		"with a late policy, the student loses points twice", d.LateDeduction)
	l.line("    to remove your deduction: %s", howToRemoveDeduction(l.book, d.ID))
}

const removeLateRule = "switch that off, or remove the key late from grading.yaml and run batch"

// warnOfPenalty warns of the grades that have the deduction of the late rule, where Moodle may take its own unseen.
func (l differenceList) warnOfPenalty() {
	if late := l.report.MayLoseTwice; late != nil {
		l.line("warning: the late rule has deducted points from %s.", textfmt.FirstFew(late, maxNamedStudents))
		l.line("  A late penalty in Moodle would come on top of that, and isrgrade cannot see one. "+
			"If there is one, %s.", removeLateRule)
	}
}

func howToRemoveDeduction(book grades.Grades, id string) string {
	return attention.DecideCommand(book.Folder(), "--deduct 0", id)
}

// writeSettled lists the students who are excused, or whose grade was accepted.
func (l differenceList) writeSettled() {
	for _, d := range l.report.Excused {
		const text = "Not compared: %s has %s in the sheet, and %s in the results."
		l.line(text, d.Student, d.Grade, cmp.Or(d.Score, "no score"))
	}
	for _, d := range l.report.Accepted {
		l.line("Accepted: %s.", strings.TrimSuffix(l.valuesOf(d)+"; "+d.Why, "; "))
		if d.IsNewlyAccepted {
			l.warnOfTwoDeductions(d)
		}
		if d.AgreeingScore != nil {
			l.line("    to show that grade on the student's page too: %s", l.howToSetPoints(d.ID, *d.AgreeingScore))
		}
		l.adviseLookingUp(d)
	}
}

func (l differenceList) howToSetPoints(id string, points result.Points) string {
	flags := "--points " + l.book.PointsArgument(points)
	if points > l.book.Results[0].MaxScore {
		flags += " --bonus"
	}
	return attention.DecideCommand(l.book.Folder(), flags, id)
}

// writeChoice handles the students for whom only the instructor can know whether the platform's grade or the final
// score is right. It writes two commands to choose from: one accepts those grades, and the other replaces them.
func (l differenceList) writeChoice(differences []planreport.Difference) {
	var toAccept, toReplace []string
	hasGrade := false
	for _, d := range differences {
		if d.WasAccepted { // writeDifferences has already printed its commands.
			continue
		}
		// An assignment in Moodle shows no penalty, so somebody has typed such a grade, which has a command of its own.
		isManual := l.isMoodle && d.AgreeingScore != nil
		if d.PlatformMayBeRight && !isManual {
			toAccept = append(toAccept, d.Key)
			hasGrade = hasGrade || d.IsChanged || d.Score == "" && d.Grade != "" && !d.IsLeftOver
		}
		if d.CanReplace && !d.IsConflict {
			toReplace = append(toReplace, d.Key)
		}
	}
	if hasGrade {
		l.line("A grade changes on the platform if somebody types it, a late policy deducts points, " +
			"or a group's grade is copied.")
	}
	if toAccept != nil {
		const sentence = "If the platform is right, accept its grades; the results do not change"
		l.offer(sentence, Verify, "--accept", strings.Join(toAccept, ","))
	}
	if toReplace != nil {
		const sentence = "If the results are right, write the final scores"
		l.offer(sentence, Write, "--replace", l.report.ReplaceList(toReplace))
	}
}

// openMark returns the end of a line about a grade that is to be written.
func openMark(hasOpenEntry bool) string {
	if hasOpenEntry {
		return " (needs your attention)"
	}
	return ""
}

// countOpen counts the lines that have an [openMark].
func (l differenceList) countOpen(items []gradeplan.Item) {
	isMarked := func(it gradeplan.Item) bool { return it.Write != nil && planreport.HasOpenEntry(it) }
	count := len(lists.Filter(items, isMarked))
	if count > 0 && l.book.Folder() != "" {
		l.line("%s your attention; to see why, run: %s",
			textfmt.Plural(count, "of these grades needs", "of these grades need"),
			suggest.Command("decide %s", l.book.Folder()))
	}
}

// writeUnknownZeros names the fact that each withheld zero lacks, and the command that gives those zeros anyway.
func (l differenceList) writeUnknownZeros() {
	var keys []string
	for _, d := range l.report.UnknownZeros {
		l.line("No zero for %s: %s.", d.Student, d.Why)
		keys = append(keys, d.Key)
	}
	if keys != nil {
		l.offer("If you know that a zero is right, name that student", Write, "--replace", strings.Join(keys, ","))
	}
}
