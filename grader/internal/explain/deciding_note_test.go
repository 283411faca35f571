package explain

import (
	"strings"
	"testing"

	list "isrgrade/grader/internal/findings"
)

func TestTheShortestReportKeepsTheNoteOnTheCommandWhereAMistakeActs(t *testing.T) {
	for _, test := range []struct {
		mistakes      []string
		command, note string
	}{
		{[]string{"rejoin-at-leader-leo", "hw-over-all-replicas"}, "FETCH", "it rejoins"},
		{[]string{"no-second-branch", "never-rejoins", "min-isr-ignored"}, "FETCH", "its previous fetch"},
		{[]string{"early-rejoin", "shrink-at-limit"}, "FETCH", "stays out"},
		{[]string{"shrink-at-limit"}, "STATUS", "it stays"},
	} {
		t.Run(strings.Join(test.mistakes, ","), func(t *testing.T) {
			t.Parallel()
			in := inputOf(t, programOf(rulesWith(test.mistakes...)), 0)
			d, err := Explain(t.Context(), in)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range list.List(d.AddTo(in.Scored)) {
				if f.Name != test.mistakes[0] {
					continue
				}
				note := f.Example.MainNotes(1)[0]
				if !strings.Contains(f.Example.Input[note.Index], test.command) ||
					!strings.Contains(note.Text, test.note) {
					t.Errorf("%q has the note %q", f.Example.Input[note.Index], note.Text)
				}
				return
			}
			t.Errorf("only %v are named", ids(d.Mistakes))
		})
	}
}
