package isr_test

import (
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/isr"
	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	isrrules "isrgrade/reference/isr"
)

// track is the track under test.
var track = isr.Track()

// exposes reports whether the case distinguishes a program with these rules from a correct one.
func exposes(tc cases.Case, rules isrrules.Rules) bool {
	machine := isrrules.Machine()
	return tracktest.Exposes(reference.NewSimulator(&machine, rules), tc.Trace)
}

func TestEveryInputObeysTheExercise(t *testing.T) {
	for _, tc := range tracktest.BuiltIn(t, &track) {
		if why := grammarViolation(string(tc.Trace.Input())); why != "" {
			t.Errorf("%s: %s", tc.Name, why)
		}
	}
}
