package submission

import (
	"context"
	"errors"
	"fmt"
	"os"

	"isrgrade/grader"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// toolchainOptions returns the options with which a submission is prepared. The check of the
// machine shares them, and so gets the same tools.
func (g Grader) toolchainOptions(ctx context.Context, submission toolchain.Submission) toolchain.Options {
	options := g.Toolchain
	options.Local = g.Local
	switch {
	case options.Tools == nil && g.Local:
		options.Tools = toolchain.ToolsFor(ctx, submission)
	case options.Tools == nil:
		options.Tools = toolchain.NewTools(os.Getenv("PATH"))
	}
	return options
}

// unprepared returns the result of a submission that Prepare refused with err.
func (g Grader) unprepared(ctx context.Context, on runner.Runner, prepared toolchain.Prepared, program grader.Program, err error) (grader.Result, error) {
	var compile *toolchain.CompileError
	var usage *toolchain.UsageError
	// A broken tool can also fail to start, or build nothing.
	if errors.As(err, &compile) || errors.As(err, &usage) && !usage.Machine {
		if fault := prepared.CheckMachine(ctx, on, g.Toolchain, g.Options.Limits); fault != nil {
			return g.failed(program, fault)
		}
	}
	if compile != nil {
		return g.signed(g.Suite.Unbuilt(program, failedBuild(compile))), nil
	}
	return g.failed(program, err)
}

// failed turns a fault of the machine into a judge_error, and returns any other error.
func (g Grader) failed(program grader.Program, err error) (grader.Result, error) {
	if machine := (*toolchain.MachineError)(nil); errors.As(err, &machine) {
		return g.signed(g.Suite.Faulty(program, machine)), nil
	}
	return grader.Result{}, fmt.Errorf("prepare %s: %w", program.Name, err)
}
