package checkcmd

import (
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
)

// caseSelection holds the cases that a check runs, and what the report says about them.
type caseSelection struct {
	suite  *grader.Suite
	whole  *grader.Suite      // the suite before --case and --stage were applied
	names  map[string]bool    // the names of all cases in whole, for comparing with the last check
	seed   uint64             // the seed of the random cases; 0 if there are none
	exam   *result.ExamResult // the size of the exam; nil without --exam
	notes  []string           // remarks for the top of the report
	praise string             // what to say if all cases pass; "" unless all built-in cases are run
}

// chooseRandomCases gives the random cases of a local check a new seed, unless a flag or a settings file has fixed one.
// Those that --random asks for also follow --stage.
func chooseRandomCases(ctx *cli.Context, cfg *config.Config, track *cases.Track) error {
	random := &cfg.Suites.Random
	switch {
	case random.Count == 0 && ctx.IsSet("seed"):
		return errRandomCount(ctx)
	case random.Count == 0:
		random.Seed = 0
	case !slices.ContainsFunc(cfg.Named(), func(path string) bool { return strings.HasPrefix(path, "suites.random.") }):
		random.Seed = cmdflag.SeedOf(ctx)
	}
	if random.Count > 0 && (ctx.IsSet("random") || ctx.IsSet("seed")) {
		random.ForLocalCheck(track, ctx.StringSlice("stage"))
	}
	return nil
}

// selectCases returns the cases of a check without --config. They are the configured cases, plus the exam and the course's
// own tests where those apply, narrowed by --case and --stage. The argument course is the folder of the course "Build Kafka"
// that contains the program, or "" if there is none.
func selectCases(ctx *cli.Context, cfg config.Config, track *gen.Exercise, course string) (caseSelection, error) {
	s := caseSelection{seed: cfg.Suites.Random.Seed}
	parts, err := cfg.Parts(ctx.Context, track)
	if err != nil {
		return s, err
	}
	if ctx.Bool("exam") {
		var exam grader.Part
		if exam, s.exam, err = config.Exam(ctx.Context, track); err != nil {
			return s, err
		}
		parts = append(parts, exam)
	}
	builtIn := cfg.Suites.Cases == ""
	if builtIn && config.DialectOfFolder(course) == dialect.Course && track.DialectName() == dialect.Course {
		// A Public part is always run and is compared strictly. This one has no weight, so it is worth no points.
		tests := grader.Part{ID: program.CourseTestsID, Title: program.CourseTestsTitle, Public: true}
		tests.Cases, s.notes = dialect.CourseTests(&track.Track, course)
		parts = append(parts, tests)
	}
	if s.whole, err = cfg.NewSuite(track, parts); err != nil {
		return s, err
	}
	// Only the author of the cases, who gives --cases, sees remarks on them. A student whose isrgrade.yaml names the same cases
	// could do nothing about the remarks.
	if !builtIn && ctx.IsSet("cases") {
		s.notes = config.Remarks(&track.Track, parts)
	}
	if builtIn && !selectsCases(ctx) {
		s.praise = track.Praise
	}
	if note := cfg.PublicNote(); note != "" {
		s.notes = append(s.notes, note)
	}
	s.names = config.CaseNames(parts)
	s.suite, err = narrowSuite(ctx, cfg, s.whole, &track.Track, parts)
	return s, err
}

// narrowSuite returns the cases that --case and --stage select from whole. The argument parts holds
// the groups of cases that whole was built from.
func narrowSuite(ctx *cli.Context, cfg config.Config, whole *grader.Suite, track *cases.Track, parts []grader.Part) (*grader.Suite, error) {
	suite, err := config.Filter(whole, track, parts, ctx.StringSlice("case"), ctx.StringSlice("stage"))
	if err == nil && selectsCases(ctx) && suite.Len() == 0 {
		return nil, usage.Errorf("--stage selects no case: %s has no folder for that stage; omit --stage", cfg.Suites.Cases)
	}
	return suite, err
}

// otherDialect returns the selected cases in the built-in dialect that the
// check does not use: the handout's or the course's. A program that answers in that dialect is graded in
// it, unless the settings or the manifest of a course folder has fixed the dialect.
func otherDialect(ctx *cli.Context, s checkSettings) (submission.OtherDialect, error) {
	track, found := config.InOtherDialect(s.cases.suite.Track())
	if !found {
		return submission.OtherDialect{}, nil
	}
	other, err := selectCases(ctx, s.config, &track, s.course)
	// The selection can fail because the other dialect lacks a case that --case names. Its built-in cases still let the
	// grader recognize a program that uses that dialect, but grading does not switch to it.
	if err != nil {
		suite, err := config.BuiltInSuite(&track)
		return submission.OtherDialect{Suite: suite}, err
	}
	maySwitch := s.config.Dialect == "" && !program.IsEntryPoint(s.program, s.course)
	return submission.OtherDialect{Suite: other.suite, Whole: other.whole, Notes: other.notes, Switch: maySwitch}, nil
}
