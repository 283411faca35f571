// Package mistakescmd implements "isrgrade mistakes".
package mistakescmd

import (
	"errors"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/reference"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "mistakes",
		Usage:     "list the known mistakes, or explain one",
		ArgsUsage: "[ID]",
		Description: "Without ID, lists all known mistakes. With ID, describes that mistake, why it is easy to " +
			"make and what is correct, and shows a short trace that exposes it. ID may also be a rule that a " +
			"report names.\n\n" +
			"Example: isrgrade mistakes no-second-branch",
		Flags:        []cli.Flag{cmdflag.Config(), cmdflag.Track(), cmdflag.Dialect()},
		BashComplete: cmdflag.Completer(c, cmdflag.TrackWords(c, cmdflag.MistakeIDs), nil),
		Action:       c.Buffered(showMistakes),
	}
}

func showMistakes(c *console.Console, ctx *cli.Context, out io.Writer) error {
	_, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	switch ctx.NArg() {
	case 0:
		display.Mistakes(out, &track.Track)
		return nil
	case 1:
		return display.MistakeByID(ctx.Context, display.Output{Writer: out}, track, ctx.Args().First())
	default:
		// The words may be a common name, such as "early rejoin".
		_, err := track.ParseMutations(strings.Join(ctx.Args().Slice(), " "))
		unknown, ok := errors.AsType[reference.UnknownMistakeError](err)
		if ok && unknown.Near != "" && track.EntryOf(ctx.Args().First()) < 0 {
			return err
		}
		return usage.Errorf("%d ids given; give one, or none to list all", ctx.NArg())
	}
}
