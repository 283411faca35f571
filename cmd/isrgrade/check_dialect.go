package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cases/gen"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader"
	"isrgrade/grader/submission"
	"isrgrade/internal/dialect"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// coursePart is the stage that the course's own tests belong to.
const coursePart = "course-tests"

// courseOf returns the course folder of a submission, or "". It refuses a folder of another
// course, unless the user chose a dialect and so knows what is being checked.
func courseOf(ctx *cli.Context, submitted toolchain.Submission) (string, error) {
	folder := program.CourseFolder(submitted)
	course, _, _ := toolchain.ReadCourse(folder) // the build reports a bad manifest
	if folder != "" && course.IsOther() && !ctx.IsSet("dialect") {
		return "", usage.Errorf("%s", course.OtherNote())
	}
	return folder, nil
}

// addCourseTests adds the lesson's tests of a course folder. They are worth no points.
func (s *checkSettings) addCourseTests(ctx *cli.Context, track *gen.Exercise, parts []grader.Part) []grader.Part {
	if s.course == "" || config.DialectOfFolder(s.course) != dialect.Course || track.DialectName() != dialect.Course || ctx.IsSet("cases") {
		return parts
	}
	found, notes := dialect.CourseTests(&track.Track, s.course)
	s.notes = append(s.notes, notes...)
	return append(parts, grader.Part{ID: coursePart, Title: "the course's own tests", Public: true, Cases: found})
}

// otherDialect returns the same selection of cases in the other built-in dialect. A program that
// answers in that dialect is graded in it, unless the user or a course manifest chose one.
func (s checkSettings) otherDialect(ctx *cli.Context, submitted toolchain.Submission) (submission.OtherDialect, error) {
	track, found := config.InOtherDialect(s.track, s.suite.Model())
	if !found {
		return submission.OtherDialect{}, nil
	}
	other := s
	other.notes = nil
	if err := other.chooseSuite(ctx, track); err != nil { // such as a case that the dialect does not have
		suite, err := config.BuiltInSuite(&track)
		return submission.OtherDialect{Suite: suite}, err
	}
	free := !ctx.IsSet("dialect") && !program.IsEntry(submitted, s.course)
	return submission.OtherDialect{Suite: other.suite, Whole: other.whole, Notes: other.notes, Switch: free}, nil
}

// courseAdvice suggests the course's dialect for a single file that prints nothing.
func courseAdvice(ctx *cli.Context, result grader.Result) []string {
	if ctx.IsSet("dialect") || result.Track != "isr" || result.Dialect != reference.Handout || len(result.Notes) > 0 {
		return nil
	}
	for _, one := range result.Cases {
		if one.Verdict != grader.WrongAnswer || one.Actual != "" {
			return nil
		}
	}
	return []string{`The program prints nothing yet. If it is for the course "Build Kafka", add --dialect course, or run isrgrade check in the course's folder.`}
}
