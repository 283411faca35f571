package checkcmd

import (
	"fmt"
	"io"
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/setup"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/class"
)

// gradeAsBatch fills in s for "check --config". It sets the cases, the grader and the runners that "batch --config" would
// use if the program were the only submission of a class. Warnings about the sandbox go to log.
func (s *checkSettings) gradeAsBatch(ctx *cli.Context, log io.Writer) error {
	if ctx.Bool("exam") {
		return usage.Errorf("--exam is not part of a class's score; give either --exam or --config")
	}
	var entries []class.Entry
	if s.program.Path != "" {
		if _, err := os.Stat(s.program.Path); err != nil { // a mistyped path is a usage error, not a score of zero
			return usage.Errorf("read the submission: %w", err)
		}
		path := config.Absolute(s.program.Path)
		entries = []class.Entry{{Files: []class.File{{Path: path, As: filepath.Base(path)}}}} // File.As is the submitted name
	}
	settings, grader, err := setup.ClassGrader(ctx.Context, s.config, entries)
	if err != nil {
		return err
	}
	s.grader = grader
	s.grader.MissingIsZero = true          // a submission with nothing to run scores 0
	s.grader.Options.EvidenceForAll = true // keep the details of every failed case
	s.open, s.jobs = console.NewClassOpener(settings.Confine, log), settings.Jobs
	s.cases = caseSelection{trackID: s.config.Track, whole: settings.Suite, seed: settings.Seed, notes: settings.Notes}
	if len(s.config.Overrides) > 0 {
		s.cases.notes = append(s.cases.notes, fmt.Sprintf("The overrides in %s are not applied here: this is the score before any override.", s.config.GivenFile()))
	}
	track, _ := config.FindTrack(s.config.Track)
	s.cases.suite, err = narrowSuite(ctx, s.config, settings.Suite, &track, settings.Parts)
	return err
}
