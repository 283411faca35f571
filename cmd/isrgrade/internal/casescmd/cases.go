// Package casescmd implements "isrgrade cases".
package casescmd

import (
	"io"
	"io/fs"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/traceinput"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "cases",
		Usage:     "list the test cases, or print one",
		ArgsUsage: "[NAME]",
		Description: "Without NAME, lists all cases. With NAME, prints that case with its comments and the " +
			"correct replies. Add --input to get only the text that your program reads. In every exercise, the " +
			"NAME \"example\" is a short case to start from.\n\n" +
			"Example: isrgrade cases exactly-lag-max\n" +
			"         isrgrade cases exactly-lag-max --input | python3 leader.py",
		Flags: []cli.Flag{
			cmdflag.Config(), cmdflag.Cases(), cmdflag.Track(), cmdflag.Dialect(), cmdflag.Toggle("input", "print only the input of the case"),
		},
		Subcommands:  []*cli.Command{matrixCommand(c)},
		BashComplete: cmdflag.Completer(c, cmdflag.TrackWords(c, cmdflag.CaseNames), nil),
		Action:       c.Buffered(showCases),
	}
}

func showCases(c *console.Console, ctx *cli.Context, out io.Writer) error {
	cfg, track, err := setup.ReadExercise(c, ctx, setup.Sources{Near: "."})
	if err != nil {
		return err
	}
	// The first of the extra cases is often a copy of a built-in one, and the shell may have made an empty file for it.
	if ctx.NArg() == 1 && cfg.Suites.Extra != "" && !hasContent(cfg.Suites.Extra) {
		cfg.Suites.Extra = ""
	}
	found, err := setup.VisibleCasesOf(c, ctx, cfg, track)
	if err != nil {
		return err
	}
	switch ctx.NArg() {
	case 0:
		setup.NoteHiddenCases(c, cfg)
		display.Cases(out, found)
		return nil
	case 1:
		chosen, err := config.ChooseCases(&track.Track, found, []string{ctx.Args().First()})
		if err != nil {
			if ofCheck, ok := traceinput.FindCase(ctx, cfg, ctx.Args().First()); ok {
				chosen, err = []cases.Case{ofCheck}, nil
			}
		}
		if err != nil {
			return err
		}
		text := chosen[0].Trace.String()
		if ctx.Bool("input") {
			text = string(chosen[0].Trace.Input())
		}
		_, err = io.WriteString(out, text)
		return err
	default:
		return usage.Errorf("%d names given; give one case, or none to list all", ctx.NArg())
	}
}

// hasContent reports whether there is a file at or below path that is not empty.
func hasContent(path string) (found bool) {
	_ = filepath.WalkDir(osfile.RealPath(path), func(_ string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		if info, err := entry.Info(); err != nil || info.Size() > 0 {
			found = true
			return fs.SkipAll
		}
		return nil
	})
	return found
}
