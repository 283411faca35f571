package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner/toolchain"
)

// submission returns what to check: a program with its arguments, or the command after "--".
func (c *console) submission(ctx *cli.Context) (toolchain.Submission, error) {
	args := ctx.Args().Slice()
	if folder := toolchain.CourseAround("."); len(args) == 0 && folder != "" {
		return toolchain.Submission{Path: folder}, nil
	}
	if len(args) == 0 {
		return toolchain.Submission{}, usage.Errorf("no program given, and this is not a course folder (it has no %s); name the program, as in: isrgrade check leader.py", toolchain.CourseManifest)
	}
	if c.isCommandLine(ctx) {
		return toolchain.Submission{Command: args}, nil
	}
	own := args[1:]
	if len(own) > 0 && own[0] == "--" {
		own = own[1:]
	} else if err := program.CheckArgs(args[0], own); err != nil {
		return toolchain.Submission{}, err
	}
	return toolchain.Submission{Path: args[0], Args: own}, nil
}

// isCommandLine reports whether "--" precedes the first argument, which means that the arguments are a
// whole command to run. The flag parser drops a "--" in that position, so this looks at the raw
// arguments.
func (c *console) isCommandLine(ctx *cli.Context) bool {
	before := len(c.args) - ctx.NArg() - 1
	return before > 0 && c.args[before] == "--"
}
