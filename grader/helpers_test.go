package grader

import (
	"context"
	"sync"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/result"
	"isrgrade/runner"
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

func gradeProgram(t testing.TB, suite *Suite, program runner.Runner) result.Result {
	t.Helper()
	result, err := suite.Grade(context.Background(), []runner.Runner{program}, Program{Name: "test"}, Options{Limits: runner.DefaultLimits()}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return result
}
