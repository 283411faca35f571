package main

import (
	"bufio"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/traceinput"
)

func (c *console) explainCommand() *cli.Command {
	return &cli.Command{
		Name:      "explain",
		Usage:     "explain the correct reply to each command of a trace",
		ArgsUsage: "[TRACE]",
		Description: "For each command, shows which rules apply, with the numbers filled in, and the correct " +
			"reply. TRACE is a file or the name of a built-in case; without it, standard input is " +
			"read.\n\n" +
			"Example: isrgrade explain trace.txt\n" +
			"         isrgrade explain exactly-lag-max",
		Flags:        []cli.Flag{trackFlag(), dialectFlag()},
		BashComplete: c.completing(nil, map[string]func() []string{"track": tracks.IDs}),
		Action: func(ctx *cli.Context) error {
			out := bufio.NewWriterSize(c.out, outputBufferSize)
			err := c.readTrace(ctx, func(in *traceinput.Trace) error {
				explaining := display.NewExplainer(out, in.Track.Model, in.Config)
				for in.Next() {
					explaining.Step(in.Step())
				}
				return nil
			})
			if err != nil {
				return err
			}
			return flush(out)
		},
	}
}
