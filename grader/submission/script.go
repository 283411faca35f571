package submission

import (
	"cmp"
	"context"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner/toolchain"
)

// callScriptIfBetter makes a Python program call the function that its project names as the script, if the plain file
// gives no reply and the call does better.
func (b *builder) callScriptIfBetter(ctx context.Context, c intake.Candidate, compiled toolchain.Compiled) error {
	if !compiled.HasScript() {
		return nil
	}
	prepared, err := compiled.Prepare(ctx, "")
	if err != nil {
		return err
	}
	program := b.programOf(prepared)
	if replies, err := b.replies(ctx, c, program); replies || err != nil {
		return err
	}
	// If neither way gives a reply, the points are 0, and the question is only which failure to report. A file that
	// leaves its input unread has not made the call itself, so its fault is in the function.
	isNeverCalled := b.probe(ctx, b.runners[0], prepared.Spec) == endsWithoutReading
	var runErr error
	err = compiled.TryScript(func() (helps bool) {
		helps, runErr = b.replies(ctx, c, program)
		return helps || isNeverCalled
	})
	return cmp.Or(err, runErr)
}

// replies reports whether a program prints a reply in either dialect. Unlike a trial of the candidate, it does not
// record a timeout.
func (b builder) replies(ctx context.Context, c intake.Candidate, program grader.Program) (bool, error) {
	b.first, b.hanging = "", nil
	trial, err := b.screen(ctx, c, program, false /* score */)
	return trial.Answers, err
}
