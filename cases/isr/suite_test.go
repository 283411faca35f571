package isr_test

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/tracktest"
	frame "isrgrade/reference"
	reference "isrgrade/reference/isr"
)

// track is what all tests in here are about.
var track = isr.Track()

// exposes says whether the case tells a program with these rules from a right one.
func exposes(one cases.Case, rules reference.Rules) bool {
	machine := reference.Machine()
	return tracktest.Exposes(frame.NewSimulator(&machine, rules), one.Trace)
}

func TestEveryInputObeysTheExercise(t *testing.T) {
	for _, one := range tracktest.BuiltIn(t, &track) {
		if why := grammarViolation(string(one.Trace.Input())); why != "" {
			t.Errorf("%s: %s", one.Name, why)
		}
	}
}
