package terminal

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/textfmt"
)

// finding writes a heading and labelled parts in a fixed order.
func (p *printer) finding(f findings.Finding) {
	p.opening(f)
	p.closing(f)
}

// lead writes what precedes the example: the heading, and the lesson of a stage if that does not fit below. It returns
// the paragraphs that are left to write.
func (p *printer) lead(f findings.Finding) []findings.Paragraph {
	p.title("%s", textfmt.Visible(f.Heading()))
	if !p.detail.lessonFirst || !f.HasLesson {
		return f.Text
	}
	p.labeled(f.Text)
	return nil
}

func (p *printer) opening(f findings.Finding) {
	text := p.lead(f)
	for _, quote := range f.Quotes {
		p.quote(quote)
	}
	if f.SeenIn != nil && p.detail.extras {
		p.prose("case", caseTitle(*f.SeenIn))
	}
	if e := p.exampleOf(f); e != nil {
		if p.result.OnlyCase != nil {
			p.prose("case", "This is another input than that of the case.")
		} else if e.Case != nil && (p.options.Verbose || e.Case.Hidden || e.Case.Reason != "") {
			p.prose("case", caseTitle(*e.Case))
		}
		p.example(e)
	}
	p.labeled(text)
}

// labeled writes paragraphs in the order of their labels.
func (p *printer) labeled(text []findings.Paragraph) {
	text = slices.SortedStableFunc(slices.Values(text),
		func(a, b findings.Paragraph) int { return int(a.Label - b.Label) })
	for i, paragraph := range text {
		label := paragraph.Label.String()
		if i > 0 && text[i-1].Label == paragraph.Label {
			label = ""
		}
		p.prose(label, paragraph.Text)
	}
}

func (p *printer) closing(f findings.Finding) {
	if len(f.Items) > 0 && p.detail.extras {
		p.prose("causes", wording.OtherCausesIntro)
		for _, item := range f.Items {
			p.WriteString(textfmt.WrapTo(p.width, margin+"- ", margin+"  ", textfmt.Visible(item)))
		}
	}
	p.source(f.Lines)
	if f.Kind == findings.Build && p.result.Build.Command != "" {
		p.part("command", textfmt.Visible(p.result.Build.Command))
	}
	if e := p.exampleOf(f); e != nil {
		p.howToRun(e)
	}
}

// exampleOf returns the example of a finding, or nil if it adds nothing to the run of a single selected case. A named
// mistake is understood without its trace, but the text of another finding may refer to it.
func (p *printer) exampleOf(f findings.Finding) *findings.Example {
	if p.result.OnlyCase == nil || f.Example == nil {
		return f.Example
	}
	isSame := f.Example.Case != nil || slices.Equal(f.Example.Input, p.result.OnlyCase.Trace)
	if isSame || f.Kind == findings.Mistake && !p.options.Verbose {
		return nil
	}
	return f.Example
}

func (p *printer) quote(quote findings.Quote) {
	shown := min(len(quote.Lines), p.detail.compiler)
	lines := printable(quote.Lines[:shown])
	if left := len(quote.Lines) - shown; left > 0 {
		lines = append(lines, folded(left))
	}
	p.part(quote.Label, lines...)
}

func (p *printer) source(notes []wording.LocationNote) {
	label := "source"
	for _, note := range notes {
		if note.IsFix {
			p.part("", note.Intro())
			p.part("", note.Excerpt...)
			continue
		}
		p.part(label, slices.Concat(note.Excerpt, p.wrapped(note.Text+"."))...)
		label = ""
	}
}

// margin is as wide as the column of labels.
const margin = "            "

// part writes lines beside a label, or nothing if there are none. The lines must be safe to print.
func (p *printer) part(label string, lines ...string) {
	for _, line := range lines {
		p.line("%s", strings.TrimRight(padded("  "+label, len(margin))+line, " "))
		label = ""
	}
}

func (p *printer) prose(label, text string) { p.part(label, p.wrapped(text)...) }

// wrapped makes a text safe to print, and breaks it into lines that fit beside the labels.
func (p *printer) wrapped(text string) []string {
	return wording.Lines(textfmt.WrapTo(p.width-len(margin), "", "", textfmt.Visible(text)))
}

// printable makes lines safe to print, and expands their tabs, which Java's stack traces use, to spaces.
func printable(lines []string) (safe []string) {
	for _, line := range lines {
		safe = append(safe, strings.ReplaceAll(textfmt.Visible(line), textfmt.Visible("\t"), "    "))
	}
	return safe
}
