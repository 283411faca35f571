package produce_test

import (
	"slices"
	"testing"

	"isrgrade/cases"
	track "isrgrade/cases/produce"
	"isrgrade/cases/tracktest"
	"isrgrade/reference"
	"isrgrade/reference/produce"
)

var exercise = track.Track()

// exposes reports whether the case distinguishes a program with these edits from a correct one.
func exposes(tc cases.Case, edits ...func(*produce.Rules)) bool {
	machine, rules := produce.Machine(), produce.CorrectRules()
	for _, edit := range edits {
		edit(&rules)
	}
	return tracktest.Exposes(reference.NewSimulator(&machine, rules), tc.Trace)
}

func TestStageWeightsAreThoseOfTheExercise(t *testing.T) {
	var weights []int
	for _, stage := range exercise.Stages {
		weights = append(weights, stage.Weight)
	}
	if want := []int{10, 20, 15, 15, 10, 15, 10, 5}; !slices.Equal(weights, want) {
		t.Errorf("the weights are %v, want %v", weights, want)
	}
}
