package display

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"isrgrade/grader/class"
	"isrgrade/grader/class/attention"
	"isrgrade/grader/class/students"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// writeAttention lists what the instructor should look at in the output folder out before releasing grades.
func writeAttention(w io.Writer, attention attention.Attention, out string) {
	if len(attention) == 0 {
		return
	}
	fmt.Fprintln(w, "\nNeeds your attention")
	for _, concern := range attention.ByStudent() {
		fmt.Fprintf(w, "%s: %d\n", concern.Title, len(concern.Entries))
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
func Decisions(w io.Writer, book class.Grades) {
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
// first, and student.Note describes the one that is in effect now, as [class.Grades.History] returns them.
func History(w io.Writer, student students.Person, lines []string) {
	now := cmp.Or(student.Note, "no decision")
	student.Note = ""
	fmt.Fprintln(w, textfmt.Visible(student.Label()))
	for _, line := range append(lines, "now: "+now) {
		fmt.Fprintf(w, "  %s\n", textfmt.Visible(line))
	}
}

// Decided writes what "isrgrade decide" has done: for each student, the old and the new score, with remarks on the decision.
// The argument note is the one that the command has given, or "".
func Decided(w io.Writer, outDir, note string, all []class.Decided, done class.Report) {
	for _, decided := range all {
		notes := []string{cmp.Or(decided.Does, "undone")}
		if decided.IsGroup {
			notes[0] += " for the whole group"
		}
		if decided.Replaced != "" {
			notes = append(notes, "this replaces the "+decided.Replaced)
		}
		if decided.Was != "" && decided.Was != decided.Does {
			notes = append(notes, "it was: "+decided.Was)
		}
		if lost := decided.LostDeduction; lost != nil && *lost > 0 {
			notes = append(notes, fmt.Sprintf("the earlier deduction of %s does not come back, "+
				"so give --deduct %[1]s if it still applies", lost))
		}
		if decided.Scaled != "" {
			notes = append(notes, decided.Scaled)
		}
		if decided.Pending {
			notes = append(notes, "run batch to grade "+cmp.Or(decided.Program, "the program that isrgrade chooses"))
		}
		if decided.KeepsOldFiles {
			notes = append(notes, "the newer submission in Moodle stays ungraded; to grade it, download the submissions again and run batch")
		}
		if decided.KeptNote != "" {
			notes = append(notes, `the student still sees the note "`+decided.KeptNote+`", which --note "" removes`)
		}
		line := fmt.Sprintf("%s: %s -> %s (%s)", decided.Student.Label(), scoreOrNone(decided.Before), scoreOrNone(decided.After), strings.Join(notes, "; "))
		fmt.Fprintln(w, textfmt.Visible(line))
	}
	if note != "" {
		fmt.Fprintf(w, "the student will see the note: %s\n", textfmt.Visible(note))
	}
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
