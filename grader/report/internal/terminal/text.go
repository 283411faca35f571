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
		fmt.Fprint(t, t.wrapped(note.Text, "  "))
		for _, line := range note.Excerpt {
			t.line("    %s", line)
		}
	}
}

func (t *text) wrapped(text, indent string) string {
	return wording.WrapTo(t.width, indent, indent, text)
}

func (t *text) hanging(first, text string) string { return wording.HangTo(t.width, first, text) }

// TextOptions say how much WriteText shows.
type TextOptions struct {
	// Verbose shows every failed case, whole inputs and line diffs.
	Verbose bool
	// FirstHidden shows the first hidden case that failed, whatever else is shown.
	FirstHidden bool
	// Columns is the width of the terminal, where it is less than 80; 0 is 80.
	Columns int
	// Since says what changed since the last time, if anything did.
	Since string
	// Praise is a sentence about a program that passed everything; "" for none.
	Praise string
}

// WriteText writes a result for a person at a terminal. Colour only repeats what
// the words say.
func WriteText(w io.Writer, result grader.Result, options TextOptions) error {
	result = wording.MapStrings(result, wording.VisibleLines) // nothing of a program reaches a terminal as it is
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

// WriteLocations writes the last section of WriteText, for a caller that wrote the rest before
// the locations were known.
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
	} else { // what was seen may be what hides the rules, as a line too many does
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

// leadsWithCrash says that the program ends with errors of its own and that no mistake was
// named: then its last words say more than any rule.
func leadsWithCrash(result grader.Result) bool {
	return hasCrash(result) && len(result.Mistakes) == 0 && result.Error == ""
}

func hasCrash(result grader.Result) bool {
	return slices.ContainsFunc(result.Cases, func(one grader.CaseResult) bool { return one.Verdict == grader.RunTimeError })
}

// crash shows the program's last words first, and nothing of the rules: those can be
// looked at when it comes to its end.
func (t *text) crash(result grader.Result) {
	shown := t.failures(result)
	t.flaky(result)
	t.stages(result)
	t.hints(result)
	t.failuresInAll(result, shown)
}

// showsStderr says that the case in which the program dies that is shown, the first
// of them, has its last words.
func showsStderr(result grader.Result) bool {
	first := slices.IndexFunc(result.Cases, func(one grader.CaseResult) bool {
		return one.Verdict == grader.RunTimeError && one.Evidence != nil && !isLongTrace(result, one)
	})
	return first >= 0 && len(result.Cases[first].Evidence.Stderr) > 0
}

// hintsToShow leaves out of the hints what the report tells with a case.
func hintsToShow(result grader.Result) []string {
	if !showsStderr(result) {
		return result.Hints
	}
	return wording.WithoutQuotedError(result.Hints, result.QuotedError)
}

// text is a report being written; its Writer keeps the first error.
type text struct {
	*bufio.Writer
	options TextOptions
	result  grader.Result
	width   int // columns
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

func (t *text) title(format string, args ...any) {
	t.line("\n%s", bold.Sprint(strings.TrimRight(t.wrapped(fmt.Sprintf(format, args...), ""), "\n")))
}

// fullConfinement is the level at which there is nothing to be said of it.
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
		fmt.Fprint(t, "\n"+t.wrapped(wording.Visible(note), ""))
	}
}

func (t *text) build(build grader.Build) {
	t.title("%s", bad.Sprint("It does not compile, so no case could be run."))
	t.line("  %s\n  %s\n", wording.Visible(build.Command), build.Reason)
	t.line("%s", strings.TrimRight(wording.VisibleLines(build.Output), "\n"))
	if t.options.Since != "" {
		fmt.Fprint(t, "\n"+t.wrapped(wording.Visible(t.options.Since), "  "))
	}
	if build.Note != "" {
		t.line("\n%s", strings.TrimRight(t.wrapped(build.Note, ""), "\n"))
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

// fault tells of our own fault, so that nobody looks for it in the program.
func (t *text) fault(result grader.Result) {
	if result.Error == "" {
		return
	}
	t.title("%s", bad.Sprint("The grader itself failed, not the program"))
	fmt.Fprint(t, t.wrapped(result.Error, "  "))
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
		fmt.Fprint(t, t.hanging("  - ", wording.Visible(hint)))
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
		fmt.Fprint(t, t.hanging("  - ", one))
	}
}

func (t *text) flaky(result grader.Result) {
	if result.Flaky == nil {
		return
	}
	t.title("%s", bad.Sprint("It does not answer the same input the same way"))
	fmt.Fprint(t, t.wrapped("Case "+wording.Visible(result.Flaky.Case)+" was run twice. Look for uninitialised memory, the order of a hash table, threads, the clock or random numbers.", "  "))
	t.line("  first answer")
	t.printed(result.Flaky.First)
	t.line("  second answer")
	t.printed(result.Flaky.Second)
}

// maxAnswerLines bounds how much of an answer is shown where the whole is not needed.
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
	fmt.Fprint(t, "\n"+t.wrapped(fmt.Sprintf("%s. Its %d traces cover all %d transitions between the %d states of a small model.",
		what, result.Exam.Traces, result.Exam.Transitions, result.Exam.States), ""))
}
