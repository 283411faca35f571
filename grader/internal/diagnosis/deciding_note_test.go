package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/findings"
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
			d, err := Diagnose(t.Context(), in, in.Scored)
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range findings.List(d.Result) {
				if f.Name != test.mistakes[0] {
					continue
				}
				isWanted := func(note findings.InputNote) bool {
					command := f.Example.Input[note.Index]
					return strings.Contains(command, test.command) && strings.Contains(note.Text, test.note)
				}
				if notes := f.Example.MainNotes(1); !slices.ContainsFunc(notes, isWanted) {
					t.Errorf("%q has only the notes %v", f.Example.Input, notes)
				}
				return
			}
			t.Errorf("only %v are named", ids(d.Mistakes))
		})
	}
}
