package config

import (
	"context"
	"fmt"

	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/result"
)

// Exam generates the exam of a track: long cases that test every transition of a bounded model. It returns
// the cases as a grader.Part (one group of cases in a suite), and an ExamResult that holds the numbers of
// traces, states and transitions.
func Exam(ctx context.Context, track *gen.Exercise) (grader.Part, *result.ExamResult, error) {
	if len(track.Exam) == 0 {
		return grader.Part{}, nil, usage.Errorf("the track %s has no exam", track.ID)
	}
	// track.Open lists what the dialect (a variant of the exercise) leaves unspecified. The exam cannot avoid
	// behavior on which correct programs may differ, nor keep to restrictions on times and broker order.
	if open := track.Open; open != nil && (len(open.Choices) > 0 || open.StartAtZero || open.Ascending) {
		return grader.Part{}, nil, usage.Errorf("the exam tests behavior that the dialect %s leaves open; use --random 50 instead", track.DialectName())
	}
	exam, err := gen.NewExam(ctx, track)
	if err != nil {
		return grader.Part{}, nil, fmt.Errorf("make the exam: %w", err)
	}
	size := &result.ExamResult{Traces: len(exam.Cases)}
	for _, model := range exam.Worlds { // Worlds has the statistics of each bounded model
		size.States += model.States
		size.Transitions += model.Covered // Covered counts the transitions that the exam's traces take
	}
	return grader.Part{
		// The weight is multiplied by 100, because the weights of the other parts are in hundredths. Long keeps the exam's
		// cases out of the diagnosis.
		ID: ExamPart, Title: "every small situation", Weight: 100 * examWeight, Cases: withPrefix(ExamPart, exam.Cases), Long: true,
	}, size, nil
}
