package checkcmd

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/cmdflag"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/console"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/cmd/isrgrade/internal/program"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/reference"
)

// checkOnce checks the program and writes the report. The diagnosis takes seconds, so a text report on
// standard output begins as soon as the cases have run. Under --watch, changed is closed when the program
// is saved again.
func checkOnce(c *console.Console, ctx *cli.Context, settings checkSettings, changed <-chan struct{}) (result.Result, error) {
	settings.text.Options = reportOptions(c, ctx, settings)
	// Grading may switch to the other dialect or choose another program of a folder, but the last finding is needed before
	// grading begins.
	past := historyOf(settings, result.Result{
		Track: settings.config.Track, Dialect: settings.cases.suite.Model().DialectName(),
	})
	if settings.hasHistory() {
		settings.grader.Options.LastFinding = past.FirstFinding()
	}
	var live *liveReport
	if settings.format.forTerminal && settings.output == "" {
		live = &liveReport{out: c.Stdout, options: settings.text}
		live.complete = func(r *result.Result) { completeResult(settings, r) }
		live.conclude = func(r *result.Result) report.TextOptions { return conclude(settings, past, r, true) }
	}
	graded, gradeErr := grade(ctx.Context, c, settings, changed, live)
	if live != nil && live.early != nil {
		// The report is complete, so an interrupt has only ended the search, and does not change the exit status.
		return *live.early, cmp.Or(live.finishSearch(graded, ctx.Err() != nil), exit.VerdictError(graded))
	}
	if gradeErr != nil && len(graded.Cases) == 0 {
		return graded, gradeErr
	}
	text := conclude(settings, past, &graded, gradeErr == nil)
	if live == nil {
		return graded, cmp.Or(writeReport(c, settings, graded, text), gradeErr, exit.VerdictError(graded))
	}
	return graded, cmp.Or(live.finish(graded, text), gradeErr, exit.VerdictError(graded))
}

// hasHistory reports whether the check is compared with the last one, and recorded for the next.
func (s checkSettings) hasHistory() bool { return s.format.forTerminal && !s.asBatch }

// conclude completes a result, and records it in the program's history. It returns the options for its report, which
// say what has changed since the last check. The argument isComplete is false if the check was interrupted or failed.
func conclude(settings checkSettings, past program.History, r *result.Result, isComplete bool) report.TextOptions {
	text, measured := settings.text, *r
	completeResult(settings, r)
	if !settings.hasHistory() {
		return text
	}
	measured.Sources = r.Sources
	text.Since = sinceLastCheck(settings, measured, isComplete)
	text.LastFindingIsGone = report.IsGone(settings.grader.Options.LastFinding, *r)
	// Store this check's first finding, so that the next check can say whether it is fixed. If the program did not
	// compile, or the check was interrupted or failed, keep the finding that is already stored.
	if isComplete && r.Build == nil && r.Verdict != result.JudgeError {
		past.SaveFirstFinding(report.FirstFindingOf(*r))
	}
	return text
}

// writeReport writes the report atomically to --output, or to standard output.
func writeReport(c *console.Console, settings checkSettings, r result.Result, text report.TextOptions) error {
	if settings.output == "" {
		out := bufio.NewWriter(c.Stdout)
		if err := settings.format.write(out, r, text); err != nil {
			return fmt.Errorf("write the report: %w", err)
		}
		return console.Flush(out)
	}
	var content bytes.Buffer
	if err := settings.format.write(&content, r, text); err != nil {
		return fmt.Errorf("write the report: %w", err)
	}
	defer c.DelayExit()() // Ctrl-C waits for this function to return
	return usage.CannotWrite("--output "+settings.output, settings.file.Write(content.Bytes()))
}

// reportOptions returns the options that all formats share.
func reportOptions(c *console.Console, ctx *cli.Context, settings checkSettings) report.Options {
	options := report.Options{Command: new(replayCommand(c, ctx, settings)), Site: settings.site}
	if settings.isReadHere() {
		options.SaveInput = saveInput
	}
	return options
}

// isReadHere reports whether the report's commands may name files in the cache. A report that is written to a file, or
// to the log of a CI job, is often read on another machine.
func (s checkSettings) isReadHere() bool { return s.format.forTerminal && s.output == "" && !isCIJob() }

// manualOutput returns the folder into which the report's commands build the program, or "" if there is none.
func manualOutput(settings checkSettings) string {
	folder := config.CacheFile("try")
	if settings.asBatch || !settings.isReadHere() || folder == "" || os.MkdirAll(folder, 0o700) != nil {
		return ""
	}
	return folder
}

// completeResult fills in the fields of a result that come from the command line, and converts it to the
// assignment's points.
func completeResult(settings checkSettings, r *result.Result) {
	*r = r.In(settings.config.Total())
	r.Seed = settings.cases.seed
	// The report names the main file of a folder, since a name such as "." says nothing.
	if settings.format.forTerminal {
		r.Sources = program.Sources(settings.program, *r)
	}
	r.Exam = examResult(settings.cases.exam, r.Stages)
	if r.Chosen != "" { // Chosen says which of several programs was graded
		r.Notes = append(r.Notes, r.ChosenNote(), "To check another: "+
			suggest.Example("check FILE"))
	}
	// The notes are about the selected cases. They do not apply if grading has switched to the other dialect and its cases.
	if r.Dialect == settings.cases.suite.Model().DialectName() {
		r.Notes = append(r.Notes, settings.cases.notes...)
	}
}

func isCIJob() bool { return os.Getenv("GITHUB_ACTIONS") != "" || os.Getenv("GITLAB_CI") != "" }

// saveInput writes a program's input to a file in the user's cache folder, so that a report can refer to that file. It
// returns the file's path, or "" if the file cannot be written.
func saveInput(input string) string {
	file := config.CacheFile(fmt.Sprintf("inputs/%.4x.txt", sha256.Sum256([]byte(input))))
	if file == "" || os.MkdirAll(filepath.Dir(file), 0o700) != nil || osfile.WriteFile(file, []byte(input), 0o600) != nil {
		return ""
	}
	home, _ := os.UserHomeDir()
	if inHome, err := filepath.Rel(home, file); err == nil && filepath.IsLocal(inHome) && runtime.GOOS != "windows" {
		return "~/" + inHome
	}
	return file
}

// replayCommand returns the command line that repeats this check. Reports add --case to it to
// replay one case.
func replayCommand(c *console.Console, ctx *cli.Context, settings checkSettings) report.CheckCommand {
	words := cmdflag.Given(ctx, "config")
	if dialect := ctx.String("dialect"); dialect != "" {
		words = append(words, "--dialect", dialect)
	}
	exerciseArgs := suggest.ShellWords(words)
	if cases := ctx.String("cases"); cases != "" {
		words = append(words, "--cases", cases)
	}
	for _, path := range ctx.StringSlice("allow-read") {
		words = append(words, "--allow-read", path)
	}
	if count := settings.config.Suites.Random.Count; count > 0 && (ctx.IsSet("random") || ctx.IsSet("seed")) {
		words = append(words, "--random", strconv.Itoa(count), "--seed", strconv.FormatUint(settings.cases.seed, 10))
	}
	if ctx.IsSet("timeout") {
		words = append(words, "--timeout", ctx.Duration("timeout").String())
	}
	for _, name := range []string{"exam", "strict"} {
		if ctx.Bool(name) {
			words = append(words, "--"+name)
		}
	}
	if isCommandLine(c, ctx) {
		words = append(words, "--")
	}
	if ctx.NArg() == 0 {
		words = append(words, settings.program.Path)
	}
	return report.CheckCommand{
		TrackArgs:    suggest.ShellWords(cmdflag.TrackArgs(settings.config)),
		ExerciseArgs: exerciseArgs,
		Args:         suggest.ShellWords(slices.Concat(words, ctx.Args().Slice())),
	}
}

// sinceLastCheck records a result of 100 points in the program's history, and returns the text that tells the
// user what has changed since the last check, or "". The argument complete is false if the check
// was interrupted.
func sinceLastCheck(settings checkSettings, r result.Result, complete bool) string {
	past := historyOf(settings, r)
	before := past.Load()
	since := program.DescribeChanges(before, r)
	past.Save(before, r, settings.cases.names)
	if !complete || r.NotRun > 0 || r.Verdict == result.JudgeError { // the score is not that of all cases
		if since != "" {
			past.ForgetScore()
		}
		return since
	}
	if score, known := past.SwapScore(r); known && since != "" && score != r.Score {
		return "Last time: " + settings.config.Total().Of(score).String() + " points. " + since
	}
	return since
}

// historyOf returns the history of the program's main file, which is the same whether the user names that file or its folder.
func historyOf(settings checkSettings, r result.Result) program.History {
	// The key of the default dialect is just the track's id. For any other dialect, its name is appended.
	key := r.Track + strings.TrimPrefix(r.Dialect, reference.Handout)
	return program.HistoryOf(program.MainFile(settings.program, r), key, settings.config.Suites.Cases)
}

// examResult returns a copy of size, the exam's counts of traces, states and transitions, with Passed
// filled in. It returns nil if the exam was not run.
func examResult(size *result.ExamResult, stages []result.StageResult) *result.ExamResult {
	for _, stage := range stages {
		if stage.ID == config.ExamPart && size != nil {
			exam := *size
			exam.Passed = stage.Passed == stage.Cases
			return &exam
		}
	}
	return nil
}
