package play

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/gen"
)

// QuizTraces returns the traces for a quiz: a generated suite of short traces that
// distinguishes the mistakes, and the built-in cases.
func QuizTraces(ctx context.Context, exercise *gen.Exercise, seed uint64) ([]*cases.Trace, error) {
	suite, err := gen.Suite(ctx, exercise, gen.Options{Seed: seed, Commands: maxQuestionCommands, RandomOnly: true})
	if err != nil {
		return nil, fmt.Errorf("generate the quiz: %w", err)
	}
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	var traces []*cases.Trace
	for _, c := range append(suite.Cases, builtIn...) {
		traces = append(traces, c.Trace)
	}
	return traces, nil
}

// differingExample returns the built-in case on which a program with these mistakes is wrong soonest, opened at that
// step.
func differingExample(track *cases.Track, ids []string) (Opening, error) {
	builtIn, err := track.BuiltIn()
	if err != nil {
		return Opening{}, err
	}
	mutations, _ := findMutations(track.Model, ids) // Play reports an unknown id
	var best *cases.Trace
	soonest := math.MaxInt
	for _, c := range builtIn {
		actual := c.Trace.RepliesOf(track.NewSimulator(mutations...))
		for step, expected := range c.Trace.Expected() {
			if step < soonest && !slices.Equal(expected, actual[step]) {
				best = c.Trace
				soonest = step
			}
		}
	}
	if best == nil {
		return Opening{}, errors.New("together, these mistakes change the output of no built-in case")
	}
	example := newExample(track, best)
	example.Step = soonest + 1
	return example, nil
}
