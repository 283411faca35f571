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
