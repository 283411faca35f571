package terminal

import (
	"io"
	"slices"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// rowsOfSearch is about how many rows the search for the faulty line adds to a report.
const rowsOfSearch = 4

// WriteBeforeSearch writes the findings and the summary of a result whose search for the faulty line is still running.
// It leaves room on the screen for [WriteAfterSearch].
func WriteBeforeSearch(w io.Writer, early result.Result, options TextOptions) error {
	p := newPrinter(early, options, true /* isEarly */)
	_, err := io.WriteString(w, p.text(p.body, p.summary))
	return err
}

// WriteAfterSearch writes what the search has added in the result r to the result early, whose report is complete. The
// argument wasStopped says that the user has ended the search.
func WriteAfterSearch(w io.Writer, early, r result.Result, wasStopped bool, options TextOptions) error {
	p := newPrinter(r, options, false /* isEarly */)
	found := findings.FoundBySearch(textfmt.MapStrings(early, textfmt.VisibleLines), p.result)
	for i, f := range found.Findings {
		if len(f.Lines) > 0 {
			p.foundLines(f, i == 0)
		}
	}
	hasLine := p.Len() > 0 || len(found.Remarks) > 0
	ending := r.SearchNote
	switch {
	case wasStopped:
		ending = "The search for the line was stopped."
	case ending == "" && !hasLine:
		ending = "The search found no line to point to."
	}
	remarks := wording.NonEmpty(append(found.Remarks, ending)...)
	p.paragraphs(remarks)
	p.howToFindLine(found.Findings, len(remarks) > 0)
	_, err := io.WriteString(w, p.String())
	return err
}

// foundLines writes the source lines of a finding that the report has already named.
func (p *printer) foundLines(f findings.Finding, isFirst bool) {
	if !isFirst {
		p.title("Fix later: %s", textfmt.Visible(findings.LaterEntry(f)))
		if p.options.Verbose || slices.ContainsFunc(f.Locations, hasFix) {
			p.source(f.Lines)
		}
		return
	}
	var places []string
	for _, place := range f.Places {
		places = append(places, place.String())
	}
	p.title("%s", textfmt.Visible(wording.JoinWith(". ", places...)))
	p.source(f.Lines)
}
