package tracks_test

import (
	"errors"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
)

// An error advises these examples, so they must be written as in a trace.
func TestTheExampleOfEachCommandHasItsSyntax(t *testing.T) {
	for _, id := range tracks.IDs() {
		exercise, _ := tracks.Find(id)
		var header string
		for _, line := range exercise.Model.Grammar.Header {
			header += line.Example + "\n"
		}
		for _, verb := range exercise.Model.Grammar.Verbs {
			// After an error, only the syntax is checked, and so the example need not be valid as a first command.
			_, err := exercise.Parse("a.trace", []byte(header+"nonsense\n"+verb.Example+"\n"))
			if problems, _ := errors.AsType[cases.Problems](err); len(problems) != 1 {
				t.Errorf("%s: %q: %v", id, verb.Example, err)
			}
		}
	}
}

func TestARefusedCommandCausesNoErrorsOnLaterLines(t *testing.T) {
	exercise, _ := tracks.Find("kafka")
	const text = "LAG_MAX 500\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\n" +
		"t=0 LEADER epoch 1 version 1 replicas 5,6 isr 6\nt=1 STATUS\n"
	_, err := exercise.Parse("a.trace", []byte(text))
	if err == nil || !strings.HasPrefix(err.Error(), "a.trace:5:") || strings.Contains(err.Error(), "\n") {
		t.Errorf("the error is\n%v\nwant one, in line 5", err)
	}
}
