package config

import (
	"context"
	"fmt"

	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
)

// Exam generates the exam of a track: long cases that test every transition of a bounded model. It returns
// the cases as a grader.Part (one group of cases in a suite), and an ExamResult that holds the numbers of
// traces, states and transitions.
func Exam(ctx context.Context, track *gen.Exercise) (grader.Part, *grader.ExamResult, error) {
	if len(track.Exam) == 0 {
		return grader.Part{}, nil, usage.Errorf("the track %s has no exam", track.ID)
	}
	if open := track.Open; open != nil && (len(open.Choices) > 0 || open.StartAtZero || open.Ascending) {
		return grader.Part{}, nil, usage.Errorf("the exam tests behavior that the dialect %s leaves open; use --random 50 instead", track.DialectName())
	}
	made, err := gen.NewExam(ctx, track)
	if err != nil {
		return grader.Part{}, nil, fmt.Errorf("make the exam: %w", err)
	}
	size := &grader.ExamResult{Traces: len(made.Cases)}
	for _, world := range made.Worlds {
		size.States += world.States
		size.Transitions += world.Covered
	}
	return grader.Part{
		ID: ExamPart, Title: "every small situation", Weight: examWeight, Cases: withPrefix(ExamPart, made.Cases), Long: true,
	}, size, nil
}
