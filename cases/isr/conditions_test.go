package isr_test

import (
	"slices"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/cases/isr"
)

func TestConditionsOnOffsetsAreTrueOfWhatATraceShows(t *testing.T) {
	conditions := isr.Exercise().Conditions
	for _, test := range []struct {
		id, commands string
		want         bool
	}{
		{"offsets-differ-in-digits", "t=0 APPEND 128\nt=1 FETCH 2 offset 128\n", false},
		{"offsets-differ-in-digits", "t=0 APPEND 10\nt=1 FETCH 2 offset 9\n", true},
		{"offset-above-127", "t=0 APPEND 127\n", false},
		{"offset-above-127", "t=0 APPEND 127\nt=1 APPEND 1\n", true},
	} {
		trace, err := track.Parse("test", []byte("LAG_MAX 10\nMIN_ISR 1\nREPLICAS 1 2\n"+test.commands+"t=2 STATUS\n"))
		if err != nil {
			t.Fatal(err)
		}
		at := slices.IndexFunc(conditions, func(c gen.Condition) bool { return c.ID == test.id })
		if got := conditions[at].Holds(trace); got != test.want {
			t.Errorf("%s is %t of\n%s", test.id, got, test.commands)
		}
	}
}
