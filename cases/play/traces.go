package play

import (
	"context"
	"fmt"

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
