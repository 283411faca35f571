// Package expectcmd implements "isrgrade expect".
package expectcmd

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/traceinput"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "expect",
		Usage:     "print the correct replies to a trace",
		ArgsUsage: "[TRACE]",
		Description: "A trace is a program's input: a header and a list of commands. TRACE is a file or the " +
			"name of a built-in case; without it, standard input is read. The handout's format and " +
			"the course's are both recognized.\n\n" +
			"With --mistake, the replies are those of a program that makes that mistake. A wrong reply in the " +
			"trace gets a warning.\n\n" +
			"Example: isrgrade expect --mistake no-second-branch trace.txt\n" +
			"         isrgrade expect --inline trace.txt -o trace.txt",
		Flags: []cli.Flag{
			&cli.StringSliceFlag{Name: "mistake", Usage: "make the mistake `ID` (repeatable; see isrgrade mistakes)"},
			cmdflag.Toggle("inline", "print the whole trace, with its comments and its replies as > lines: a case"),
			&cli.StringFlag{
				Name: "output", Aliases: []string{"o"},
				Usage: "write to `FILE`; that may be NAME.out for NAME.in or, with --inline, the trace itself",
			},
			cmdflag.Config(), cmdflag.Track(), cmdflag.Dialect(),
		},
		BashComplete: cmdflag.Completer(c, nil, map[string]func() []string{
			"mistake": cmdflag.TrackWords(c, cmdflag.MistakeIDs),
		}),
		Action: c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	cfg, err := setup.ReadConfig(ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	setup.NoteOtherTrack(c, cfg)
	// Look up the mistakes in the track's full catalogue, ignoring --dialect. A dialect (a variant of the
	// exercise with its own format) may accept some mistakes as correct, and its catalogue omits those.
	handout, _ := tracks.Find(cfg.Track) // the track in its default format, that of the handout
	mutations, err := handout.ParseMutations(ctx.StringSlice("mistake")...)
	if err != nil {
		return err
	}
	write := func(w io.Writer) error {
		out := bufio.NewWriterSize(w, console.BufferSize)
		err := traceinput.Read(c, ctx, cfg, func(trace *traceinput.Stream) error {
			printer := replyPrinter{trace: trace, out: out, warnings: c.Stderr, inline: ctx.Bool("inline")}
			return printer.print(handout.NewSimulator(mutations...))
		})
		if err != nil {
			return err
		}
		return console.Flush(out)
	}
	name := ctx.String("output")
	if name == "" || name == "-" {
		return write(c.Stdout)
	}
	if err := save(ctx, cfg, name, write); err != nil {
		return err
	}
	fmt.Fprintf(c.Stderr, "Written to %s.\n", textfmt.Visible(name))
	return nil
}

// save writes the output to the named file, which stays as it was after any error.
func save(ctx *cli.Context, cfg config.Config, name string, write func(io.Writer) error) error {
	var traceErr error // it has its own message, unlike an error of the file system
	keepError := func(w io.Writer) error {
		traceErr = write(w)
		return traceErr
	}
	trace := traceinput.File(ctx.Args().First())
	if isOwnOutput(ctx, trace, name) {
		err := outfile.Rewrite(name, keepError)
		return cmp.Or(traceErr, usage.CannotWrite(name, err))
	}
	file, err := outfile.Inputs{trace, cfg.DialectFile()}.Report("--output", name)
	if err != nil {
		return err
	}
	err = file.Stream(keepError)
	return cmp.Or(traceErr, usage.CannotWrite(name, err))
}

// isOwnOutput reports whether the existing file name is where the replies to a trace belong. With --inline, that is the
// trace itself. Otherwise it is NAME.out for NAME.in, unless a compiler has written that file.
func isOwnOutput(ctx *cli.Context, trace, name string) bool {
	if ctx.Bool("inline") {
		return osfile.IsFile(trace) && osfile.SameFile(trace, name)
	}
	stem, isPair := strings.CutSuffix(trace, ".in")
	if !isPair || ctx.IsSet("mistake") || !cases.IsOutputFile(name) || !osfile.IsFile(name) {
		return false
	}
	text, err := inputfile.Read(name, cases.MaxFileSize)
	return err == nil && !bytes.ContainsRune(text, 0) && osfile.SameFile(stem+filepath.Ext(name), name)
}

// maxWrongReplies limits the warnings about a trace file that states wrong replies. After this many warnings, the replies of
// the remaining commands are not checked.
const maxWrongReplies = 10

// replyPrinter prints the replies to a trace, command by command.
type replyPrinter struct {
	trace    *traceinput.Stream
	out      io.Writer
	warnings io.Writer
	inline   bool // whether to print the trace's header, commands and comments along with the replies
}

func (p *replyPrinter) print(simulator reference.Simulator) error {
	correct := p.trace.Track.NewSimulator()
	correct.Begin(p.trace.Config)
	simulator.Begin(p.trace.Config)
	if p.inline {
		intro, _ := p.trace.Comments()
		fmt.Fprint(p.out, &cases.Trace{Model: p.trace.Track.Model, Config: *p.trace.Config, Intro: intro})
	}
	var reply reference.Reply
	for wrong := 0; p.trace.Next(); {
		step := p.trace.Step()
		correct.Step(&step.Command, &reply)
		if len(step.Replies) > 0 && wrong < maxWrongReplies {
			for _, problem := range step.CheckReplies(p.trace.Name, p.lines(&reply)) {
				fmt.Fprintf(p.warnings, "warning: %s\n", problem)
				wrong++
			}
		}
		simulator.Step(&step.Command, &reply)
		if err := p.printStep(step, p.lines(&reply)); err != nil {
			return fmt.Errorf("write the replies: %w", err)
		}
	}
	if _, trailing := p.trace.Comments(); p.inline {
		return p.printLines("#", trailing)
	}
	return nil
}

func (p *replyPrinter) lines(reply *reference.Reply) []string {
	lines := p.trace.Track.Grammar.Lines(p.trace.Config, reply)
	for i, line := range lines {
		lines[i] = p.trace.Track.InDialect(line)
	}
	return lines
}

func (p *replyPrinter) printStep(step *cases.Step, replies []string) error {
	if !p.inline {
		return p.printLines("", replies)
	}
	command := p.trace.Track.InDialect(string(p.trace.Track.Grammar.AppendCommand(nil, p.trace.Config, &step.Command)))
	return cmp.Or(p.printLines("#", step.Comments), p.printLines("", []string{command}), p.printLines("> ", replies))
}

func (p *replyPrinter) printLines(prefix string, lines []string) error {
	for _, line := range lines {
		if _, err := io.WriteString(p.out, prefix+line+"\n"); err != nil {
			return err
		}
	}
	return nil
}
