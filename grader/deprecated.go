package grader

import (
	"isrgrade/grader/internal/analysis/hints"
	"isrgrade/grader/result"
)

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Residual.
type Remaining = result.Residual

// Deprecated: Use SmokeTest.
func (s *Suite) Foretaste() *Suite { return s.SmokeTest() }

// Deprecated: Use JudgeErrorResult.
func (s *Suite) Faulty(program Program, fault error) result.Result {
	return s.JudgeErrorResult(program, fault)
}

// Deprecated: Use CompileErrorResult.
func (s *Suite) Unbuilt(program Program, build result.Build) result.Result {
	return s.CompileErrorResult(program, build)
}

// LastWords begins the hint that quotes the end of a program's standard error.
//
// Deprecated: Use Result.QuotedError to recognize that hint.
const LastWords = hints.LastWords
