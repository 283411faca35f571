package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/fatih/color"
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/debuglog"
)

// version is the release. The Makefile reads it from this line to name the archives.
const version = "1.1.0"

// console is where the command reads and writes.
type console struct {
	in   io.Reader
	out  io.Writer // for programs: results, traces, reports
	err  io.Writer // for people: progress, notes, errors
	args []string  // the command's name, then the flags of a command before its arguments

	cleanup cleanup
}

// syncWriter lets the log and the command write from several goroutines. It is not a
// terminal, so no progress line is drawn between the records.
type syncWriter struct {
	mutex sync.Mutex
	to    io.Writer
}

func (w *syncWriter) Write(text []byte) (int, error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.to.Write(text)
}

// run carries out one command line and gives the exit status.
func (c *console) run(ctx context.Context, args []string) int {
	app := newApp(c)
	c.args = flagsFirst(app, args)
	err := app.RunContext(ctx, c.args)
	if err != nil && err.Error() != "" {
		fmt.Fprintf(c.err, "isrgrade: %s\n", message(ctx, err))
	}
	return exitStatus(ctx, err)
}

func newApp(c *console) *cli.App {
	app := &cli.App{
		Name:    "isrgrade",
		Usage:   "grade programs that act as the leader of one Kafka partition",
		Version: version,
		Description: "To start an exercise and check your program:\n\n" +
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
				c.err = &syncWriter{to: c.err}
				ctx.Context = debuglog.To(ctx.Context, c.err)
			}
			return nil
		},
		Commands: []*cli.Command{
			c.checkCommand(),
			c.batchCommand(),
			c.mergeCommand(),
			c.gradesCommand(),
			c.expectCommand(),
			c.explainCommand(),
			c.genCommand(),
			c.casesCommand(),
			c.mistakesCommand(),
			c.starterCommand(),
			c.exportCommand(),
			c.autogradeCommand(),
			c.doctorCommand(),
			c.completionCommand(),
			c.manCommand(),
			c.versionCommand(),
		},
		Action:               c.noCommand,
		EnableBashCompletion: true,
		Reader:               c.in,
		Writer:               c.out,
		ErrWriter:            c.err,
		HideHelpCommand:      true,
		OnUsageError:         usageProblem,
		ExitErrHandler:       func(*cli.Context, error) {}, // run decides
	}
	for _, command := range app.Commands {
		command.HideHelpCommand = true // "help" may be a program's name
	}
	return app
}

// usageProblem words what the flag parser found.
func usageProblem(ctx *cli.Context, err error, _ bool) error {
	ownFlags := ""
	if ctx.Command.Name == "check" && strings.Contains(err.Error(), "not defined") {
		ownFlags = "; flags for your program go after --, as in: isrgrade check leader.py -- --fast"
	}
	if want := wantOf(ctx, err); want != "" {
		return usage.Errorf("%w: %s; see `%s --help`", err, want, ctx.Command.HelpName)
	}
	return usage.Errorf("%w%s; see `%s --help`%s", err, nearestFlag(ctx, err), ctx.Command.HelpName, ownFlags)
}

var unparsed = regexp.MustCompile(`^invalid value ".*" for flag -([a-z-]+): parse error$`)

// wantOf says what the value of a flag has to look like that cannot be read; "" where
// err is about something else.
func wantOf(ctx *cli.Context, err error) string {
	match := unparsed.FindStringSubmatch(err.Error())
	if match == nil {
		return ""
	}
	for _, flag := range ctx.Command.Flags {
		if !slices.Contains(flag.Names(), match[1]) {
			continue
		}
		switch flag.(type) {
		case *cli.DurationFlag:
			return "give a time with its unit, as in 5s or 500ms"
		case *cli.IntFlag, *cli.Uint64Flag:
			return "give a whole number"
		case *cli.Float64Flag:
			return "give a number"
		}
	}
	return ""
}

// nearestFlag suggests the flag that was meant; "" where err is about something else.
// The flag parser of the standard library gives the name in its words alone.
func nearestFlag(ctx *cli.Context, err error) string {
	const unknown = "flag provided but not defined: -"
	name, found := strings.CutPrefix(err.Error(), unknown)
	if !found {
		return ""
	}
	for _, flag := range ctx.Command.Flags { // the library knows nothing of beginnings
		for _, known := range flag.Names() {
			if len(name) > 1 && strings.HasPrefix(known, name) {
				return "; did you mean --" + known + "?"
			}
		}
	}
	if suggestion := cli.SuggestFlag(ctx.Command.Flags, name, true); suggestion != "" {
		return "; did you mean " + suggestion + "?"
	}
	return ""
}

func hasFlag(command *cli.Command, name string) bool {
	return slices.ContainsFunc(command.Flags, func(flag cli.Flag) bool { return slices.Contains(flag.Names(), name) })
}

// noCommand shows the help, or says that there is no such command.
func (c *console) noCommand(ctx *cli.Context) error {
	name := ctx.Args().First()
	if name == "help" && ctx.NArg() > 1 {
		return cli.ShowCommandHelp(ctx, ctx.Args().Get(1))
	}
	if name == "" || name == "help" {
		return cli.ShowAppHelp(ctx)
	}
	if _, err := os.Stat(name); err == nil {
		return usage.Errorf("%q is not a command; to check a program: isrgrade check %s", name, report.ShellWord(name))
	}
	var names []string
	for _, command := range ctx.App.VisibleCommands() {
		names = append(names, command.Name)
		if hasFlag(command, name) {
			return usage.Errorf("%q is a flag, not a command: isrgrade %s --%s", name, command.Name, name)
		}
	}
	// The library words its suggestion as a whole question.
	return usage.Errorf("%q is not a command; the commands are %s. %s", name, strings.Join(names, ", "), cli.SuggestCommand(ctx.App.Commands, name))
}
