package main

import (
	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/submission"
	"isrgrade/runner/toolchain"
)

// The id and title of the stage that holds the tests that come with the course "Build Kafka".
const courseTestsID, courseTestsTitle = "course-tests", "the course's own tests"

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
	maySwitch := !ctx.IsSet("dialect") && !program.IsEntry(s.program, s.course)
	return submission.OtherDialect{Suite: other.suite, Whole: other.whole, Notes: other.notes, Switch: maySwitch}, nil
}
