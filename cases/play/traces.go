package play

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"

	"isrgrade/cases"
	"isrgrade/cases/gen"
)

// storedChoices has the numbers of the random traces that [gen.Suite] chooses for the site's quizzes, by track and
// seed. That search takes seconds, so `make golden` stores its result.
//
//go:embed quiz_traces.json
var storedChoices []byte

// QuizTraces returns the traces for a quiz: a generated suite of short traces that
// distinguishes the mistakes, and the built-in cases.
func QuizTraces(ctx context.Context, exercise *gen.Exercise, seed uint64) ([]*cases.Trace, error) {
	suite, err := quizSuite(ctx, exercise, seed)
	if err != nil {
		return nil, fmt.Errorf("generate the quiz: %w", err)
	}
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		return nil, err
	}
	var traces []*cases.Trace
	for _, c := range append(suite, builtIn...) {
		traces = append(traces, c.Trace)
	}
	return traces, nil
}

func quizSuite(ctx context.Context, exercise *gen.Exercise, seed uint64) (suite []cases.Case, err error) {
	var stored map[string]map[uint64][]int
	if err := json.Unmarshal(storedChoices, &stored); err != nil {
		return nil, err
	}
	options := gen.Options{Seed: seed, Commands: maxQuestionCommands, RandomOnly: true}
	numbers := stored[exercise.ID][seed]
	if numbers == nil || exercise.Dialect != nil {
		found, err := gen.Suite(ctx, exercise, options)
		return found.Cases, err
	}
	for _, number := range numbers {
		trace, err := gen.Candidate(exercise, options, number)
		if err != nil {
			return nil, err
		}
		suite = append(suite, cases.Case{Trace: trace.WithReplies()})
	}
	return suite, nil
}
