package terminal

import (
	"io"
	"slices"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/result"
)

// WriteAfterSearch ends a report whose findings were written from the result early, before the search for the line. It writes
// what the search has added, and the summary.
func WriteAfterSearch(w io.Writer, early, r result.Result, options TextOptions) error {
	written, p := newPrinter(early, options), newPrinter(r, options)
	hasLines := false
	for i, finding := range p.report.Findings {
		hasLines = hasLines || len(finding.Lines) > 0
		// The search may show that another finding is the one to fix first.
		if i == 0 && finding.Example != nil && !written.shows(finding.Example) {
			p.finding(finding)
			continue
		}
		p.locationNotes(finding.Lines)
		if d := p.result.Divergence; i == 0 && d != nil && slices.Contains(finding.Text, wording.DivergenceText(*d)) {
			p.indented(wording.DivergenceText(*d))
		}
	}
	if !hasLines {
		p.indented("No line was found.")
	}
	p.paragraphs(slices.DeleteFunc(p.report.Remarks, func(remark string) bool { return slices.Contains(written.report.Remarks, remark) }))
	p.summary()
	_, err := io.WriteString(w, p.String())
	return err
}

func (p *printer) shows(e *findings.Example) bool {
	return slices.ContainsFunc(p.inFull(), func(f findings.Finding) bool { return f.Example != nil && slices.Equal(f.Example.Input, e.Input) })
}
