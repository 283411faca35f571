package main

import (
	"bufio"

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
		BashComplete: c.completer(nil, map[string]func() []string{"mistake": c.trackWords(mistakeIDs), "track": tracks.IDs}),
		Action:       c.expect,
	}
}

func (c *console) expect(ctx *cli.Context) error {
	track, err := trackOf(ctx)
	if err != nil {
		return err
	}
	// Look up the mistakes in the track's full catalogue, ignoring --dialect. A dialect (a variant of the
	// exercise with its own format) may accept some mistakes as correct, and its catalogue omits those.
	handout, _ := tracks.Find(track.ID) // the track in its default format, that of the handout
	mutations, err := handout.ParseMutations(ctx.StringSlice("mistake")...)
	if err != nil {
		return err
	}
	out := bufio.NewWriterSize(c.stdout, outputBufferSize)
	err = c.readTrace(ctx, func(trace *traceStream) error { return trace.writeReplies(out, handout.NewPlayer(mutations...)) })
	if err != nil {
		return err
	}
	return flush(out)
}
