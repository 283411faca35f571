package main

import (
	"math/rand/v2"
	"net/url"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/runner"
)

// This file defines the flags that several commands share, and reads their values.

// toggle returns a boolean flag whose help omits the default.
func toggle(name, usage string) cli.Flag {
	return &cli.BoolFlag{Name: name, Usage: usage, DisableDefaultText: true}
}

func confineFlag() cli.Flag {
	return &cli.StringFlag{Name: "confine", Value: runner.LevelAuto.String(), Usage: "`LEVEL` of confinement (the sandbox): full, restricted, limits, none or auto"}
}

func allowReadFlag() cli.Flag {
	return &cli.StringSliceFlag{Name: "allow-read", Usage: "let the program and its tools read `PATH` as well (repeatable)"}
}

func configFlag() cli.Flag {
	return &cli.StringFlag{Name: "config", Usage: "read the settings from the YAML `FILE`; flags override it"}
}

func freshFlag() cli.Flag {
	return toggle("fresh", "start Python, Node.js or Java anew for every case (slower)")
}

func strictFlag() cli.Flag {
	return toggle("strict", "require exact output, including line endings, spaces and the order of the ISR")
}

func timeoutFlag() cli.Flag {
	return &cli.DurationFlag{Name: "timeout", Value: runner.DefaultLimits().CPU, Usage: "limit each run to this much processor `TIME`"}
}

func randomFlag() cli.Flag {
	return &cli.IntFlag{Name: "random", Usage: "add this `NUMBER` of random cases", DefaultText: "none"}
}

func casesFlag() cli.Flag {
	return &cli.StringFlag{Name: "cases", Usage: "use the trace files in `DIR` (or one file) instead of the built-in ones"}
}

func seedFlag() cli.Flag {
	return &cli.Uint64Flag{Name: "seed", Usage: "`SEED` of the random cases", DefaultText: "a new seed, which is printed"}
}

// seedOf returns --seed, or a new random seed.
func seedOf(ctx *cli.Context) uint64 {
	if ctx.IsSet("seed") {
		return ctx.Uint64("seed")
	}
	const maxSeed = 1_000_000 // short enough to retype
	return 1 + rand.Uint64N(maxSeed)
}

func trackFlag() cli.Flag {
	return &cli.StringFlag{Name: "track", Value: tracks.Default, Usage: "`ID` of the exercise: " + strings.Join(tracks.IDs(), ", ")}
}

func siteFlag() cli.Flag {
	return &cli.StringFlag{Name: "site", Usage: "link HTML reports to the playground at `ADDRESS` (see isrgrade export site)"}
}

// siteOf validates the URL given with --site and returns it without a trailing slash.
func siteOf(given string) (string, error) {
	address, err := url.Parse(given)
	if err != nil || given != "" && !slices.Contains([]string{"http", "https", "file"}, address.Scheme) {
		return "", usage.Errorf("--site is %q; give the whole address of the folder with its index.html, as in https://example.edu/replication", given)
	}
	return strings.TrimSuffix(given, "/"), nil
}

func dialectFlag() cli.Flag {
	return &cli.StringFlag{Name: "dialect", Usage: "format of input and output: handout, course, or a `FILE` that describes one"}
}

// trackArgs returns the words "--track ID" for a command line that isrgrade prints for the user to run. It returns nil if
// they are not needed, because the configured track is the one of the settings file or, if no file names one, the default.
func trackArgs(cfg config.Config) []string {
	if cfg.Track == cfg.TrackWithoutFlag() {
		return nil
	}
	return []string{"--track", cfg.Track}
}
