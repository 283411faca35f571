package submission

import (
	"context"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/internal/intake"
	"isrgrade/runner/toolchain"
)

// addMissingSources lets a run decide whether a script has crashed because it did not find its modules. It repeats the
// crashed case with more access to the sources. If that changes the outcome, later builds get this access too, and the
// result is true.
func (p *pipeline) addMissingSources(
	ctx context.Context, c intake.Candidate, built toolchain.Prepared, runs grader.Runs,
) bool {
	input, stderr := runs.FirstCrash()
	if input == nil {
		return false
	}
	for _, options := range built.WithMoreSources(p.Toolchain, c.Submission.Path, stderr) {
		second := builder{Grader: p.Grader, runners: p.runners, variants: p.variants}
		second.Toolchain = options
		// The build fails if, for example, the sources exceed the limits of a submission.
		extended := second.build(ctx, c)
		helps := extended.err == nil && p.outputOf(ctx, built, input) != p.outputOf(ctx, extended.Prepared, input)
		second.close()
		if helps {
			p.Toolchain = options
			return true
		}
	}
	return false
}

// outputOf returns all that a program prints for an input, without the path of its build folder.
func (p *pipeline) outputOf(ctx context.Context, program toolchain.Prepared, input []byte) string {
	outcome, _ := p.runners[0].Run(ctx, program.Spec, input, p.retryOptions(true /* timedOut */).Limits)
	return strings.ReplaceAll(string(outcome.Stdout)+string(outcome.Stderr), program.Folder, "")
}
