package findings

import (
	"testing"

	"isrgrade/grader/result"
)

func TestAShortReportKeepsTheRequiredNotesAndThenTheLastOnes(t *testing.T) {
	var e Example
	e.setNotes([]result.Note{
		{Text: "a", IsDeciding: true}, {Text: "b"}, {Text: "c", IsReason: true}, {Text: "d"}, {Text: "e"},
	}, 3)
	for limit, want := range []string{"ac", "ac", "ac", "ace", "acde", "abcde", "abcde"} {
		got := ""
		for _, note := range e.MainNotes(limit) {
			got += note.Text
		}
		if got != want {
			t.Errorf("with room for %d, the notes are %q; want %q", limit, got, want)
		}
	}
}

func TestAShortReportKeepsTheSuspectStepOnce(t *testing.T) {
	for name, notes := range map[string][]InputNote{
		"it has a note already": {{Index: 1, Text: "2 leaves"}, {Index: 2, Text: "the HW rises"}},
		"it has none":           {{Index: 2, Text: "the HW rises"}},
	} {
		t.Run(name, func(t *testing.T) {
			e := &Example{Notes: notes, Reasons: map[int][]string{1: {"2 leaves"}}}
			e.suspect = &result.SuspectStep{Step: 1, Note: "2 leaves"}
			builder{}.withSuspectStep(Finding{Example: e})
			if main := e.MainNotes(0); len(main) != 1 || main[0].Text != "=> 2 leaves" || len(e.Notes) != 2 {
				t.Errorf("the notes are %v, and the main ones %v", e.Notes, main)
			}
		})
	}
}
