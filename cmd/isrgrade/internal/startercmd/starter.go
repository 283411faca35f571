package main

import (
	"cmp"
	"embed"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/starter"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
)

//go:embed starters
var starters embed.FS

func (c *console) starterCommand() *cli.Command {
	return &cli.Command{
		Name:      "starter",
		Usage:     "print or save a program to start from",
		ArgsUsage: "LANGUAGE",
		Description: "A starter already reads the commands and prints replies. You add the rules, which `isrgrade handout` prints.\n\n" +
			"Languages: " + starterNames() + "\n\n" +
			"Example: isrgrade starter python -o leader.py",
		Flags: []cli.Flag{
			trackFlag(),
			dialectFlag(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "save it as `FILE`, which must not exist yet"},
		},
		BashComplete: c.completer(starter.Languages, map[string]func() []string{"track": tracks.IDs}),
		Action:       c.starter,
	}
}

func starterNames() string { return strings.Join(starter.Languages(), ", ") }

func (c *console) starter(ctx *cli.Context) error {
	if ctx.NArg() != 1 {
		return usage.Errorf("give one language: %s", starterNames())
	}
	// A later check of the saved starter will use the isrgrade.yaml of the folder that the starter is saved in. Read the
	// same settings here, so that the starter has the same track and dialect.
	cfg, err := readConfig(ctx, configSources{near: filepath.Dir(ctx.String("output"))})
	if err != nil {
		return err
	}
	cfg.DefaultDialect = config.DialectOfFolder(".")
	track, err := cfg.Exercise()
	if err != nil {
		return err
	}
	name, text, err := starterIn(ctx, ctx.Args().First(), &track.Track)
	if err != nil {
		return err
	}
	if output := ctx.String("output"); output != "" {
		if err := c.saveNewOutput(output, text); err != nil {
			return err
		}
		fmt.Fprintf(c.stderr, "To read the exercise: %s\n", readHandoutCommand(ctx))
		fmt.Fprintf(c.stderr, "%s is written. Next: %s\n", output, checkStarterCommand(ctx, cfg, track.Track, output))
		return nil
	}
	if _, err := c.stdout.Write(text); err != nil {
		return fmt.Errorf("write the starter: %w", err)
	}
	fmt.Fprintf(c.stderr, "To read the exercise: %s\n", readHandoutCommand(ctx))
	fmt.Fprintf(c.stderr, "Save it as %s, then: %s\n", name, checkStarterCommand(ctx, cfg, track.Track, name))
	return nil
}

// starterIn returns the file name and the text of a track's starter in a language.
func starterIn(ctx *cli.Context, language string, track *cases.Track) (name string, text []byte, err error) {
	language = strings.ToLower(language)
	source, found := starter.Find(language)
	if !found {
		return "", nil, usage.Errorf("there is no starter in %q; there are %s. The nearest is %s, and any other language works too: see `%s`",
			language, starterNames(), starter.Nearest(language), readHandoutCommand(ctx))
	}
	return source.InDialect(starters, *track)
}

// checkStarterCommand returns the command that checks a starter once it is saved in the given file. The command includes
// --dialect only if check would not choose the starter's dialect by itself. It does choose
// it if the dialect comes from isrgrade.yaml, or is the default both in the current directory and in the file's folder.
func checkStarterCommand(ctx *cli.Context, cfg config.Config, track cases.Track, file string) string {
	words := append([]string{"isrgrade", "check"}, trackArgs(cfg)...)
	dialect := cmp.Or(cfg.Dialect, cfg.DefaultDialect)
	isFound := dialect == cfg.DefaultDialect && dialect == config.DialectOfFolder(filepath.Dir(file))
	if cfg.PublicFile() != "" {
		isFound = !ctx.IsSet("dialect")
	}
	if track.Dialects != nil && !isFound {
		words = append(words, "--dialect", report.ShellWord(dialect))
	}
	return strings.Join(append(words, report.ShellWord(file)), " ")
}

// starterTexts returns the value of [submission.Grader.Starter] for a track.
func starterTexts(track cases.Track) func(file string) string {
	return func(file string) string {
		for _, source := range starter.Sources() {
			name, text, err := source.InDialect(starters, track)
			if err == nil && filepath.Ext(name) == filepath.Ext(file) {
				return string(text)
			}
		}
		return ""
	}
}
