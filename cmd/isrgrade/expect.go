package main

import (
	"bufio"
	"fmt"
	"io"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
)

func (c *console) expectCommand() *cli.Command {
	return &cli.Command{
		Name:      "expect",
		Usage:     "print the correct replies to a trace",
		ArgsUsage: "[TRACE]",
		Description: "A trace is a program's input: a header and a list of commands. TRACE is a file or the " +
			"name of a built-in case; without it, standard input is read. The handout's format and " +
			"the course's are both recognized.\n\n" +
			"With --mistake, the replies are those of a program that makes that mistake.\n\n" +
			"Example: isrgrade expect --mistake no-second-branch trace.txt",
		Flags: []cli.Flag{
			&cli.StringSliceFlag{Name: "mistake", Usage: "make the mistake `ID` (repeatable; see isrgrade mistakes)"},
			trackFlag(), dialectFlag(),
		},
		BashComplete: c.completing(nil, map[string]func() []string{"mistake": c.mistakeNames, "track": tracks.IDs}),
		Action:       c.expect,
	}
}

// outputBufferSize is large enough to hold all replies to a trace of ordinary size. If such a trace
// turns out to be malformed, the buffer is never flushed, so the user sees the error without partial
// output.
const outputBufferSize = 1 << 20

func (c *console) expect(ctx *cli.Context) error {
	track, err := trackOf(ctx)
	if err != nil {
		return err
	}
	// Look up the mistakes in the track's full catalogue, ignoring --dialect. A dialect (a variant of the
	// exercise with its own format) may accept some mistakes as correct, and its catalogue omits those.
	handout, _ := tracks.Find(track.ID)
	made, err := handout.ParseMutations(ctx.StringSlice("mistake")...)
	if err != nil {
		return err
	}
	out := bufio.NewWriterSize(c.out, outputBufferSize)
	if err := c.readTrace(ctx, func(in *traceStream) error { return in.writeReplies(out, handout.NewPlayer(made...)) }); err != nil {
		return err
	}
	return flush(out)
}

// buffered returns an action that calls write with a buffered standard output.
func (c *console) buffered(write func(*cli.Context, io.Writer) error) cli.ActionFunc {
	return func(ctx *cli.Context) error {
		out := bufio.NewWriter(c.out)
		if err := write(ctx, out); err != nil {
			return err
		}
		return flush(out)
	}
}

func flush(out *bufio.Writer) error {
	if err := out.Flush(); err != nil {
		return fmt.Errorf("write the output: %w", err)
	}
	return nil
}
