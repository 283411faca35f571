package main

import (
	"cmp"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/history"
	"isrgrade/grader"
	"isrgrade/grader/report"
	"isrgrade/reference"
	"isrgrade/runner/toolchain"
)

// checkOnce checks the program and writes the report. The diagnosis takes seconds, so a text report on
// standard output begins as soon as the cases have run.
func (c *console) checkOnce(ctx *cli.Context, submission toolchain.Submission, settings checkSettings) error {
	inParts := settings.format.forTerminal && settings.output == ""
	var written []grader.StageResult
	var err error
	writeStages := func(result grader.Result) {
		if inParts && (written == nil || !slices.Equal(written, result.Stages)) {
			result.Seed, written = settings.seed, result.Stages
			err = cmp.Or(err, report.WriteStages(c.out, result, settings.text))
		}
	}
	result, stopped := c.gradeOne(ctx, submission, settings, writeStages)
	if stopped != nil && len(result.Cases) == 0 {
		return stopped
	}
	c.addCommandLine(ctx, settings, &result)
	if settings.format.forTerminal && settings.asBatch == nil {
		settings.text.Since = sinceLastCheck(ctx, submission, settings, result, stopped == nil)
	}
	if !inParts {
		return cmp.Or(c.writeResult(settings, result), stopped, verdictError(result))
	}
	writeStages(result)
	return cmp.Or(err, report.WriteFindings(c.out, result, settings.text), stopped, verdictError(result))
}

// addCommandLine adds to a result what only the command line tells.
func (c *console) addCommandLine(ctx *cli.Context, settings checkSettings, result *grader.Result) {
	result.Command, result.Site = c.replayCommand(ctx, settings), settings.site
	result.Seed = settings.seed
	result.Exam = settings.examResult(*result)
	if result.Chosen != "" && result.Verdict == grader.Accepted {
		result.Notes = append(result.Notes, "There are several programs: "+result.Chosen+".")
	}
	if result.DialectFlag = ctx.String("dialect"); result.Dialect == settings.suite.Model().DialectName() {
		result.Notes = append(result.Notes, settings.notes...)
	}
}

// sinceLastCheck records a result in the history, and describes how it differs from the last one. The
// argument complete is false if the check was interrupted.
func sinceLastCheck(ctx *cli.Context, submission toolchain.Submission, settings checkSettings, result grader.Result, complete bool) string {
	past := history.FileOf(submission, result.Track+strings.TrimPrefix(result.Dialect, reference.Handout), ctx.String("cases"))
	before := past.Load()
	var notRun []string
	// The history counts skipped cases as failed. That would be wrong after an interrupt or with
	// --fail-fast, because those cases might have passed.
	complete = complete && !settings.options.FailFast && result.Verdict != grader.JudgeError
	if complete {
		notRun = history.Skipped(before, result)
	}
	since := history.Changes(before, result, notRun)
	past.Save(before, result, settings.names, notRun)
	if !complete {
		return since
	}
	if score, known := past.SwapScore(result); known && since != "" && score != result.Score {
		return "it was " + score.String() + "; " + since
	}
	return since
}

// examResult returns the outcome of the exam, or nil if it was not run.
func (s checkSettings) examResult(result grader.Result) *grader.ExamResult {
	for _, stage := range result.Stages {
		if stage.ID == config.ExamPart && s.exam != nil {
			taken := *s.exam
			taken.Passed = stage.Passed == stage.Cases
			return &taken
		}
	}
	return nil
}
