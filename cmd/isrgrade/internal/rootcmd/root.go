package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/fatih/color"
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/debuglog"
	"isrgrade/reference"
)

// version is the release. The Makefile reads it from this line to name the archives.
const version = "1.11.0"

// console holds the standard streams and the state of one run of isrgrade. The commands are its methods.
type console struct {
	stdin  io.Reader
	stdout io.Writer // standard output: results, traces and reports
	stderr io.Writer // standard error: progress, notes and errors
	args   []string  // the command line, as reordered by flagsFirst

	cleanup cleanup
	// helpErr is the error of helpNotFound. That callback of the cli package has no return value, so it leaves its error
	// here for the method run.
	helpErr error
}

// run executes one command line and returns the exit status.
func (c *console) run(ctx context.Context, args []string) int {
	app := newApp(c)
	c.args = flagsFirst(app, args)
	err := app.RunContext(ctx, c.args)
	err = cmp.Or(err, c.helpErr)
	if err != nil && !errors.Is(err, errNotPassed) {
		fmt.Fprintf(c.stderr, "isrgrade: %s\n", errorMessage(ctx, err))
	}
	return exitStatus(ctx, err)
}

func newApp(c *console) *cli.App {
	app := &cli.App{
		Name:    "isrgrade",
		Usage:   "grade programs that act as the leader of one Kafka partition",
		Version: version,
		Description: "To read an exercise, start it and check your program:\n\n" +
			"   isrgrade handout\n" +
			"   isrgrade starter python -o leader.py\n" +
			"   isrgrade check leader.py\n\n" +
			"For help on a command: isrgrade COMMAND --help\n\n" +
			"Exit status: 0 if every case passed, 1 if some failed, 2 for wrong usage or an invalid " +
			"trace, 3 if the grader itself failed.",
		Flags: []cli.Flag{
			toggle("no-color", "turn colors off (setting NO_COLOR does the same)"),
			toggle("debug", "log tools, commands, fallbacks and times to standard error"),
		},
		Before: func(ctx *cli.Context) error {
			if ctx.Bool("no-color") {
				color.NoColor = true
			}
			if ctx.Bool("debug") {
				c.stderr = &syncWriter{out: c.stderr}
				ctx.Context = debuglog.NewContext(ctx.Context, c.stderr)
			}
			return nil
		},
		Commands: slices.Concat(
			commandsFor("For students", c.checkCommand(), c.handoutCommand(), c.starterCommand(), c.explainCommand(), c.mistakesCommand()),
			commandsFor("For instructors", c.initCommand(), c.batchCommand(), c.decideCommand(), c.gradesCommand(), c.exportCommand(), c.mergeCommand(), c.autogradeCommand()),
			commandsFor("For authors of cases", c.genCommand(), c.casesCommand(), c.expectCommand()),
			commandsFor("For everyone", c.doctorCommand(), c.completionCommand(), c.manCommand(), c.versionCommand()),
		),
		Action:               c.noCommand,
		CommandNotFound:      c.helpNotFound,
		EnableBashCompletion: true,
		Reader:               c.stdin,
		Writer:               c.stdout,
		ErrWriter:            c.stderr,
		HideHelpCommand:      true,
		OnUsageError:         c.usageError,
		ExitErrHandler:       func(*cli.Context, error) {}, // console.run sets the exit status instead
	}
	for _, command := range app.Commands {
		command.HideHelpCommand = true // in "isrgrade check help", "help" is the program to check
	}
	c.explainUsageErrors(app.Commands)
	return app
}

// noCommand shows the help, or returns an error for an unknown command.
func (c *console) noCommand(ctx *cli.Context) error {
	name := ctx.Args().First()
	if name == "help" && ctx.NArg() > 1 {
		return cli.ShowCommandHelp(ctx, ctx.Args().Get(1))
	}
	if name == "" || name == "help" {
		return cli.ShowAppHelp(ctx)
	}
	if slices.Contains([]string{"test", "tests", "run", "run_tests", "run-tests"}, name) {
		return usage.Errorf("%q is not a command; to test your program: %s", name,
			strings.Join(append([]string{"isrgrade", "check"}, program.ShellWords(ctx.Args().Tail())...), " "))
	}
	if _, err := os.Stat(name); err == nil {
		return usage.Errorf("%q is not a command; to check a program: isrgrade check %s", name, report.ShellWord(name))
	}
	for _, command := range ctx.App.VisibleCommands() {
		if findFlag(command.Flags, name) != nil {
			return usage.Errorf("%q is a flag, not a command: isrgrade %s --%s", name, command.Name, name)
		}
	}
	return unknownCommand(ctx.Command, name)
}

// helpNotFound is the CommandNotFound callback. The cli package calls it when it looks for the help of a subcommand called
// name and finds none. That happens for an argument that is given together with --help, and for an unknown word after a
// command that has subcommands but no action of its own, as in "isrgrade grades foo".
func (c *console) helpNotFound(ctx *cli.Context, name string) {
	if command := ctx.Command; len(command.Subcommands) > 0 && command.ArgsUsage == "" {
		c.helpErr = unknownCommand(command, name)
		return
	}
	// The command takes arguments and name is one of them, as in "isrgrade check leader.py --help". Show the command's help.
	c.helpErr = cli.ShowCommandHelp(ctx.Lineage()[1], ctx.Command.Name)
}

// commandNames returns the subcommands that the help of a command lists.
func commandNames(parent *cli.Command) []string {
	var names []string
	for _, command := range parent.VisibleCommands() {
		if command.Name != "help" { // the cli package adds a subcommand "help" by itself
			names = append(names, command.Name)
		}
	}
	return names
}

// unknownCommand returns the error for a name that is not among the subcommands of parent.
func unknownCommand(parent *cli.Command, name string) error {
	names := commandNames(parent)
	return usage.Errorf("%q is not a command of %s%s; the commands are %s", name, parent.HelpName,
		usage.DidYouMean(reference.Nearest(name, names)), strings.Join(names, ", "))
}
