package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/internal/dialect"
)

// The id and title of the stage that holds the tests that come with the course "Build Kafka".
const courseTestsID, courseTestsTitle = "course-tests", "the course's own tests"

// caseSelection holds the cases that a check runs, and what the report says about them.
type caseSelection struct {
	trackID string
	suite   *grader.Suite
	whole   *grader.Suite      // the suite before --case and --stage were applied
	names   map[string]bool    // the names of the cases in whole, for the history
	seed    uint64             // the seed of the random cases; 0 if there are none
	exam    *result.ExamResult // the size of the exam; nil without --exam
	notes   []string           // remarks for the top of the report
	praise  string             // what to say if all cases pass; "" unless all built-in cases are run
}

// selectCases returns the cases that the flags select. The argument course is the program's folder of the
// course "Build Kafka", or "" if it has none.
func selectCases(ctx *cli.Context, course string) (caseSelection, error) {
	track, err := trackIn(ctx, config.DialectOfFolder(course))
	if err != nil {
		return caseSelection{}, err
	}
	count := ctx.Int("random")
	if count < 0 || ctx.IsSet("seed") && count == 0 {
		return caseSelection{}, usage.Errorf("--random is %d; give the number of random cases, 1 or more, as in --random 20 --seed 7", count)
	}
	var seed uint64
	if count > 0 {
		seed = seedOf(ctx)
	}
	return selectCasesOf(ctx, &track, course, seed)
}

// selectCasesOf is like selectCases, for a given track and seed.
func selectCasesOf(ctx *cli.Context, track *gen.Exercise, course string, seed uint64) (caseSelection, error) {
	s := caseSelection{trackID: track.ID, seed: seed}
	sources := config.Suites{Cases: ctx.String("cases"), Random: config.Random{Count: ctx.Int("random"), Seed: seed}}
	parts, err := sources.Parts(ctx.Context, track)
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
	builtIn := !ctx.IsSet("cases")
	if builtIn && config.DialectOfFolder(course) == dialect.Course && track.DialectName() == dialect.Course {
		tests := grader.Part{ID: courseTestsID, Title: courseTestsTitle, Public: true} // Public: always run and compared strictly; worth no points
		tests.Cases, s.notes = dialect.CourseTests(&track.Track, course)
		parts = append(parts, tests)
	}
	if s.whole, err = config.NewSuite(track, parts); err != nil {
		return s, err
	}
	if !builtIn {
		s.notes = config.Remarks(&track.Track, parts)
	} else if !selectsCases(ctx) {
		s.praise = track.Praise
	}
	s.names = config.CaseNames(parts)
	s.suite, err = narrowSuite(ctx, s.whole, &track.Track, parts)
	return s, err
}

// narrowSuite returns the cases that --case and --stage select from whole. The argument parts holds
// the groups of cases that whole was built from.
func narrowSuite(ctx *cli.Context, whole *grader.Suite, track *cases.Track, parts []grader.Part) (*grader.Suite, error) {
	suite, err := config.Filter(whole, track, parts, ctx.StringSlice("case"), ctx.StringSlice("stage"))
	if err == nil && selectsCases(ctx) && suite.Len() == 0 {
		return nil, usage.Errorf("--stage selects no case: the cases in %s are not sorted into stages", ctx.String("cases"))
	}
	return suite, err
}

// otherDialect returns the selected cases in the built-in dialect (format of input and output) that the
// check does not use: the handout's or the course's. A program that answers in that dialect is graded in
// it, unless --dialect or the manifest of a course folder has fixed the dialect.
func otherDialect(ctx *cli.Context, s checkSettings) (submission.OtherDialect, error) {
	track, found := config.InOtherDialect(s.cases.trackID, s.cases.suite.Model())
	if !found {
		return submission.OtherDialect{}, nil
	}
	other, err := selectCasesOf(ctx, &track, s.course, s.cases.seed)
	if err != nil { // the other dialect may lack a case that --case names
		suite, err := config.BuiltInSuite(&track)
		return submission.OtherDialect{Suite: suite}, err
	}
	maySwitch := !ctx.IsSet("dialect") && !program.IsEntryPoint(s.program, s.course)
	return submission.OtherDialect{Suite: other.suite, Whole: other.whole, Notes: other.notes, Switch: maySwitch}, nil
}
