package main

import (
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/submission"
	"isrgrade/internal/dialect"
	"isrgrade/runner/toolchain"
)

// classGrading returns the settings and the grader for other people's submissions. The commands "batch"
// and "check --config" both call it, so that they give the same score.
func classGrading(ctx *cli.Context, cfg config.Config, entries []class.Entry) (config.Settings, submission.Grader, error) {
	if track, _ := config.FindTrack(cfg.Track); cfg.Dialect == "" && track.Dialects != nil && class.MostlyCourse(entries) {
		cfg.Dialect = dialect.Course
	}
	settings, err := cfg.Settings(ctx.Context)
	if err != nil {
		return settings, submission.Grader{}, err
	}
	tools, err := sharedTools(ctx)
	return settings, submission.Grader{
		Suite: settings.Suite, Options: settings.Options, Seed: settings.Seed, Version: version, Toolchain: tools,
		Elsewhere:     sync.OnceValues(func() ([]submission.OtherTrack, error) { return config.OtherTracks(cfg.Track) }),
		OtherCommands: sync.OnceValue(func() []string { return config.OtherCommands(cfg.Track) }),
		OtherDialect:  config.OtherDialect(cfg.Track, settings.Suite),
	}, err
}

// useConfig changes s so that the check grades the submission exactly as "batch --config" would.
func (c *console) useConfig(ctx *cli.Context, s *checkSettings, submitted toolchain.Submission) error {
	if ctx.Bool("exam") {
		return usage.Errorf("--exam is not part of a class's score; give either --exam or --config")
	}
	cfg, err := readConfig(ctx)
	if err != nil {
		return err
	}
	var entries []class.Entry
	if submitted.Path != "" {
		if _, err := os.Stat(submitted.Path); err != nil { // a mistyped path is a usage error, not a score of zero
			return usage.Errorf("read the submission: %w", err)
		}
		path := config.Absolute(submitted.Path)
		entries = []class.Entry{{Files: []class.File{{Path: path, As: filepath.Base(path)}}}}
	}
	settings, grading, err := classGrading(ctx, cfg, entries)
	if err != nil {
		return err
	}
	grading.MissingIsZero = true
	track, _ := config.FindTrack(cfg.Track)
	s.track, s.seed, s.maxJobs, s.notes = cfg.Track, settings.Seed, settings.Jobs, settings.Notes
	s.suite, s.whole, s.asBatch = settings.Suite, settings.Suite, &grading
	s.options, s.warm, s.open = settings.Options, false, newClassOpener(settings.Confine, c.err)
	s.options.FailFast, s.options.EvidenceForAll, s.text.FirstHidden = ctx.Bool("fail-fast"), true, true
	if len(cfg.Overrides) > 0 {
		s.notes = append(s.notes, fmt.Sprintf("The overrides in %s are not applied here: this is the score before any override.", ctx.String("config")))
	}
	return s.narrowSuite(ctx, &track, settings.Parts)
}
