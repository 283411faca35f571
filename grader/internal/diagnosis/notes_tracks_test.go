package diagnosis_test

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"isrgrade/grader/internal/findings"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// wordsOfField has, for a field of a reply, the words of which a note on its value has at least one.
var wordsOfField = map[string]*regexp.Regexp{
	"HW":     regexp.MustCompile(`\bHW\b`),
	"LEO":    regexp.MustCompile(`\bLEO\b|written|in the log`),
	"ISR":    regexp.MustCompile(`ISR|stays|leave|join|add|not count this fetch`),
	"LOG":    regexp.MustCompile(`it gets|cuts|loses|appends|nothing new|refused|from its disk`),
	"WRITES": regexp.MustCompile(`accepted|refused`),
}

func TestSampledTheShortestReportExplainsTheWrongValueAndTheDecidingCommand(t *testing.T) {
	forEachTrack(t, func(t *testing.T, suite *testSuite) {
		catalogue := suite.exercise.Catalogue
		for entry, mistake := range catalogue {
			if mistake.ID != "follower-hw-early" && !tier.Sample(t, mistake.ID) {
				continue
			}
			// The partner comes from the other half of the catalogue, and so is about another rule.
			partner := (entry + len(catalogue)/2) % len(catalogue)
			for !suite.Engine().Compatible(entry, partner) {
				partner = (partner + 1) % len(catalogue)
			}
			t.Run(mistake.ID, func(t *testing.T) {
				t.Parallel()
				checkNotes(t, suite, reference.Mutation{Entry: entry})
				first, second := min(entry, partner), max(entry, partner)
				checkNotes(t, suite, reference.Mutation{Entry: first}, reference.Mutation{Entry: second})
			})
		}
	})
}

func checkNotes(t *testing.T, suite *testSuite, mistakes ...reference.Mutation) {
	r := gradeProgram(t, suite, simulatedProgram(suite, mistakes...))
	for _, f := range findings.List(r) {
		e := f.Example
		if e == nil || e.Trace == nil || e.Trace.Difference == nil {
			continue
		}
		notes := e.MainNotes(0)
		shown := fmt.Sprintf("%s\n%s%q instead of %q has the notes %v",
			f.Heading(), e.InputText(), e.Actual, e.Expected, notes)
		explains := func(note findings.InputNote) bool { return wordsOfField[e.Field].MatchString(note.Text) }
		if wordsOfField[e.Field] != nil && !slices.ContainsFunc(notes, explains) {
			t.Errorf("no note is about %s: %s", e.Field, shown)
		}
		for _, claim := range r.SimulatedMistakes() {
			if claim.ID != f.ID {
				continue
			}
			mistake := reference.Mutation{Entry: suite.exercise.Find(claim.ID), Variant: claim.Variant}
			at := decidingCommand(t, suite, e, mistake)
			if !slices.ContainsFunc(notes, func(note findings.InputNote) bool { return note.Index == at }) {
				t.Errorf("%q has no note: %s", e.Input[at], shown)
			}
		}
	}
}

// decidingCommand returns the index in e.Input of the command after which a mutant's state stays wrong until the wrong
// reply. That is the command with that reply, if the state is right before it.
func decidingCommand(t *testing.T, suite *testSuite, e *findings.Example, mistake reference.Mutation) int {
	trace, err := suite.exercise.Parse("example", []byte(e.Trace.Trace))
	if err != nil {
		t.Fatal(err)
	}
	right, wrong := suite.exercise.NewSimulator(), suite.exercise.NewSimulator(mistake)
	right.Begin(&trace.Config)
	wrong.Begin(&trace.Config)
	var reply reference.Reply
	deciding := 0
	for i, command := range trace.Commands()[:e.Step] {
		if reflect.DeepEqual(right.View(), wrong.View()) {
			deciding = i
		}
		right.Step(&command, &reply)
		wrong.Step(&command, &reply)
	}
	return len(e.Input) - len(trace.Steps) + deciding
}
