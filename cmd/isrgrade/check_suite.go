package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
)

// chooseSuite builds the suite that the flags select.
func (s *checkSettings) chooseSuite(ctx *cli.Context, track gen.Exercise) error {
	s.track = track.ID
	// The report congratulates the student only if all built-in cases were run.
	if !ctx.IsSet("cases") && !ctx.IsSet("case") && !ctx.IsSet("stage") {
		s.text.Praise = track.Praise
	}
	suites, err := s.suitesOf(ctx)
	if err != nil {
		return err
	}
	parts, err := suites.Parts(ctx.Context, &track)
	if err != nil {
		return err
	}
	if parts, err = s.addExam(ctx, &track, parts); err != nil {
		return err
	}
	parts = s.addCourseTests(ctx, &track, parts)
	if s.suite, err = config.NewSuite(&track, parts); err != nil {
		return err
	}
	if ctx.IsSet("cases") {
		s.notes = append(s.notes, config.OpenCasesNote(s.suite)...)
		s.notes = append(s.notes, config.Warnings(&track.Track, parts)...)
	}
	s.whole, s.names = s.suite, config.CaseNames(parts)
	return s.narrowSuite(ctx, &track.Track, parts)
}

// suitesOf returns the sources of cases that the flags --cases, --random and --seed select.
func (s *checkSettings) suitesOf(ctx *cli.Context) (config.Suites, error) {
	count := ctx.Int("random")
	if count < 0 || ctx.IsSet("seed") && count == 0 {
		return config.Suites{}, usage.Errorf("--random is %d; give the number of random cases, 1 or more, as in --random 20 --seed 7", count)
	}
	if count > 0 && s.seed == 0 {
		s.seed = seed(ctx)
	}
	return config.Suites{Cases: ctx.String("cases"), Random: config.Random{Count: count, Seed: s.seed}}, nil
}

func (s *checkSettings) addExam(ctx *cli.Context, track *gen.Exercise, parts []grader.Part) ([]grader.Part, error) {
	if !ctx.Bool("exam") {
		return parts, nil
	}
	part, size, err := config.Exam(ctx.Context, track)
	s.exam = size
	return append(parts, part), err
}

// narrowSuite reduces s.suite to the cases that --case and --stage select.
func (s *checkSettings) narrowSuite(ctx *cli.Context, track *cases.Track, parts []grader.Part) error {
	var err error
	s.suite, err = config.Narrow(s.suite, track, parts, ctx.StringSlice("case"), ctx.StringSlice("stage"))
	if err == nil && s.chosen && s.suite.Len() == 0 {
		return usage.Errorf("--stage selects no case: the cases in %s are not sorted into stages", ctx.String("cases"))
	}
	return err
}
