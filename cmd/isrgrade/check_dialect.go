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
	"isrgrade/runner/toolchain"
)

// The id and title of the stage that holds the tests that come with the course "Build Kafka".
const coursePart, courseTitle = "course-tests", "the course's own tests"

// courseOf returns the course folder that contains a submission, or "". It returns an error if the
// folder belongs to a course other than "Build Kafka", unless the user chose an input and output format
// with --dialect.
func courseOf(ctx *cli.Context, submitted toolchain.Submission) (string, error) {
	folder := program.CourseFolder(submitted)
	course, _, _ := toolchain.ReadCourse(folder) // an invalid manifest is reported later, by the build
	if folder != "" && course.IsOther() && !ctx.IsSet("dialect") {
		return "", usage.Errorf("%s", course.OtherNote())
	}
	return folder, nil
}

// addCourseTests adds one more group of cases to parts, the groups that make up the suite. The new group
// holds the tests for the lesson on replication that come with the student's course folder. These tests
// are worth no points.
func (s *checkSettings) addCourseTests(ctx *cli.Context, track *gen.Exercise, parts []grader.Part) []grader.Part {
	if s.course == "" || config.DialectOfFolder(s.course) != dialect.Course || track.DialectName() != dialect.Course || ctx.IsSet("cases") {
		return parts
	}
	found, notes := dialect.CourseTests(&track.Track, s.course)
	s.notes = append(s.notes, notes...)
	return append(parts, grader.Part{ID: coursePart, Title: courseTitle, Public: true, Cases: found})
}

// otherDialect returns the selected cases in the built-in dialect (format of input and output) that this
// check does not use. There are two such dialects: that of the handout and that of the course. A program
// that answers in the other dialect is graded in that dialect, unless --dialect or the manifest of a
// course folder has fixed the dialect.
func (s checkSettings) otherDialect(ctx *cli.Context, submitted toolchain.Submission) (submission.OtherDialect, error) {
	track, found := config.InOtherDialect(s.track, s.suite.Model())
	if !found {
		return submission.OtherDialect{}, nil
	}
	other := s
	other.notes = nil
	// Building the selected suite can fail, for example if the other dialect lacks a case named by --case.
	// All built-in cases are then used instead.
	if err := other.chooseSuite(ctx, track); err != nil {
		suite, err := config.BuiltInSuite(&track)
		return submission.OtherDialect{Suite: suite}, err
	}
	free := !ctx.IsSet("dialect") && !program.IsEntry(submitted, s.course)
	return submission.OtherDialect{Suite: other.suite, Whole: other.whole, Notes: other.notes, Switch: free}, nil
}
