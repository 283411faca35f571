package main

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/cmd/isrgrade/internal/usage"
)

func (c *console) genCommand() *cli.Command {
	return &cli.Command{
		Name:  "gen",
		Usage: "generate new random test cases",
		Description: "The cases are chosen so that each known mistake fails one of them, and no two mistakes " +
			"give the same output on all of them. If that fails although a trace of the stage could do it, the " +
			"cases are still written and the exit status is 1. The same seed and flags give the same files on every " +
			"machine.\n\n" +
			"Example: isrgrade gen --seed 7 -o my-traces\n" +
			"         isrgrade check --cases my-traces leader.py\n" +
			"         isrgrade gen --seed 7 --count 20 --pairs -o tests",
		Flags: []cli.Flag{
			seedFlag(),
			&cli.IntFlag{Name: "count", Usage: "`NUMBER` of traces", DefaultText: "as few as needed"},
			&cli.StringFlag{Name: "stage", Usage: "use only the rules up to and including the stage `ID`"},
			&cli.StringSliceFlag{Name: "mistakes", Usage: "choose the cases for the mistakes `ID,...` only; they may expose others too"},
			&cli.IntFlag{Name: "followers", Usage: "`NUMBER` of followers in every trace", DefaultText: "mixed"},
			&cli.IntFlag{Name: "commands", Usage: "at most this `NUMBER` of commands per trace", DefaultText: strconv.Itoa(gen.MaxCommands)},
			trackFlag(), dialectFlag(),
			&cli.StringFlag{Name: "output", Aliases: []string{"o"}, Usage: "write the cases to `DIR`"},
			toggle("pairs", "write 1.in, 1.out, 2.in, ... for another judge; always on in a dialect other than handout"),
		},
		BashComplete: c.completer(nil, map[string]func() []string{"stage": c.trackWords(stageIDs), "mistakes": c.trackWords(mistakeIDs), "track": tracks.IDs}),
		Action:       c.gen,
	}
}

func (c *console) gen(ctx *cli.Context) error {
	if ctx.NArg() > 0 {
		return usage.Errorf("gen takes no argument, but %q is given; name the folder with -o", ctx.Args().First())
	}
	if ctx.String("output") == "" {
		return usage.Errorf("gen needs --output: the folder for the trace files, as in isrgrade gen -o my-traces")
	}
	track, err := trackOf(ctx)
	if err != nil {
		return err
	}
	options, err := genOptions(ctx, &track.Track)
	if err != nil {
		return err
	}
	result, err := gen.Suite(ctx.Context, &track, options)
	if is[*gen.OptionError](err) {
		return usage.Wrap(err)
	}
	if err != nil {
		return fmt.Errorf("generate the cases: %w", err)
	}
	defer c.cleanup.delayExit()()                        // Ctrl-C waits for this function to return
	asPairs := ctx.Bool("pairs") || track.Dialect != nil // N.in and N.out instead of trace files
	if err := export.WriteSuite(ctx.Context, ctx.String("output"), export.SuiteFiles(result.Cases, asPairs), &track.Track); err != nil {
		return err
	}
	display.Generated(c.stderr, ctx.String("output"), options.Seed, result)
	if track.Untargeted != "" {
		fmt.Fprintln(c.stderr, track.Untargeted)
	}
	for _, warning := range config.BeyondLimits(&track.Track, result.Cases) {
		fmt.Fprintln(c.stderr, warning, "Give a smaller --commands.")
	}
	if !ctx.IsSet("seed") {
		fmt.Fprintf(c.stderr, "to get these cases again, add --seed %d to the same command\n", options.Seed)
	}
	if !result.Complete() { // some mistake is not exposed, or not told apart from another
		return errNotPassed
	}
	return nil
}

func genOptions(ctx *cli.Context, track *cases.Track) (gen.Options, error) {
	for _, name := range []string{"count", "followers", "commands"} {
		if ctx.IsSet(name) && ctx.Int(name) == 0 {
			return gen.Options{}, usage.Errorf("--%s is 0; give 1 or more, or omit the flag", name)
		}
	}
	options := gen.Options{
		Seed: seedOf(ctx), Count: ctx.Int("count"), Followers: ctx.Int("followers"), Commands: ctx.Int("commands"),
	}
	if name := ctx.String("stage"); name != "" {
		stages, err := config.ChooseStages(track, []string{name})
		if err != nil {
			return options, err
		}
		options.Stage = stages[0]
	}
	if ids := strings.Join(ctx.StringSlice("mistakes"), ","); ids != "" {
		for id := range strings.SplitSeq(ids, ",") {
			mutations, err := track.ParseMutations(id)
			if err != nil {
				return options, err
			}
			options.Mistakes = append(options.Mistakes, mutations[0].Entry) // the mistake's index in the catalogue
		}
	}
	return options, nil
}
