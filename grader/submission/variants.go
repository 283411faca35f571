package submission

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// This file tries the variants of a build, such as a newer edition of Rust, on a program that fails a visible case.

// A failedRun is a visible case that the usual build has failed.
type failedRun struct {
	input   []byte
	outcome runner.Outcome
}

// switchVariantAfter is like [builder.switchVariant] for a program that has made the given runs.
func (b *builder) switchVariantAfter(ctx context.Context, c intake.Candidate, runs grader.Runs) (bool, error) {
	input, outcome := runs.WorstFailure()
	if input == nil {
		return false, nil
	}
	return b.switchVariant(ctx, c, &failedRun{input, outcome})
}

// switchVariant reports whether a variant of a candidate's build does better on the visible cases. Later builds then
// use that variant. If failed is not nil, a variant that behaves the same in that case is not tried on the others.
func (b *builder) switchVariant(ctx context.Context, c intake.Candidate, failed *failedRun) (bool, error) {
	usual := b.build(ctx, c)
	for _, name := range usual.Variants() {
		second := builder{Grader: b.Grader, runners: b.runners, name: b.name}
		second.variants = map[*toolchain.Program]string{c.Submission.Program: name}
		other := second.build(ctx, c)
		if toolchain.IsRefusal(other.err) {
			lacksTools := !errors.As(other.err, new(*toolchain.CompileError))
			if lacksTools && failed != nil && usual.NeedsVariant(name, failed.outcome.Stderr) {
				return false, other.err
			}
			continue
		}
		isBetter, err := b.doesBetter(ctx, c, other, usual, failed)
		second.close()
		if isBetter {
			maps.Copy(second.variants, b.variants)
			b.close()
			b.variants = second.variants
		}
		if isBetter || err != nil {
			return isBetter, err
		}
	}
	return false, nil
}

// doesBetter reports whether the other build of a candidate gets more points on the visible cases than the usual one,
// or prints replies while the usual one prints none.
func (b builder) doesBetter(
	ctx context.Context, c intake.Candidate, other, usual builtProgram, failed *failedRun,
) (bool, error) {
	if other.err != nil {
		return false, other.err
	}
	if failed != nil {
		got, err := b.runners[0].Run(ctx, other.Spec, failed.input, b.retryOptions(true /* timedOut */).Limits)
		isLimited := got.Ending != runner.Exited && got.Ending != runner.Signaled
		endsAlike := got.Ending == failed.outcome.Ending && got.ExitCode == failed.outcome.ExitCode
		if err != nil || isLimited {
			return false, err
		}
		if endsAlike { // grading has not kept the output, so the usual build must run again
			again, err := b.runners[0].Run(ctx, usual.Spec, failed.input, b.retryOptions(true /* timedOut */).Limits)
			if err != nil || bytes.Equal(got.Stdout, again.Stdout) {
				return false, err
			}
		}
	}
	// Both trials end at their first timeout, and neither records it.
	b.first, b.hanging = "", nil
	after, afterErr := b.screen(ctx, c, other.program, true /* score */)
	b.hanging = nil
	before, beforeErr := b.screen(ctx, c, usual.program, true /* score */)
	if err := cmp.Or(afterErr, beforeErr); err != nil {
		return false, err
	}
	return after.Score > before.Score || after.Answers && !before.Answers, nil
}
