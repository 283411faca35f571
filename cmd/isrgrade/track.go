package main

import (
	"net/url"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/reference"
)

func trackFlag() cli.Flag {
	return &cli.StringFlag{Name: "track", Value: tracks.Default, Usage: "`ID` of the exercise: " + strings.Join(tracks.IDs(), ", ")}
}

func siteFlag() cli.Flag {
	return &cli.StringFlag{Name: "site", Usage: "link HTML reports to the playground at `ADDRESS` (see isrgrade export site)"}
}

// siteOf validates the URL given with --site and returns it without a trailing slash.
func siteOf(ctx *cli.Context) (string, error) {
	given := ctx.String("site")
	address, err := url.Parse(given)
	if err != nil || given != "" && !slices.Contains([]string{"http", "https", "file"}, address.Scheme) {
		return "", usage.Errorf("--site is %q; give the whole address of the folder with its index.html, as in https://example.edu/replication", given)
	}
	return strings.TrimSuffix(given, "/"), nil
}

func dialectFlag() cli.Flag {
	return &cli.StringFlag{Name: "dialect", Usage: "format of input and output: handout, course, or a `FILE` that describes one"}
}

// trackOf returns the track that --track and --dialect select.
func trackOf(ctx *cli.Context) (gen.Exercise, error) { return trackIn(ctx, reference.Handout) }

// localTrackOf is like trackOf, but inside a folder of the course "Build Kafka" the dialect (the format
// of input and output) defaults to that of the course. Commands for students use it.
func localTrackOf(ctx *cli.Context) (gen.Exercise, error) {
	return trackIn(ctx, config.DialectOfFolder("."))
}

// trackIn is like trackOf, but uses the dialect in the argument fallback if --dialect is not given and the
// track supports dialects.
func trackIn(ctx *cli.Context, fallback string) (gen.Exercise, error) {
	return config.OpenTrack(ctx.String("track"), ctx.String("dialect"), fallback)
}
