package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/runner/toolchain"
)

// programToCheck returns what to check: a program with its arguments, or the command after "--".
func (c *console) programToCheck(ctx *cli.Context) (toolchain.Submission, error) {
	args := ctx.Args().Slice()
	if len(args) == 0 {
		folder, err := program.CurrentCourse()
		return toolchain.Submission{Path: folder}, err
	}
	if c.isCommandLine(ctx) {
		return toolchain.Submission{Command: args}, nil
	}
	path, own := args[0], args[1:]
	if len(own) > 0 && own[0] == "--" {
		own = own[1:]
	} else if err := program.CheckArgs(path, own); err != nil {
		return toolchain.Submission{}, err
	}
	path, err := program.ResolveLesson(path)
	return toolchain.Submission{Path: path, Args: own}, err
}

// isCommandLine reports whether "--" precedes the first argument, which means that the arguments are a
// whole command to run. The flag parser drops a "--" in that position, so this looks at the raw
// arguments.
func (c *console) isCommandLine(ctx *cli.Context) bool {
	before := len(c.args) - ctx.NArg() - 1
	return before > 0 && c.args[before] == "--"
}
