package terminal

import (
	"fmt"
	"slices"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// maxSummaryLines limits the lines of a summary below its heading, apart from the further findings.
const maxSummaryLines = 7

// maxLaterEntries limits the further findings that the summary of an unfinished program lists.
const maxLaterEntries = 3

// summary writes the end of a report: the score, what to do next, the source line to look at, the further findings,
// and the risks, which are reasons why the course "Build Kafka" may reject the program. If the risks have to be
// shortened to fit into the summary, their full text is written above it.
func (p *printer) summary() {
	s := findings.Summarize(p.result, p.short, p.options.Praise)
	head := slices.Concat(p.score(), []string{s.Next}, s.Places)
	// Duplicates holds doubts about whether the right files were built. Show the first right after the score, which may be
	// that of the wrong file.
	if len(p.result.Duplicates) > 0 {
		head = slices.Insert(head, len(p.score()), p.result.Duplicates[0]+".")
	}
	var risks []string
	for _, risk := range s.Risks {
		risks = append(risks, "Risk: "+risk)
	}
	items := p.fit(slices.Concat(head, risks))
	risksFit := slices.EqualFunc(items[len(head):], risks, func(lines []string, risk string) bool { return slices.Equal(lines, p.wrap(risk)) })
	if !risksFit {
		p.title("What the course may reject")
		for _, risk := range s.Risks {
			p.bullet(risk)
		}
	}
	p.title("Summary")
	for i, lines := range items {
		for _, line := range lines {
			switch {
			case i >= len(head):
				line = red.Sprint(line)
			case s.Done && i == len(head)-1:
				line = green.Sprint(line)
			}
			p.line("%s", line)
		}
		if i == len(head)-1 {
			p.later(s.Later)
		}
	}
}

// later lists the further findings.
func (p *printer) later(entries []string) {
	if len(entries) == 0 {
		return
	}
	// An unfinished program may have many findings, which must not push the example of its next stage off the screen.
	if more := len(entries) - maxLaterEntries; more > 1 && !p.options.Verbose && p.short[0].Kind == findings.NextStage {
		entries = append(entries[:maxLaterEntries:maxLaterEntries], fmt.Sprintf("and %d more findings", more))
	}
	hasInput := func(f findings.Finding) bool { return f.Example != nil }
	if p.options.Verbose || !slices.ContainsFunc(p.short[1:], hasInput) {
		p.line("  Fix later:")
	} else {
		p.indented("Fix later (--verbose shows the inputs):")
	}
	for _, entry := range entries {
		p.bullet(textfmt.Visible(entry))
	}
}

// score returns the first items of the summary: the score, and what changed since the previous check. It joins them into at
// most two items. That leaves room for the other essential items, so that [printer.fit] never has to drop anything but the
// risks at the end.
func (p *printer) score() []string {
	if p.result.Verdict == result.JudgeError {
		return nil
	}
	points := fmt.Sprintf("%s of %s points", p.result.Score, p.result.MaxScore)
	points = wording.JoinWith(" for ", points, chosenFile(p.result))
	if notRun := p.result.NotRun; notRun > 0 {
		points += ", with " + textfmt.Plural(notRun, "case", "cases") + " not run"
	}
	gone := ""
	if p.options.LastFindingIsGone {
		gone = "The first finding of the last check is gone."
	}
	if joined := wording.JoinWith(". ", points, p.options.Since); len(p.wrap(joined)) == 1 {
		return wording.NonEmpty(joined, gone)
	}
	return wording.NonEmpty(points, wording.JoinWith(" ", p.options.Since, gone))
}

func (p *printer) wrap(item string) []string {
	return wording.Lines(textfmt.WrapTo(p.width, "  ", "    ", textfmt.Visible(item)))
}

// fit wraps each item of the summary, and returns the lines of each, at most maxSummaryLines in all. If there are more items
// than lines, it replaces the last ones, which are risks, with a line that counts them. It then cuts lines off the longest
// items until everything fits.
func (p *printer) fit(items []string) [][]string {
	limit := maxSummaryLines
	if p.options.SpareLine {
		limit--
	}
	if len(items) > limit {
		kept := limit - 1
		items = append(items[:kept:kept], fmt.Sprintf("and %d more risks, listed above", len(items)-kept))
	}
	var all [][]string
	for _, item := range items {
		all = append(all, p.wrap(item))
	}
	for len(slices.Concat(all...)) > limit {
		longest := slices.MaxFunc(all, func(a, b []string) int { return len(a) - len(b) })
		at := slices.IndexFunc(all, func(lines []string) bool { return len(lines) == len(longest) })
		all[at] = longest[:len(longest)-1]
		last := &all[at][len(all[at])-1]
		*last = p.clipped(*last)
	}
	return all
}
