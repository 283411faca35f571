package main

import (
	"cmp"
	"fmt"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/class"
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
	_, err = cfg.Check()
	return cfg, err
}

// applyFlags overrides the configuration with the flags that were given.
func applyFlags(ctx *cli.Context, cfg *config.Config) {
	takeString := func(flag string, target *string) {
		if ctx.IsSet(flag) {
			*target = ctx.String(flag)
		}
	}
	takeString("track", &cfg.Track)
	takeString("title", &cfg.Title)
	if takeString("roster", &cfg.Roster); cfg.Roster != "" && ctx.Bool("print-config") {
		cfg.Roster = config.Absolute(cfg.Roster)
	}
	takeString("show", &cfg.Show)
	takeString("confine", &cfg.Confine)
	takeString("dialect", &cfg.Dialect)
	if !dialect.IsName(cfg.Dialect) {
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
	if ctx.IsSet("jobs") {
		cfg.Jobs = ctx.Int("jobs")
	}
	if ctx.IsSet("timeout") {
		cfg.Limits.CPU = ctx.Duration("timeout").String()
		cfg.Limits.Wall = runner.WallFor(ctx.Duration("timeout")).String()
	}
}

// addRosterAndOverrides matches the submissions with the roster and with the overrides (the instructor's
// manual changes to grades). If this run specifies no roster or no configuration file, it reuses the
// roster or the overrides of the previous run, which the argument memory holds. The flag --roster ""
// discards the previous roster.
func (f *foundClass) addRosterAndOverrides(ctx *cli.Context, cfg config.Config, memory *class.Memory) (err error) {
	if cfg.Roster != "" || !ctx.IsSet("roster") {
		if f.students, err = memory.Roster(cfg.Roster); err != nil {
			if !ctx.IsSet("roster") && cfg.Roster != "" {
				err = fmt.Errorf("%s: %w", cfg.Where("roster"), err)
			}
			return err
		}
		if f.students != nil {
			f.gaps = f.students.Join(f.Entries)
		} else {
			f.gaps = memory.RestoreNames(f.Entries)
		}
	}
	f.gaps = class.TellTyped(f.Typed, f.students, f.gaps)
	if ctx.String("config") == "" {
		f.overrides, err = memory.KeepOverrides(f.Entries)
		return err
	}
	f.overrides, err = memory.ResolveOverrides(cfg.Overrides, f.Entries, f.students, f.gaps)
	memory.NoteChanges(f.overrides, f.Entries)
	return err
}
