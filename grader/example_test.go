package grader_test

import (
	"context"
	"fmt"
	"log"
	"slices"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/internal/measure/faults"
	"isrgrade/reference"
	"isrgrade/runner"
)

// Grade a program on the built-in cases. The program here is a mutant of the reference that
// runs in this process. Package submission compiles and confines real programs.
func ExampleSuite_Grade() {
	exercise, _ := tracks.Find("isr")
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		log.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, builtIn))
	if err != nil {
		log.Fatal(err)
	}

	entry := slices.IndexFunc(exercise.Catalogue, func(w reference.Metadata) bool { return w.ID == "shrink-at-limit" })
	mutant := &faults.Runner{Exercise: &exercise, Simulator: exercise.NewPlayer(reference.Mutation{Entry: entry})}
	options := grader.Options{Limits: runner.DefaultLimits()}
	result, err := suite.Grade(context.Background(), []runner.Runner{mutant}, grader.Program{}, options, nil)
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
