package attention

import (
	"testing"

	"isrgrade/grader/class/record/decision"
)

func TestAHeadingHasOneCommandAndEachAdviceOnce(t *testing.T) {
	entry := func(id, student, problem, advice string) AttentionEntry {
		m := decision.Message{Student: student, Problem: problem, Advice: advice}
		return AttentionEntry{ID: id, Message: m, Text: m.Line(), NotDismissible: id == "b"}
	}
	concern := Concern{Entries: []AttentionEntry{
		entry("a", "a", "one", "do this"), entry("b", "b", "two", "do that"),
		entry("-c", "c; d", "three", "do this"), entry("a", "a", "four", ""),
	}}
	got := ""
	for _, line := range concern.Lines() {
		got += line.Text + "\n"
	}
	if want := "a: one\nc; d: three\nfor these 2: do this\nb: two; do that\na: four\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if got := acceptCommand("out", concern.Entries...); got != "isrgrade decide --accept -- out a -c" {
		t.Errorf("got %q", got)
	}
}

// acceptCommand returns the command that is offered for accepting the entries, or "".
func acceptCommand(out string, entries ...AttentionEntry) (command string) {
	for _, choice := range (Concern{Entries: entries}).acceptChoices(out) {
		command += choice.Command
	}
	return command
}
