package display

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/store/folder"
	"isrgrade/internal/textfmt"
)

// This file has what "grades send" and "grades verify" print about Moodle's web service.

func moodleList(out io.Writer, r moodleroute.Result, book grades.Grades, command GradesCommand) differenceList {
	return differenceList{out: out, report: r.Report, book: book, command: command, isMoodle: true}
}

// MoodleChanges lists what "grades send" is about to write, and what it leaves.
func MoodleChanges(out io.Writer, r moodleroute.Result, book grades.Grades, command GradesCommand) {
	l := moodleList(out, r, book, command)
	var changes, pagesAlone []string
	var written []gradeplan.Item
	for _, w := range r.Writes {
		written = append(written, w.Items...)
		for _, it := range w.Items {
			if it.Write != nil {
				changes = append(changes, describeWrite(w, it)+openMark(planreport.HasOpenEntry(it)))
			} else if w.Grade == nil {
				pagesAlone = append(pagesAlone, planreport.Label(it))
			}
		}
	}
	l.line("%q in Moodle: %s, %s already", r.Name, textfmt.Plural(len(changes), "grade changes", "grades change"),
		textfmt.Plural(r.Same, "student has the score", "students have their scores"))
	for _, change := range changes {
		l.line("  %s", change)
	}
	l.countOpen(written)
	if pagesAlone != nil {
		count := textfmt.Plural(len(pagesAlone), "student gets", "students get")
		l.line("%s only a new page: %s", count, textfmt.FirstFew(pagesAlone, maxNamedStudents))
	}
	for _, d := range r.LateDeductions {
		isWritten := func(it gradeplan.Item) bool { return it.Key() == d.Key && it.Write != nil }
		if slices.ContainsFunc(r.Plan.Items, isWritten) {
			const text = "warning: %s is late, and has your deduction of %s. " +
				"Moodle's late penalty comes on top of that."
			l.line(text, d.Student, d.LateDeduction)
			l.line("  to remove your deduction: %s", howToRemoveDeduction(book, d.ID))
		}
	}
	l.warnOfPenalty()
	differences, _ := splitByRow(r.Differences)
	if differences != nil {
		l.line("leaves %s:", textfmt.Plural(len(differences), "grade", "grades"))
	}
	l.writeDifferences(differences)
	l.writeSettled()
	l.writeChoice(differences)
	l.writeUnknownZeros()
	l.writeNotes(r.Unsent)
}

const maxNamedStudents = 20

func describeWrite(w moodleroute.Write, it gradeplan.Item) string {
	old := cmp.Or(planreport.EarlierGrade(it), "(empty)")
	if it.Grade.Points != nil {
		old = it.Grade.Points.String()
	}
	text := planreport.Label(it) + ": " + old + " -> " + it.Write.String()
	if it.Status.IsLostInGradebook {
		text += "; the gradebook has lost the grade"
	}
	if w.UsesEmptyAttempt {
		text += "; this uses up an attempt in which nothing was handed in"
	}
	return text
}

// MoodleVerification writes how Moodle compares with the results. It does not repeat what [MoodleChanges] has written
// about listed, which is the zero value if that was not called.
func MoodleVerification(out io.Writer, r, listed moodleroute.Result, book grades.Grades, command GradesCommand) {
	l := moodleList(out, r, book, command)
	differences, unmatched := splitByRow(r.Differences)
	students := textfmt.Plural(r.Count, "student", "students")
	news := slices.DeleteFunc(slices.Clone(differences), func(d planreport.Difference) bool {
		isSame := func(old planreport.Difference) bool { return old.Key == d.Key && old.Why == d.Why }
		return listed.HasDifference(isSame)
	})
	switch {
	case len(differences) == 0 && !r.HasArrived():
		l.line("The assignment in Moodle agrees with the final scores for its %s, but not all has arrived.", students)
	case len(differences) == 0 && r.Accepted != nil:
		l.line("Moodle agrees with the final scores for its %s, or was accepted.", students)
	case len(differences) == 0:
		l.line("Moodle agrees with the final scores for its %s.", students)
	case len(news) == 0:
		l.line("Moodle may have a wrong grade for %d of its %s; see above.", len(differences), students)
	default:
		l.line("Moodle may have a wrong grade for %d of its %s:", len(differences), students)
	}
	l.writeDifferences(news)
	if listed.Count == 0 {
		l.writeSettled()
	}
	l.writeChoice(news)
	isListed := func(note moodleroute.Note) bool {
		return slices.ContainsFunc(listed.Unsent, func(old moodleroute.Note) bool { return old.Kind == note.Kind })
	}
	l.writeNotes(slices.DeleteFunc(slices.Clone(r.Unsent), isListed))
	l.writeNotes(r.Arrival)
	l.offerLostGrades(r)
	for _, d := range unmatched {
		l.line("%s has %s in the results, but Moodle does not list that student for you.", d.Student, d.Score)
	}
	if r.Surprises == nil {
		l.adviseSending(r, news)
	}
	MoodleSurprises(out, r, book, command)
	writeOpenEntries(out, book)
}

// MoodleSurprises says what Moodle has done otherwise than planned, and how to go on.
func MoodleSurprises(out io.Writer, r moodleroute.Result, book grades.Grades, command GradesCommand) {
	l := moodleList(out, r, book, command)
	var ids []string
	for _, surprise := range r.Surprises {
		l.line("When %s was written, Moodle changed something otherwise than planned:", surprise.Student)
		for _, change := range surprise.Changes {
			l.line("  %s", change)
		}
		if surprise.Kept != "" {
			l.line("  What was there before is in %s", folder.Folder(book.Folder()).BeforeSend(surprise.Kept))
		}
		ids = append(ids, surprise.ID)
	}
	if ids != nil {
		l.line("No further grade is sent until you answer. Find the cause in Moodle, and restore what is lost.")
		l.offer("To leave Moodle as it then is", Verify, "--accept", strings.Join(ids, ","))
		const sentence = "To go on sending, with the final score in place of any other grade"
		l.offer(sentence, Write, "--replace", strings.Join(ids, ","))
	}
}

// offerLostGrades offers the command that saves the scores again which the assignment has, and the gradebook lacks.
func (l differenceList) offerLostGrades(r moodleroute.Result) {
	var ids []string
	for _, it := range r.Plan.Items {
		if it.Status.IsLostInGradebook && it.HasScore && !it.IsAccepted && r.Surprises == nil {
			ids = append(ids, it.Key())
		}
	}
	if ids != nil {
		l.offer("To write them again", Write, "--replace", strings.Join(ids, ","))
	}
}

// adviseSending offers the command for the grades and pages that can still be sent.
func (l differenceList) adviseSending(r moodleroute.Result, news []planreport.Difference) {
	switch {
	case slices.ContainsFunc(news, func(d planreport.Difference) bool { return d.CanWrite }):
		l.offer("To send the scores", Write)
	case r.Writes != nil:
		l.offer(textfmt.Plural(len(r.Writes), "page is", "pages are")+" not sent yet. To send them", Write)
	}
}

func (l differenceList) writeNotes(notes []moodleroute.Note) {
	for _, note := range notes {
		l.line("%s: %d", noteTitle(note.Kind), len(note.Students))
		shown := note.Students
		if !note.Kind.IsProblem() && note.Kind != moodleroute.Penalized {
			shown = []string{textfmt.FirstFew(shown, maxNamedStudents)}
		}
		for _, student := range shown {
			l.line("  %s", student)
		}
	}
}

func noteTitle(kind moodleroute.NoteKind) string {
	return map[moodleroute.NoteKind]string{
		moodleroute.NoFeedbackFiles: "no page, because the feedback type \"Feedback files\" is off in the assignment",
		moodleroute.PageAfterReveal: "no page yet, because students could read it at once; send again after you have " +
			"revealed their identities",
		moodleroute.PageAfterRelease: "no page yet, because it could replace a colleague's file that the marking " +
			"workflow hides; send again after the release",
		moodleroute.PageWouldReopen: "no new page, because saving it would open the student's next attempt",
		moodleroute.PageRefused:     "no page, because a file could not be transferred",
		moodleroute.PageEndangersFile: "no page, because saving it would drop a colleague's file, which may be " +
			"larger than the course allows",
		moodleroute.EditedPage: "students who keep an earlier page beside the new one, because somebody may have " +
			"edited it; delete it in Moodle if it is not needed",
		moodleroute.Unreadable: "not written or checked, because Moodle refuses to show their work or their grades",
		moodleroute.GroupWouldReopen: "groups that get no grade, because their members cannot be written together, " +
			"and the first would open the next attempt; grade them in Moodle",
		moodleroute.ChangedMeanwhile: "not written, because something has changed in Moodle while this command ran",
		moodleroute.NotSaved:         "not saved by Moodle",
		moodleroute.Frozen: "not saved by Moodle, which from release 5.3 keeps a grade that is released or ready for " +
			"that; set the workflow back to \"In marking\", and send again",
		moodleroute.Stranded: "grades that will not reach the gradebook, because Moodle has reopened the attempt " +
			"while it kept them back; release them, and verify then says how each can be entered",
		moodleroute.LockedAtScore: "locked or overridden in the gradebook, which has the final score; " +
			"nothing is sent",
		moodleroute.Unrevealed:       "grades that reach the gradebook once you reveal the students' identities",
		moodleroute.Unreleased:       "grades that remain to be released in the marking workflow",
		moodleroute.Penalized:        "grades that Moodle's late penalty has lowered",
		moodleroute.Raised:           "grades that the gradebook raises, as you have accepted",
		moodleroute.GradebookDiffers: "grades that the gradebook does not have; look at its item for the assignment",
		moodleroute.GradebookUnseen: "grades that are in the assignment; the course's user report does not show " +
			"whether the gradebook has them",
		moodleroute.GradebookRefused: "grades that are checked only in the assignment, because this account may not " +
			"see these students in the gradebook",
		moodleroute.Hidden: "grades that the gradebook hides from the students",
	}[kind]
}
