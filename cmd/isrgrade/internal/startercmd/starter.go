// Package startercmd implements "isrgrade starter".
package startercmd

import (
	"cmp"
	"fmt"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/suggest"
)

// New returns the command.
func New(c *console.Console) *cli.Command {
	return &cli.Command{
		Name:      "starter",
		Usage:     "print or save a program to start from",
		ArgsUsage: "LANGUAGE",
		Description: "A starter already reads the commands and prints replies. You add the rules, which `isrgrade handout` prints.\n\n" +
			"Languages: " + starter.Names() + "\n\n" +
			"Example: isrgrade starter python -o leader.py",
		Flags: []cli.Flag{
			cmdflag.Config(), cmdflag.Track(),
			cmdflag.Dialect(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "save it as `FILE`, which must not exist yet"},
		},
		BashComplete: cmdflag.Completer(c, starter.Languages, nil),
		Action:       c.Action(run),
	}
}

func run(c *console.Console, ctx *cli.Context) error {
	if ctx.NArg() != 1 {
		return usage.Errorf("give one language: %s", starter.Names())
	}
	// A later check of the saved starter will use the isrgrade.yaml of the folder that the starter is saved in. Read the
	// same settings here, so that the starter has the same track and dialect.
	cfg, err := setup.ReadConfig(ctx, setup.Sources{Near: filepath.Dir(ctx.String("output"))})
	if err != nil {
		return err
	}
	cfg.DefaultDialect = config.DialectOfFolder(".")
	setup.NoteOtherTrack(c, cfg)
	track, err := cfg.Exercise()
	if err != nil {
		return err
	}
	name, text, err := setup.Starter(ctx, ctx.Args().First(), &track.Track)
	if err != nil {
		return err
	}
	if output := ctx.String("output"); output != "" {
		if err := c.SaveNewOutput(output, text); err != nil {
			return err
		}
		fmt.Fprintf(c.Stderr, "To read the exercise: %s\n", setup.ReadHandoutCommand(ctx))
		fmt.Fprintf(c.Stderr, "%s is written. Next: %s\n", output, checkStarterCommand(ctx, cfg, track.Track, output))
		return nil
	}
	if _, err := c.Stdout.Write(text); err != nil {
		return fmt.Errorf("write the starter: %w", err)
	}
	fmt.Fprintf(c.Stderr, "To read the exercise: %s\n", setup.ReadHandoutCommand(ctx))
	fmt.Fprintf(c.Stderr, "Save it as %s, then: %s\n", name, checkStarterCommand(ctx, cfg, track.Track, name))
	return nil
}

// checkStarterCommand returns the command that checks a starter once it is saved in the given file. The command includes
// --dialect only if check would not choose the starter's dialect by itself. It does choose
// it if the dialect comes from isrgrade.yaml, or is the default both in the current directory and in the file's folder.
func checkStarterCommand(ctx *cli.Context, cfg config.Config, track cases.Track, file string) string {
	words := append(cmdflag.Given(ctx, "config"), cmdflag.TrackArgs(cfg)...)
	dialect := cmp.Or(cfg.Dialect, cfg.DefaultDialect)
	isFound := dialect == cfg.DefaultDialect && dialect == config.DialectOfFolder(filepath.Dir(file))
	if cfg.PublicFile() != "" || cfg.SettingsFile() != "" {
		isFound = !ctx.IsSet("dialect")
	}
	if track.Dialects != nil && !isFound {
		words = append(words, "--dialect", dialect)
	}
	if !ctx.IsSet("output") {
		return suggest.Example("check %s %s", words, file)
	}
	return suggest.Command("check %s %s", words, file)
}
