package submission_test

import (
	"context"
	"fmt"
	"log"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// Compile a source file, and grade it in the strongest sandbox that the machine allows.
func ExampleGrader_Grade() {
	ctx := context.Background()
	exercise, _ := tracks.Find("isr")
	builtIn, err := exercise.BuiltIn()
	if err != nil {
		log.Fatal(err)
	}
	suite, err := grader.NewSuite(&exercise, grader.StageParts(&exercise.Track, builtIn))
	if err != nil {
		log.Fatal(err)
	}
	sandbox, err := runner.Open(ctx, runner.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer sandbox.Close()

	g := submission.Grader{Suite: suite, Options: grader.Options{Limits: runner.DefaultLimits()}}
	program := toolchain.Submission{Path: "../../submissions/isr/wrong_answer/shrink-at-limit.go"}
	graded, err := g.Grade(ctx, []runner.Runner{sandbox}, program, "leader.go", nil)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(graded.Verdict, graded.Mistakes[0].ID)
	// Output: wrong_answer shrink-at-limit
}
