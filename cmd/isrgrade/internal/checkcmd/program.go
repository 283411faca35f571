package checkcmd

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// programToCheck returns what to check: a program with its arguments, or the command after "--".
func programToCheck(c *console.Console, ctx *cli.Context) (toolchain.Submission, error) {
	args := ctx.Args().Slice()
	if len(args) == 0 {
		folder, err := program.CurrentFolder()
		return toolchain.Submission{Path: folder}, err
	}
	if isCommandLine(c, ctx) {
		return toolchain.Submission{Command: args}, nil
	}
	args = append(cmdflag.ExpandWildcards(args[:1]), args[1:]...)
	_, isWholeFolder := cmdflag.WholeFolder(args)
	if main, found := program.AmongFiles(args, isWholeFolder); found {
		return toolchain.Submission{Path: main}, nil
	}
	path, programArgs := args[0], args[1:]
	if len(programArgs) > 0 && programArgs[0] == "--" {
		programArgs = programArgs[1:]
	} else if err := program.CheckArgs(c.Args[1:len(c.Args)-ctx.NArg()], path, programArgs); err != nil {
		return toolchain.Submission{}, err
	} else if len(programArgs) > 0 {
		c.PrintNotes([]string{"the program gets these words as its arguments: " + strings.Join(programArgs, " ")})
	}
	path, err := program.ResolveLesson(path)
	return toolchain.Submission{Path: program.WithMainMethod(path), Args: programArgs}, err
}

// isCommandLine reports whether "--" precedes the first argument, which means that the arguments are a
// whole command to run. The flag parser drops a "--" in that position, so this looks at the raw
// arguments.
func isCommandLine(c *console.Console, ctx *cli.Context) bool {
	before := len(c.Args) - ctx.NArg() - 1
	return before > 0 && c.Args[before] == "--"
}

// courseOf returns the course folder that contains a submission, or "". It returns an error if the
// folder belongs to a course other than "Build Kafka", unless the settings name a dialect.
func courseOf(cfg config.Config, submitted toolchain.Submission) (string, error) {
	folder := program.CourseFolder(submitted)
	// The error is ignored here, because the build reports an invalid manifest.
	course, _, _ := toolchain.ReadCourse(folder)
	if folder != "" && course.IsOther() && cfg.Dialect == "" {
		return "", usage.Errorf("%s", course.OtherNote())
	}
	return folder, nil
}

// programFiles returns the files that a submission names: its program or the sources in its folder, and its arguments.
func programFiles(submitted toolchain.Submission) []string {
	names := slices.Concat([]string{submitted.Path}, submitted.Command, submitted.Args)
	for _, source := range toolchain.Sources(submitted.Path, "", nil) {
		names = append(names, filepath.Join(submitted.Path, source))
	}
	return slices.DeleteFunc(names, func(name string) bool { return !osfile.IsFile(name) })
}
