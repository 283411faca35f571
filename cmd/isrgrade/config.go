package main

import (
	"cmp"
	"sync"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class"
	"isrgrade/grader/submission"
	"isrgrade/internal/dialect"
	"isrgrade/runner"
)

// readConfig returns the default configuration, overridden by --config and then by the other flags.
func readConfig(ctx *cli.Context) (config.Config, error) {
	track := ""
	if ctx.IsSet("track") {
		track = cmp.Or(ctx.String("track"), tracks.Default)
	}
	cfg, err := config.Load(ctx.String("config"), track)
	if err != nil {
		return cfg, err
	}
	applyFlags(ctx, &cfg)
	_, err = cfg.Validate()
	return cfg, err
}

// applyFlags overrides the configuration with the flags that were given.
func applyFlags(ctx *cli.Context, cfg *config.Config) {
	override := func(flag string, target *string) {
		if ctx.IsSet(flag) {
			*target = ctx.String(flag)
		}
	}
	override("track", &cfg.Track)
	override("title", &cfg.Title)
	override("roster", &cfg.Roster)
	if cfg.Roster != "" && ctx.Bool("print-config") {
		cfg.Roster = config.Absolute(cfg.Roster)
	}
	override("show", &cfg.Show)
	override("site", &cfg.Site)
	override("confine", &cfg.Confine)
	override("dialect", &cfg.Dialect)
	if !dialect.IsName(cfg.Dialect) { // it is the path of a file that describes a format
		cfg.Dialect = config.Absolute(cfg.Dialect)
	}
	if ctx.IsSet("cases") { // absolute, so that the printed configuration works from any folder
		cfg.Suites.Cases = config.Absolute(ctx.String("cases"))
	}
	if ctx.IsSet("hidden") {
		cfg.Suites.Hidden = config.Hidden{Dir: config.Absolute(ctx.String("hidden"))}
	}
	if ctx.IsSet("hidden-seed") {
		seed := ctx.Uint64("hidden-seed")
		cfg.Suites.Hidden.Seed = &seed
	}
	if ctx.IsSet("random") {
		cfg.Suites.Random.Count = ctx.Int("random")
	}
	if ctx.IsSet("seed") {
		cfg.Suites.Random.Seed = ctx.Uint64("seed")
	}
	if ctx.IsSet("strict") {
		cfg.Strict = ctx.Bool("strict")
	}
	if ctx.IsSet("locate") {
		cfg.Locate = ctx.Bool("locate")
	}
	if ctx.IsSet("allow-read") {
		cfg.AllowRead = nil
		for _, path := range ctx.StringSlice("allow-read") {
			if path != "" { // "" forgets the paths of the last run
				cfg.AllowRead = append(cfg.AllowRead, config.Absolute(path))
			}
		}
	}
	if ctx.IsSet("jobs") {
		cfg.Jobs = ctx.Int("jobs")
	}
	if ctx.IsSet("timeout") {
		cfg.Limits.CPU = ctx.Duration("timeout").String()
		cfg.Limits.Wall = runner.WallFor(ctx.Duration("timeout")).String()
	}
}

// classGrader returns the settings and the Grader for other people's submissions. The commands "batch"
// and "check --config" both call it, so that they give the same score.
func classGrader(ctx *cli.Context, cfg config.Config, entries []class.Entry) (config.Settings, submission.Grader, error) {
	// If most submissions are folders of the course "Build Kafka", default to its dialect (its format).
	if track, _ := config.FindTrack(cfg.Track); cfg.Dialect == "" && track.Dialects != nil && class.MostlyCourse(entries) {
		cfg.Dialect = dialect.Course
	}
	settings, err := cfg.Settings(ctx.Context)
	if err != nil {
		return settings, submission.Grader{}, err
	}
	tools, err := sharedToolchain(cfg.AllowRead)
	return settings, submission.Grader{
		Suite: settings.Suite, Options: settings.Options, Seed: settings.Seed, Version: version, Toolchain: tools,
		// These recognize a program that was written for another track or dialect.
		Elsewhere:     sync.OnceValues(func() ([]submission.OtherTrack, error) { return config.OtherTracks(cfg.Track) }),
		OtherCommands: sync.OnceValue(func() []string { return config.OtherCommands(cfg.Track) }),
		OtherDialect:  config.OtherDialect(cfg.Track, settings.Suite),
	}, err
}
