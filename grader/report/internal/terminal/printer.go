// Package terminal writes reports as text for a terminal.
package terminal

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/fatih/color"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// TextOptions control how much a report shows.
type TextOptions struct {
	wording.Options
	// Verbose shows every finding in full, every failed case, whole inputs and line diffs.
	Verbose bool
	// FirstHidden makes the report show the first failed hidden case even without Verbose.
	FirstHidden bool
	// Columns is the width of the terminal. Zero and values above 80 mean 80.
	Columns int
	// Since says in whole sentences what changed since the previous check; "" for nothing.
	Since string
	// LastFindingIsGone makes the summary say that the fault that the previous check reported first is gone.
	LastFindingIsGone bool
	// Praise is a sentence that praises a program that passed everything, or "" for none.
	Praise string
	// SpareLine makes the report one line shorter, so that the caller can add a line.
	SpareLine bool
}

// Part is one part of a report.
type Part int

// The parts of a report. A whole report consists of Stages, Findings and Summary, in this order.
const (
	Stages Part = iota
	Findings
	Summary
)

// maxRows is the number of rows into which a report should fit, from its first finding to its end. A terminal of 24 rows
// then also has room for the prompt.
const maxRows = 23

// A detail is a level of detail: a set of limits that keep a report short.
type detail struct {
	notes    int // the notes beside an input
	input    int // the lines of an input
	stderr   int // the lines of standard error
	compiler int // the lines of a compiler's output
	// extras includes the right lines around a wrong one, the case in which a crash was seen, and other possible causes.
	extras bool
	// takesPromptRow lets the report have one more row, because the next level would lose too much.
	takesPromptRow bool
	// lessonFirst puts the text about the next stage above its example, where it may scroll off the screen.
	lessonFirst bool
}

// details lists the levels of detail for a report that is not verbose, from the most to the least detailed. A report uses the
// first level at which it fits, or else the last.
var details = [...]detail{
	{notes: 4, input: 25, stderr: 10, compiler: 30, extras: true},
	{notes: 3, input: 25, stderr: 3, compiler: 12, extras: true},
	{notes: 2, input: 25, stderr: 2, compiler: 10, extras: true},
	{notes: 2, input: 25, stderr: 1, compiler: 8, takesPromptRow: true},
	{notes: 1, input: 18, stderr: 1, compiler: 8},
	{notes: 2, input: 18, stderr: 1, compiler: 8, lessonFirst: true},
	{notes: 1, input: 18, stderr: 1, compiler: 8, lessonFirst: true},
}

// Write writes parts of a report. Color carries no information of its own, so the report can be read
// without it.
func Write(w io.Writer, r result.Result, options TextOptions, parts ...Part) error {
	p := newPrinter(r, options, false /* isEarly */)
	writers := map[Part]func(){Stages: p.header, Findings: p.body, Summary: p.summary}
	for _, part := range parts {
		writers[part]()
	}
	_, err := io.WriteString(w, p.String())
	return err
}

// newPrinter returns a printer with the highest level of detail at which the report fits on the screen.
func newPrinter(r result.Result, options TextOptions, isEarly bool) *printer {
	p := &printer{options: options, width: textfmt.MaxWidth, isEarly: isEarly}
	if options.Columns > 0 {
		p.width = max(textfmt.MinWidth, min(options.Columns, textfmt.MaxWidth))
	}
	p.result = textfmt.MapStrings(r, textfmt.VisibleLines) // a program's text must not control the terminal
	p.options.Options = textfmt.MapStrings(options.Options, textfmt.VisibleLines)
	p.report = findings.Of(p.result, options.Verbose)
	p.short = p.report.Findings
	if options.Verbose {
		p.short = findings.Of(p.result, false /* detailed */).Findings
		p.detail = detail{notes: math.MaxInt, input: math.MaxInt, stderr: math.MaxInt, compiler: math.MaxInt, extras: true}
		return p
	}
	rows := maxRows
	if isEarly {
		rows -= rowsOfSearch
	}
	if options.SpareLine {
		rows--
	}
	// If the user asked for a particular case or for fixes, keep the most detailed level however long the report is.
	isUnlimited := options.FirstHidden || slices.ContainsFunc(r.Locations, hasFix) || r.OnlyCase != nil
	for _, p.detail = range details {
		excess := p.rowsOf(p.text(p.findings, p.summary)) - rows
		if p.detail.lessonFirst && len(p.short) > 0 && p.short[0].HasLesson {
			excess -= p.rowsOf(p.text(func() { p.lead(p.short[0]) }))
		}
		if isUnlimited || excess <= 0 || excess == 1 && p.detail.takesPromptRow {
			break
		}
	}
	return p
}

// printer writes one report.
type printer struct {
	strings.Builder
	options  TextOptions
	result   result.Result
	report   findings.Report
	short    []findings.Finding // the findings of a report that is not verbose
	width    int                // the width of the report, in columns
	detail   detail
	isEarly  bool // the search for the faulty line is still running
	isRepeat bool // it repeats findings at the end of a verbose report
}

// text returns what some methods of the printer write.
func (p *printer) text(parts ...func()) string {
	defer p.Reset()
	for _, write := range parts {
		write()
	}
	return p.String()
}

var colorCode = regexp.MustCompile(`\x1b\[[\d;]*m`)

// rowsOf returns how many rows of the terminal a text fills, not counting an empty line at its start.
func (p *printer) rowsOf(text string) (rows int) {
	for _, line := range wording.Lines(strings.TrimPrefix(colorCode.ReplaceAllString(text, ""), "\n")) {
		rows += 1 + max(0, utf8.RuneCountInString(line)-1)/p.width
	}
	return rows
}

var (
	bold  = color.New(color.Bold)
	green = color.New(color.FgGreen)
	red   = color.New(color.FgRed)
	faint = color.New(color.Faint)
)

func (p *printer) line(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

// paragraphs writes a blank line and the wrapped texts, if there are any.
func (p *printer) paragraphs(texts []string) {
	if len(texts) > 0 {
		p.line("")
	}
	for _, text := range texts {
		fmt.Fprint(p, textfmt.WrapTo(p.width, "", "", textfmt.Visible(text)))
	}
}

// clipped appends an ellipsis to a line, and shortens the line if the result would be wider than the report.
func (p *printer) clipped(line string) string {
	runes := []rune(strings.TrimSuffix(line, "…"))
	return string(runes[:min(len(runes), p.width-1)]) + "…"
}

func (p *printer) indented(s string) { fmt.Fprint(p, textfmt.WrapTo(p.width, "  ", "  ", s)) }

func (p *printer) bullet(s string) { fmt.Fprint(p, textfmt.WrapTo(p.width, "  - ", "    ", s)) }

func (p *printer) title(format string, args ...any) {
	p.line("\n%s", bold.Sprint(strings.TrimRight(textfmt.WrapTo(p.width, "", "", fmt.Sprintf(format, args...)), "\n")))
}

// fullConfinement is the usual level of the sandbox. The report mentions this level only with --verbose.
const fullConfinement = "full"

// header writes the first part of a report: the program's name, the sandbox level and the table of points per stage. None of
// it depends on the diagnosis, so it can be written as soon as the cases have run.
func (p *printer) header() {
	p.program()
	result := p.result
	if line := wording.ConfinementText(result); line != "" &&
		(result.Confinement != fullConfinement || p.options.Verbose) {
		p.line("%s", faint.Sprint(line))
	}
	if result.Build == nil { // the program compiled
		p.stages(result)
	}
}

// program writes the line that says what was graded.
func (p *printer) program() {
	result := p.result
	about := wording.JoinWith(", ", result.Language, wording.Exercise(result), textfmt.Plural(len(result.Cases), "case", "cases"))
	if wording.UsesOtherDialect(result) {
		about += ", dialect " + textfmt.Visible(result.Dialect)
	}
	if result.Seed != 0 {
		about += fmt.Sprintf(", seed %d", result.Seed)
	}
	p.line("%s (%s)", bold.Sprint(textfmt.Visible(cmp.Or(chosenFile(result), result.Program))), about)
}

// chosenFile returns the path of the main file of a program that is a folder, or "" if the result does not name it.
func chosenFile(result result.Result) string {
	if len(result.Sources) == 0 {
		return ""
	}
	return filepath.Join(result.Program, result.Sources[0])
}
