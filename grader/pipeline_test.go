package grader_test

import (
	"context"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

func init() { grader.Pipeline = gradeLocally }

func gradeLocally(
	ctx context.Context, suite *grader.Suite, runners []runner.Runner, program toolchain.Submission,
	options grader.Options,
) (result.Result, error) {
	return submission.Grader{Suite: suite, Options: options, Local: true}.Grade(ctx, runners, program, "test", nil)
}
