package findings

import (
	"fmt"
	"slices"
	"strings"
)

// withSuspectStep marks the suspect step in the example of a finding that has only a symptom.
func (b builder) withSuspectStep(f Finding) Finding {
	e := f.Example
	if e == nil || e.suspect == nil {
		return f
	}
	command := e.Wrong - e.Step + e.suspect.Step
	isStart := func(line string) bool { return strings.HasPrefix(e.suspect.Note, line) }
	at := slices.IndexFunc(e.Reasons[command], isStart)
	if at < 0 {
		return f
	}
	e.Reasons[command][at] = "=> " + e.Reasons[command][at]
	isSuspect := func(note InputNote) bool { return note.Index == command && note.Text == e.suspect.Note }
	marked := InputNote{Index: command, Text: "=> " + e.suspect.Note, IsRequired: true}
	if at := slices.IndexFunc(e.Notes, isSuspect); at >= 0 {
		e.Notes[at] = marked
	} else {
		e.Notes = append(e.Notes, marked)
	}
	count := fmt.Sprintf("The program fails %d of the %d cases with such a step", e.suspect.Failed, e.suspect.Of)
	if b.HiddenCases > 0 {
		count += ", not counting hidden ones"
	}
	f.Text = append(f.Text, HintLabel.of("Look at the step marked =>. "+count+".")...)
	return f
}
