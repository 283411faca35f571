package grader

import (
	"context"
	"os"
	"sync"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// makeBuiltIn builds the suite of built-in cases once.
var makeBuiltIn = sync.OnceValues(func() (*Suite, error) {
	found, err := gradertest.Exercise().BuiltIn()
	if err != nil {
		return nil, err
	}
	return NewSuite(gradertest.Exercise(), StageParts(&gradertest.Exercise().Track, found))
})

func builtInSuite(t testing.TB) *Suite {
	t.Helper()
	suite, err := makeBuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	return suite
}

// Pipeline grades a submission with package submission. That package imports this one, so only the external tests can
// import it; they set this variable.
var Pipeline func(context.Context, *Suite, []runner.Runner, toolchain.Submission, Options) (result.Result, error)

// grade grades the program that the runners simulate. The command must exist, but they do not start it.
func grade(ctx context.Context, suite *Suite, runners []runner.Runner, options Options) (result.Result, error) {
	return Pipeline(ctx, suite, runners, toolchain.Submission{Command: os.Args[:1]}, options)
}

func gradeProgram(t testing.TB, suite *Suite, program runner.Runner) result.Result {
	t.Helper()
	result, err := grade(context.Background(), suite, []runner.Runner{program}, Options{Limits: runner.DefaultLimits()})
	if err != nil {
		t.Fatal(err)
	}
	return result
}
