package main

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
	"isrgrade/grader/submission"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// classGrading holds the settings that "check --config" takes from a class's grading.yaml.
type classGrading struct {
	cases   caseSelection
	grader  submission.Grader
	confine runner.Level
	jobs    int
}

// readClassGrading returns how "batch --config" would grade the program in a class of one.
func readClassGrading(ctx *cli.Context, program toolchain.Submission) (classGrading, error) {
	if ctx.Bool("exam") {
		return classGrading{}, usage.Errorf("--exam is not part of a class's score; give either --exam or --config")
	}
	cfg, err := readConfig(ctx)
	if err != nil {
		return classGrading{}, err
	}
	var entries []class.Entry
	if program.Path != "" {
		if _, err := os.Stat(program.Path); err != nil { // a mistyped path is a usage error, not a score of zero
			return classGrading{}, usage.Errorf("read the submission: %w", err)
		}
		path := config.Absolute(program.Path)
		entries = []class.Entry{{Files: []class.File{{Path: path, As: filepath.Base(path)}}}} // As is the submitted name
	}
	settings, grader, err := classGrader(ctx, cfg, entries)
	if err != nil {
		return classGrading{}, err
	}
	selection := caseSelection{trackID: cfg.Track, whole: settings.Suite, seed: settings.Seed, notes: settings.Notes}
	if len(cfg.Overrides) > 0 {
		selection.notes = append(selection.notes, fmt.Sprintf("The overrides in %s are not applied here: this is the score before any override.", ctx.String("config")))
	}
	track, _ := config.FindTrack(cfg.Track)
	selection.suite, err = narrowSuite(ctx, settings.Suite, &track, settings.Parts)
	return classGrading{cases: selection, grader: grader, confine: settings.Confine, jobs: settings.Jobs}, err
}
