package grader

import (
	"context"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/grader/diagnosis"
	"isrgrade/reference"
)

// ShortestTrace returns a provably shortest trace that exposes the mistake, or nil if there is none
// within the exercise's bounds.
func ShortestTrace(ctx context.Context, exercise *gen.Exercise, mutation reference.Mutation) (*cases.Trace, error) {
	return diagnosis.ShortestTrace(ctx, exercise, mutation)
}
