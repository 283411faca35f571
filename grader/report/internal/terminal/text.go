// Package terminal writes reports as text for a terminal.
package terminal

import (
	"bufio"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/fatih/color"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/internal/dialect"
)

func (t *text) locations(result grader.Result) {
	notes := wording.LocationNotes(result)
	if len(notes) == 0 {
		return
	}
	t.title(wording.LocationTitle)
	for _, note := range notes {
		t.indented(note.Text)
		for _, line := range note.Excerpt {
			t.line("    %s", line)
		}
	}
}

// TextOptions control how much WriteText shows.
type TextOptions struct {
	// Verbose shows every failed case, whole inputs and line diffs.
	Verbose bool
	// FirstHidden always shows the first failed hidden case.
	FirstHidden bool
	// Columns is the width of the terminal. Zero and values above 80 mean 80.
	Columns int
	// Since describes what changed since the previous check; "" for nothing.
	Since string
	// Praise is a sentence about a program that passed everything; "" for none.
	Praise string
}

// WriteText writes a result for a terminal. Color carries no information of its own, so the report can
// be read without it.
func WriteText(w io.Writer, result grader.Result, options TextOptions) error {
	result = wording.MapStrings(result, wording.VisibleLines) // a program's text must not control the terminal
	t := newText(w, options)
	t.result = result
	t.heading(result)
	switch {
	case result.Build != nil:
		t.build(*result.Build)
	case leadsWithCrash(result):
		t.crash(result)
	case result.Verdict == grader.Accepted:
		t.stages(result)
		t.success(result)
	default:
		t.stages(result)
		t.diagnosis(result)
	}
	t.locations(result)
	return t.Flush()
}

// WriteLocations writes only the last section of WriteText's report, which shows the suspected source
// lines.
func WriteLocations(w io.Writer, result grader.Result, options TextOptions) error {
	t := newText(w, options)
	t.locations(wording.MapStrings(result, wording.VisibleLines))
	return t.Flush()
}

func (t *text) diagnosis(result grader.Result) {
	t.fault(result)
	t.flaky(result)
	if len(result.Mistakes) == 0 || onlyUnwritten(result) || t.options.Verbose {
		t.next(result)
	}
	if wording.FullyExplained(result) {
		t.claims(result)
		t.hints(result)
	} else { // a hint, such as one about an extra line, may explain why the diagnosis is unclear
		t.hints(result)
		t.claims(result)
	}
	if !hasUnnamedFault(result) && !wording.RepeatsCounterexample(result) {
		t.counterexample(result)
	}
	if len(result.Mistakes) > 0 {
		t.remaining(result)
	}
	t.failuresInAll(result, t.failures(result))
	t.exam(result)
	t.leniencies(result)
}

// leadsWithCrash reports whether the program crashed and no mistake was named. Its standard
// error is then more useful than anything about the rules.
func leadsWithCrash(result grader.Result) bool {
	return hasCrash(result) && len(result.Mistakes) == 0 && result.Error == ""
}

func hasCrash(result grader.Result) bool {
	return slices.ContainsFunc(result.Cases, func(one grader.CaseResult) bool { return one.Verdict == grader.RunTimeError })
}

// crash writes the crash first and omits the diagnosis.
func (t *text) crash(result grader.Result) {
	shown := t.failures(result)
	t.flaky(result)
	t.stages(result)
	t.hints(result)
	t.failuresInAll(result, shown)
}

// showsStderr reports whether the crash that the report shows has output on standard error.
func showsStderr(result grader.Result) bool {
	first := slices.IndexFunc(result.Cases, func(one grader.CaseResult) bool {
		return one.Verdict == grader.RunTimeError && one.Evidence != nil && !isLongTrace(result, one)
	})
	return first >= 0 && len(result.Cases[first].Evidence.Stderr) > 0
}

// hintsToShow returns the hints, leaving out the hint that quotes the program's error message if the
// report already shows that message with a crashed case.
func hintsToShow(result grader.Result) []string {
	if !showsStderr(result) {
		return result.Hints
	}
	return wording.WithoutQuotedError(result.Hints, result.QuotedError)
}

// text writes one report. Its methods ignore write errors, because the bufio.Writer remembers the first
// error and Flush returns it.
type text struct {
	*bufio.Writer
	options TextOptions
	result  grader.Result
	width   int // width of the report, in columns
}

func newText(w io.Writer, options TextOptions) *text {
	width := wording.MaxWidth
	if options.Columns > 0 {
		width = max(wording.MinWidth, min(options.Columns, wording.MaxWidth))
	}
	return &text{Writer: bufio.NewWriter(w), options: options, width: width}
}

var (
	bold  = color.New(color.Bold)
	good  = color.New(color.FgGreen)
	bad   = color.New(color.FgRed)
	quiet = color.New(color.Faint)
)

func (t *text) line(format string, args ...any) { fmt.Fprintf(t, format+"\n", args...) }

// paragraph writes a blank line and s, wrapped.
func (t *text) paragraph(s string) { fmt.Fprint(t, "\n", wording.WrapTo(t.width, "", "", s)) }

func (t *text) indented(s string) { fmt.Fprint(t, wording.WrapTo(t.width, "  ", "  ", s)) }

func (t *text) bullet(s string) { fmt.Fprint(t, wording.WrapTo(t.width, "  - ", "    ", s)) }

func (t *text) title(format string, args ...any) {
	t.line("\n%s", bold.Sprint(strings.TrimRight(wording.WrapTo(t.width, "", "", fmt.Sprintf(format, args...)), "\n")))
}

// fullConfinement is the usual level of confinement. The report mentions this level only with --verbose.
const fullConfinement = "full"

func (t *text) heading(result grader.Result) {
	about := wording.Plural(len(result.Cases), "case", "cases")
	if result.Language != "" {
		about = result.Language + ", " + about
	}
	if wording.InDialect(result) {
		about += ", dialect " + wording.Visible(result.Dialect)
	}
	if result.Seed != 0 {
		about += fmt.Sprintf(", seed %d", result.Seed)
	}
	t.line("%s (%s)", bold.Sprint(wording.Visible(result.Program)), about)
	if line := wording.ConfinementText(result); line != "" && (result.Confinement != fullConfinement || t.options.Verbose) {
		t.line("%s", quiet.Sprint(line))
	}
	for _, note := range result.Notes {
		t.paragraph(wording.Visible(note))
	}
}

func (t *text) build(build grader.Build) {
	t.title("%s", bad.Sprint("It does not compile, so no case could be run."))
	t.line("  %s\n  %s\n", wording.Visible(build.Command), build.Reason)
	t.line("%s", strings.TrimRight(wording.VisibleLines(build.Output), "\n"))
	if t.options.Since != "" {
		t.line("")
		t.indented(wording.Visible(t.options.Since))
	}
	if build.Note != "" {
		t.paragraph(build.Note)
	}
}

func (t *text) success(result grader.Result) {
	if result.Counterexample != nil {
		t.title("%s", bad.Sprint(wording.UnscoredText))
		t.counterexample(result)
	} else if result.NotRun == 0 && len(result.Stages) > 1 {
		t.line("\n%s", good.Sprint(strings.TrimSpace("Every case passed. "+t.options.Praise)))
	} else {
		t.line("\n%s", good.Sprint("Every case that was run passed."))
	}
	t.exam(result)
	t.leniencies(result)
}

// fault writes that the grader itself failed, if it did, so that the student does not look for the cause
// in the program.
func (t *text) fault(result grader.Result) {
	if result.Error == "" {
		return
	}
	t.title("%s", bad.Sprint("The grader itself failed, not the program"))
	t.indented(result.Error)
}

func (t *text) hints(result grader.Result) {
	hints := hintsToShow(result)
	if len(hints) == 0 {
		return
	}
	title := "What we noticed"
	if wording.FullyExplained(result) {
		title = "We also noticed"
	}
	t.title("%s", title)
	for _, hint := range hints {
		t.bullet(wording.Visible(hint))
	}
}

func (t *text) leniencies(result grader.Result) {
	if len(result.Leniencies) == 0 {
		return
	}
	if result.Dialect == dialect.Course {
		t.title("Accepted here, but the course compares exactly and may not accept it")
	} else {
		t.title("Accepted, but not exact (--strict would not accept it)")
	}
	for _, one := range result.Leniencies {
		t.bullet(one)
	}
}

func (t *text) flaky(result grader.Result) {
	if result.Flaky == nil {
		return
	}
	t.title("%s", bad.Sprint("It does not answer the same input the same way"))
	t.indented("Case " + wording.Visible(result.Flaky.Case) + " was run twice. " +
		"Look for uninitialised memory, the order of a hash table, threads, the clock or random numbers.")
	t.line("  first answer")
	t.printed(result.Flaky.First)
	t.line("  second answer")
	t.printed(result.Flaky.Second)
}

// maxAnswerLines limits the length of the two outputs that are shown for a program that answered the
// same input differently in two runs.
const maxAnswerLines = 12

func (t *text) printed(lines []string) {
	for i, line := range lines {
		if i == maxAnswerLines {
			t.line("    … %s more", wording.Plural(len(lines)-i, "line", "lines"))
			return
		}
		t.line("    %s", wording.VisibleBlanks(line))
	}
}

func (t *text) exam(result grader.Result) {
	if result.Exam == nil {
		return
	}
	what := "The exam was not passed"
	if result.Exam.Passed {
		what = "The exam was passed"
	}
	t.paragraph(fmt.Sprintf("%s. Its %d traces cover all %d transitions between the %d states of a small model.",
		what, result.Exam.Traces, result.Exam.Transitions, result.Exam.States))
}
