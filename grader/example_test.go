package grader_test

import (
	"context"
	"fmt"
	"log"
	"os"
	"slices"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/submission"
	"isrgrade/reference"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// simulated is a [runner.Runner] that computes a program's replies in this process.
type simulated struct {
	track     *cases.Track
	simulator reference.Simulator
}

func (s simulated) Run(_ context.Context, _ runner.Spec, input []byte, _ runner.Limits) (runner.Outcome, error) {
	trace, err := s.track.Parse("input", input)
	if err != nil {
		return runner.Outcome{}, err
	}
	var output []byte
	for _, line := range slices.Concat(trace.RepliesOf(s.simulator)...) {
		output = fmt.Appendln(output, line)
	}
	return runner.Outcome{Ending: runner.Exited, Stdout: output, StdoutBytes: int64(len(output))}, nil
}

func (simulated) Confinement() runner.Confinement { return runner.Confinement{Level: runner.LevelNone} }
func (simulated) Close() error                    { return nil }

// Grade a program on the built-in cases. The program here is the reference with one mistake. For a real program, see
// the example of package submission.
func ExampleSuite() {
	exercise, _ := tracks.Find("isr")
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		log.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, builtIn))
	if err != nil {
		log.Fatal(err)
	}

	mistake := reference.Mutation{Entry: exercise.Find("shrink-at-limit")}
	mutant := simulated{&exercise.Track, exercise.NewSimulator(mistake)}
	g := submission.Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}}
	program := toolchain.Submission{Command: os.Args[:1]} // it must exist, but the runner does not start it
	result, err := g.Grade(context.Background(), []runner.Runner{mutant}, program, "mutant", nil)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(result.Verdict)
	for _, mistake := range result.Mistakes {
		fmt.Println(mistake.ID, "certain:", mistake.Certain)
	}
	// Output:
	// wrong_answer
	// shrink-at-limit certain: true
}
