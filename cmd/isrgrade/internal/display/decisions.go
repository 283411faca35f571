package display

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// writeAttention lists what the instructor should look at in the output folder out before releasing grades.
func writeAttention(w io.Writer, attention attention.Attention, out string) {
	if len(attention) == 0 {
		return
	}
	fmt.Fprintln(w, "\nNeeds your attention")
	for _, concern := range attention.ByStudent() {
		fmt.Fprintf(w, "%s: %d\n", concern.Title, concern.Count())
		writeEntries(w, concern, out)
	}
}

func writeRemarks(w io.Writer, remarks []string) {
	for _, remark := range remarks {
		fmt.Fprintln(w, "note:", remark)
	}
}

// writeEntries writes the entries under one heading, and the choices that they share.
func writeEntries(w io.Writer, concern attention.Concern, out string) {
	for _, entry := range concern.Lines() {
		fmt.Fprintf(w, "  %s\n", entry.Text)
		for line := range strings.Lines(entry.Also) {
			fmt.Fprint(w, "    ", line)
		}
	}
	for _, choice := range concern.Choices(out) {
		fmt.Fprintln(w, "   ", strings.TrimSpace(choice.Text+" "+choice.Command))
	}
}

// Decisions lists the instructor's decisions in an output folder, followed by the entries of the list "Needs your attention"
// that are still open.
func Decisions(w io.Writer, book grades.Grades) {
	decisions := book.Decisions()
	fmt.Fprintln(w, textfmt.Plural(len(decisions), "decision", "decisions"))
	for _, person := range decisions {
		fmt.Fprintf(w, "  %s\n", textfmt.Visible(person.Label()))
	}
	index := book.Index()
	writeRemarks(w, index.Remarks())
	attention := attention.NeedsAttention(index)
	writeAttention(w, attention, book.Folder())
	if len(attention) == 0 {
		fmt.Fprintln(w, "No entry is open.")
	}
}

// History writes the decisions about one student. The argument lines describes the decisions that were made, the earliest
// first, and student.Note describes the one that is in effect now, as [grades.Grades.History] returns them.
func History(w io.Writer, student students.Person, lines []string) {
	now := cmp.Or(student.Note, "no decision")
	student.Note = ""
	fmt.Fprintln(w, textfmt.Visible(student.Label()))
	for _, line := range append(lines, "now: "+now) {
		fmt.Fprintf(w, "  %s\n", textfmt.Visible(line))
	}
}

// Effects writes what "isrgrade decide" has done: for each student, the old and the new score, with remarks on the
// decision. The argument note is the one that the command has given, or "".
func Effects(w io.Writer, outDir, note string, all []decide.Effect, done session.Report) {
	for _, effect := range all {
		notes := []string{cmp.Or(effect.Does, "undone")}
		if effect.IsGroup {
			notes[0] += " for the whole group"
		}
		if effect.Replaced != "" {
			notes = append(notes, "this replaces the "+effect.Replaced)
		}
		if effect.Was != "" && effect.Was != effect.Does {
			notes = append(notes, "it was: "+effect.Was)
		}
		if lost := effect.LostDeduction; lost != "" {
			notes = append(notes, fmt.Sprintf("the earlier deduction of %s does not come back, "+
				"so give --deduct %[1]s if it still applies", lost))
		}
		if effect.Scaled != "" {
			notes = append(notes, effect.Scaled)
		}
		if effect.Pending {
			notes = append(notes, "run batch to grade "+cmp.Or(effect.Program, "the program that isrgrade chooses"))
		}
		if effect.KeepsOldFiles {
			notes = append(notes, "the newer submission in Moodle stays ungraded; to grade it, download the submissions again and run batch")
		}
		if effect.LacksLateRule {
			notes = append(notes, "the last batch had no late rule, so lateness itself costs no points")
		}
		if effect.KeptNote != "" {
			notes = append(notes, `the student still sees the note "`+effect.KeptNote+`", which --note "" removes`)
		}
		change := scoreOrNone(effect.Before) + " -> " + scoreOrNone(effect.After)
		if effect.After != nil {
			change += " of " + effect.Total.String()
		}
		line := fmt.Sprintf("%s: %s (%s)", effect.Student.Label(), change, strings.Join(notes, "; "))
		fmt.Fprintln(w, textfmt.Visible(line))
		if hold := done.Summary.Attention.HoldOf(effect.Student.ID); hold != nil {
			fmt.Fprintf(w, "  the score is held: %s\n", textfmt.Visible(hold.Reason()))
			fmt.Fprintf(w, "  for the commands that end the hold, run: %s\n", suggest.Command("decide %s", outDir))
		}
	}
	if note != "" {
		fmt.Fprintf(w, "the student will see the note: %s\n", textfmt.Visible(note))
	}
	writeAfterDecision(w, outDir, done)
}

// OnTime writes what "isrgrade decide --late 0" has done without an id.
func OnTime(w io.Writer, outDir string, effect decide.OnTime, done session.Report) {
	count := textfmt.Plural(effect.Count, "submission now counts", "submissions now count")
	fmt.Fprintf(w, "%s as on time. That says nothing about a later upload.\n", count)
	for _, person := range effect.Skipped {
		fmt.Fprintf(w, "  %s may be late, and is still held\n", textfmt.Visible(person.Label()))
	}
	if effect.Skipped != nil {
		fmt.Fprintf(w, "  for the commands that end the hold, run: %s\n", suggest.Command("decide %s", outDir))
	}
	writeAfterDecision(w, outDir, done)
}

func writeAfterDecision(w io.Writer, outDir string, done session.Report) {
	for _, stale := range done.Summary.StaleSheets {
		fmt.Fprintln(w, textfmt.Visible(stale))
	}
	writeChangedPages(w, outDir, done.ChangedPages)
	EditedCSV(w, done.EditedCSV)
}

func scoreOrNone(score *result.Points) string {
	if score == nil {
		return "no score"
	}
	return score.String()
}
