// Package terminal writes reports as text for a terminal.
package terminal

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/fatih/color"

	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// TextOptions control how much a report shows.
type TextOptions struct {
	// Verbose shows every finding in full, every failed case, whole inputs and line diffs.
	Verbose bool
	// FirstHidden always shows the first failed hidden case.
	FirstHidden bool
	// Columns is the width of the terminal. Zero and values above 80 mean 80.
	Columns int
	// Since describes what changed since the previous check; "" for nothing.
	Since string
	// Praise is a sentence about a program that passed everything; "" for none.
	Praise string
	// SpareLine makes the summary one line shorter, so that the caller can add a line.
	SpareLine bool
}

// Part is one part of a report.
type Part int

// The parts of a report, in order. Lines is the source lines of all findings, for a caller that wants
// nothing else.
const (
	Stages Part = iota
	Findings
	Summary
	Lines
)

// Write writes parts of a report. Color carries no information of its own, so the report can be read
// without it.
func Write(w io.Writer, result result.Result, options TextOptions, parts ...Part) error {
	p := newPrinter(w, options)
	p.result = wording.MapStrings(result, wording.VisibleLines) // a program's text must not control the terminal
	p.findings = findings.Of(p.result, options.Verbose)
	writers := map[Part]func(){Stages: p.header, Findings: p.body, Summary: p.summary, Lines: p.allLocations}
	for _, part := range parts {
		writers[part]()
	}
	return p.Flush()
}

// printer writes one report. Its methods ignore write errors, because the bufio.Writer remembers the first
// error and Flush returns it.
type printer struct {
	*bufio.Writer
	options  TextOptions
	result   result.Result
	findings []findings.Finding
	width    int // width of the report, in columns
}

func newPrinter(w io.Writer, options TextOptions) *printer {
	width := wording.MaxWidth
	if options.Columns > 0 {
		width = max(wording.MinWidth, min(options.Columns, wording.MaxWidth))
	}
	return &printer{Writer: bufio.NewWriter(w), options: options, width: width}
}

var (
	bold  = color.New(color.Bold)
	green = color.New(color.FgGreen)
	red   = color.New(color.FgRed)
	faint = color.New(color.Faint)
)

func (p *printer) line(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

// paragraph writes a blank line and s, wrapped.
func (p *printer) paragraph(s string) { fmt.Fprint(p, "\n", wording.WrapTo(p.width, "", "", s)) }

func (p *printer) indented(s string) { fmt.Fprint(p, wording.WrapTo(p.width, "  ", "  ", s)) }

func (p *printer) bullet(s string) { fmt.Fprint(p, wording.WrapTo(p.width, "  - ", "    ", s)) }

func (p *printer) title(format string, args ...any) {
	p.line("\n%s", bold.Sprint(strings.TrimRight(wording.WrapTo(p.width, "", "", fmt.Sprintf(format, args...)), "\n")))
}

// subtitle writes the heading of one section of a finding.
func (p *printer) subtitle(s string) {
	p.line("\n%s", strings.TrimRight(wording.WrapTo(p.width, "  ", "  ", s), "\n"))
}

// fullConfinement is the usual level of the sandbox. The report mentions this level only with --verbose.
const fullConfinement = "full"

// header writes what is known as soon as the cases have run.
func (p *printer) header() {
	result := p.result
	about := wording.Plural(len(result.Cases), "case", "cases")
	if result.Language != "" {
		about = result.Language + ", " + about
	}
	if wording.UsesOtherDialect(result) {
		about += ", dialect " + wording.Visible(result.Dialect)
	}
	if result.Seed != 0 {
		about += fmt.Sprintf(", seed %d", result.Seed)
	}
	p.line("%s (%s)", bold.Sprint(wording.Visible(cmp.Or(chosenFile(result), result.Program))), about)
	if line := wording.ConfinementText(result); line != "" && (result.Confinement != fullConfinement || p.options.Verbose) {
		p.line("%s", faint.Sprint(line))
	}
	if result.Build == nil { // the program compiled
		p.stages(result)
	}
}

// chosenFile returns the path of the program that was chosen among several in a folder, or "".
func chosenFile(result result.Result) string {
	if result.Chosen == "" || len(result.Sources) == 0 {
		return ""
	}
	return filepath.Join(result.Program, result.Sources[0])
}
