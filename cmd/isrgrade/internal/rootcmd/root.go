// Package rootcmd lists the commands of isrgrade, and handles what they have in common: the global flags, the help,
// and errors in the command line.
package rootcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/fatih/color"
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/autogradecmd"
	"isrgrade/cmd/isrgrade/internal/batchcmd"
	"isrgrade/cmd/isrgrade/internal/casescmd"
	"isrgrade/cmd/isrgrade/internal/checkcmd"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/completioncmd"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/decidecmd"
	"isrgrade/cmd/isrgrade/internal/doctorcmd"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/expectcmd"
	"isrgrade/cmd/isrgrade/internal/explaincmd"
	"isrgrade/cmd/isrgrade/internal/exportcmd"
	"isrgrade/cmd/isrgrade/internal/gencmd"
	"isrgrade/cmd/isrgrade/internal/gradescmd"
	"isrgrade/cmd/isrgrade/internal/handoutcmd"
	"isrgrade/cmd/isrgrade/internal/initcmd"
	"isrgrade/cmd/isrgrade/internal/mancmd"
	"isrgrade/cmd/isrgrade/internal/mergecmd"
	"isrgrade/cmd/isrgrade/internal/mistakescmd"
	"isrgrade/cmd/isrgrade/internal/startercmd"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/cmd/isrgrade/internal/versioncmd"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
)

// Run executes one command line and returns the exit status.
func Run(ctx context.Context, c *console.Console, args []string) int {
	app := New(c)
	var helpErr error // the callback cannot return an error
	app.CommandNotFound = func(ctx *cli.Context, name string) { helpErr = helpNotFound(ctx, name) }
	args, err := joinCaseFiles(args)
	if err == nil {
		c.Args = flagsFirst(app, args)
		err = app.RunContext(ctx, c.Args)
	}
	err = cmp.Or(err, helpErr)
	if err != nil && !errors.Is(err, exit.ErrNotPassed) {
		fmt.Fprintf(c.Stderr, "isrgrade: %s\n", exit.Message(ctx, err))
	}
	return exit.Status(ctx, err)
}

// New returns the root command.
func New(c *console.Console) *cli.App {
	app := &cli.App{
		Name:    "isrgrade",
		Usage:   "grade programs that act as the leader of one Kafka partition",
		Version: console.Version,
		Description: "To read an exercise, start it and check your program:\n\n" +
			"   isrgrade handout\n" +
			"   isrgrade starter python -o leader.py\n" +
			"   isrgrade check leader.py\n\n" +
			"For help on a command: isrgrade COMMAND --help\n\n" +
			"Exit status: 0 if every case passed, 1 if some failed, 2 for wrong usage or an invalid " +
			"trace, 3 if the grader itself failed.",
		Flags: []cli.Flag{
			cmdflag.Toggle("no-color", "turn colors off (setting NO_COLOR does the same)"),
			cmdflag.Toggle("debug", "log tools, commands, fallbacks and times to standard error"),
		},
		Before: func(ctx *cli.Context) error {
			if ctx.Bool("no-color") {
				color.NoColor = true
			}
			if ctx.Bool("debug") {
				c.Stderr = &console.SyncWriter{Out: c.Stderr}
				ctx.Context = debuglog.NewContext(ctx.Context, c.Stderr)
			}
			return nil
		},
		Commands: slices.Concat(
			commandsFor("For students",
				checkcmd.New(c), handoutcmd.New(c), startercmd.New(c), explaincmd.New(c), mistakescmd.New(c)),
			commandsFor("For instructors",
				initcmd.New(c), batchcmd.New(c), decidecmd.New(c), gradescmd.New(c), exportcmd.New(c),
				mergecmd.New(c), autogradecmd.New(c)),
			commandsFor("For authors of cases",
				gencmd.New(c), casescmd.New(c), expectcmd.New(c)),
			commandsFor("For everyone",
				doctorcmd.New(c), completioncmd.New(c), mancmd.New(c), versioncmd.New(c)),
		),
		Action:               noCommand,
		EnableBashCompletion: true,
		Reader:               c.Stdin,
		Writer:               c.Stdout,
		ErrWriter:            c.Stderr,
		HideHelpCommand:      true,
		OnUsageError:         func(ctx *cli.Context, err error, _ bool) error { return usageError(c, ctx, err) },
		ExitErrHandler:       func(*cli.Context, error) {}, // Run sets the exit status instead
	}
	setUpCommands(c, app.Commands)
	return app
}

// noCommand shows the help, or returns an error for an unknown command.
func noCommand(ctx *cli.Context) error {
	name := ctx.Args().First()
	if name == "help" && ctx.NArg() > 1 {
		return cli.ShowCommandHelp(ctx, ctx.Args().Get(1))
	}
	if name == "" || name == "help" {
		return cli.ShowAppHelp(ctx)
	}
	if slices.Contains([]string{"test", "tests", "run", "run_tests", "run-tests"}, name) {
		return usage.Errorf("%q is not a command; to test your program: %s", name,
			suggest.Example("check %s", ctx.Args().Tail()))
	}
	if slices.Contains([]string{"grade", "score", "mark", "judge"}, name) && !isGradesCommand(ctx) {
		return usage.Errorf("%q is not a command; `%s` grades one program, and `%s` a class", name,
			suggest.Example("check PROGRAM"), suggest.Example("batch FOLDER -o graded"))
	}
	if meant := usualCommand(name); meant != "" {
		return usage.Errorf("%q is not a command; %s", name, meant)
	}
	if _, err := os.Stat(name); err == nil {
		return usage.Errorf("%q is not a command; to check a program: %s", name, suggest.Command("check %s", ctx.Args().Slice()))
	}
	for _, command := range ctx.App.VisibleCommands() {
		if findFlag(command.Flags, name) != nil {
			return usage.Errorf("%q is a flag, not a command: %s", name, suggest.Example("%s %s", command.Name, "--"+name))
		}
	}
	return unknownCommand(ctx.Command, name)
}

// usualCommand returns the advice for a command that users know from other tools, or "".
func usualCommand(name string) string {
	switch name {
	case "generate", "generator":
		return "to write random cases: " + suggest.Example("gen -o FOLDER")
	case "diff", "compare":
		return "to compare your output with the right one: " + suggest.Example("check --diff PROGRAM")
	case "fuzz", "stress":
		return "to try random cases: " + suggest.Example("check --random 100 PROGRAM")
	case "list", "ls":
		return "`" + suggest.Command("cases") + "` lists the cases, and `" + suggest.Command("mistakes") + "` the mistakes"
	}
	return ""
}

// isGradesCommand reports whether the second word is a subcommand of "grades", so that the first is a typo.
func isGradesCommand(ctx *cli.Context) bool {
	return slices.Contains(cmdflag.CommandNames(ctx.App.Command("grades")), ctx.Args().Get(1))
}

// helpNotFound is the CommandNotFound callback. The cli package calls it when it looks for the help of a subcommand called
// name and finds none. That happens for an argument that is given together with --help, and for an unknown word after a
// command that has subcommands but no action of its own, as in "isrgrade grades foo".
func helpNotFound(ctx *cli.Context, name string) error {
	if command := ctx.Command; len(command.Subcommands) > 0 && command.ArgsUsage == "" {
		return unknownCommand(command, name)
	}
	// The command takes arguments and name is one of them, as in "isrgrade check leader.py --help". Show the command's help.
	return cli.ShowCommandHelp(ctx.Lineage()[1], ctx.Command.Name)
}

// unknownCommand returns the error for a name that is not among the subcommands of parent.
func unknownCommand(parent *cli.Command, name string) error {
	names := cmdflag.CommandNames(parent)
	return usage.Errorf("%q is not a command of %s%s; the commands are %s", name, parent.HelpName,
		usage.DidYouMean(reference.Nearest(name, names)), strings.Join(names, ", "))
}
