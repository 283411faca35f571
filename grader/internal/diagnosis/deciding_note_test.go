package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/kafka"
	"isrgrade/cases/produce"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/result"
	"isrgrade/reference"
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

func TestAnExampleWithoutAMistakeKeepsTheNoteOnItsLastEvent(t *testing.T) {
	for _, test := range []struct {
		track       cases.Track
		trace, note string
	}{
		{kafka.Track(), "LAG_MAX 250\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\n" +
			"t=300 LEADER epoch 1 version 1 replicas 5,6 isr 5,6\nt=600 CHECK\n" +
			"t=610 LEADER epoch 1 version 2 replicas 5,6 isr 5,6\nt=620 ANSWER OK\nt=630 CHECK\n", "is ignored"},
		{produce.Track(), "LAG_MAX 250\nMIN_ISR 1\nREPLICAS 5 6\n" +
			"t=0 APPEND 7\nt=10 RESIGN\nt=20 FETCH 6 offset 4\nt=30 STATUS\n", "no longer the leader"},
	} {
		trace, err := test.track.Parse("a", []byte(test.trace))
		if err != nil {
			t.Fatal(err)
		}
		last := len(trace.Steps)
		example := &result.Counterexample{Difference: &result.Difference{Step: last}}
		markNote(trace, example, lastCause(trace, example))
		notes := example.Notes
		if len(notes) != 1 || !notes[0].IsDeciding || notes[0].Step != last-1 ||
			!strings.Contains(notes[0].Text, test.note) {
			t.Errorf("%s: got %+v, want %q on the last command but one", test.track.ID, notes, test.note)
		}
	}
}

func TestOnlyAnHWThatIsNeverWrongAloneFollowsTheISR(t *testing.T) {
	for mistakes, want := range map[string]bool{
		// A member without all records leaves, so the HW fits the ISR.
		"hw-is-leader-leo expels-below-hw shrink-at-limit never-fetched-out": true,
		"hw-is-leader-leo shrink-at-limit":                                   false,
	} {
		in := inputOf(t, programOf(rulesWith(strings.Fields(mistakes)...)), 0)
		d, err := Diagnose(t.Context(), in, in.Scored)
		if err != nil {
			t.Fatal(err)
		}
		if got := slices.ContainsFunc(d.Mistakes, func(c result.Claim) bool { return c.FollowsISR }); got != want {
			t.Errorf("%s: FollowsISR is %t among %v", mistakes, got, ids(d.Mistakes))
		}
	}
}

func TestTheTraceOfANeighborShowsOnlyTheForcedMistake(t *testing.T) {
	for _, track := range []cases.Track{isr.Track(), kafka.Track()} {
		index := func(id string) int {
			return slices.IndexFunc(track.Catalogue, func(m reference.Metadata) bool { return m.ID == id })
		}
		missing := index("no-second-branch")
		neighbor := track.Catalogue[missing].Neighbor
		trace, err := track.Parse("a", []byte(neighbor.Trace))
		if err != nil {
			t.Fatal(err)
		}
		shows := func(entry int) bool {
			right, wrong := track.NewSimulator(), track.NewSimulator(reference.Mutation{Entry: entry})
			return !slices.EqualFunc(trace.RepliesOf(right), trace.RepliesOf(wrong), slices.Equal)
		}
		if shows(missing) || !shows(index(neighbor.Forced)) {
			t.Errorf("%s: the trace must show %s, and not the missing rule", track.ID, neighbor.Forced)
		}
	}
}
