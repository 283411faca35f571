package terminal

import (
	"slices"

	"isrgrade/grader/report/internal/findings"
	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// body writes the notes, the findings (one for each fault), and the failed cases that the options ask for.
func (p *printer) body() {
	for _, note := range p.result.Notes {
		p.paragraph(wording.Visible(note))
	}
	for _, finding := range p.findings {
		p.finding(finding)
	}
	shown, wantHidden := 0, p.options.FirstHidden
	for _, c := range p.result.Cases {
		inFinding := slices.ContainsFunc(p.findings, func(f findings.Finding) bool {
			return f.Case != nil && f.Case.Name == c.Name && f.Case.Stage == c.Stage
		})
		wanted := c.Evidence != nil && c.Verdict != result.Accepted && !isLongTrace(p.result, c) && (p.options.Verbose || wantHidden && c.Hidden)
		if wanted && !inFinding {
			p.title("%s: %s", wording.CaseName(c), red.Sprint(wording.VerdictText(c.Verdict)))
			p.failure(findings.WithWholeInput(c))
		}
		if wanted || inFinding {
			shown, wantHidden = shown+1, wantHidden && !c.Hidden
		}
	}
	failed := len(wording.FailedCases(p.result))
	if shown < failed && !p.options.Verbose && p.result.Build == nil && p.result.Verdict != result.JudgeError {
		p.line("\n%s", faint.Sprintf("%s in all; --verbose shows each.", wording.Plural(failed, "case failed", "cases failed")))
	}
}

func (p *printer) finding(finding findings.Finding) {
	if finding.Title == "" { // only source lines or remarks
		p.locations(finding)
		for _, text := range finding.Text {
			p.paragraph(text)
		}
		return
	}
	p.title("%s", wording.JoinWith(": ", finding.Name, finding.Title))
	if len(finding.Confirmed) > 0 {
		p.indented(wording.ConfirmedTitle)
		p.locationNotes(finding.Confirmed, "  ") // source lines at which a change fixes the fault
	}
	for _, text := range finding.Text {
		p.indented(wording.Visible(text))
	}
	for _, item := range finding.Items {
		p.bullet(wording.Visible(item))
	}
	for _, output := range finding.Outputs {
		p.line("  %s", wording.Visible(output.Title))
		for _, line := range output.Lines {
			p.line("    %s", expandTabs(line))
		}
	}
	if finding.Trace != nil {
		p.subtitle(finding.Trace.Title)
		p.counterexample(finding.Trace.Counterexample)
	} else if finding.Case != nil {
		p.subtitle(wording.CaseName(*finding.Case) + ": " + wording.VerdictText(finding.Case.Verdict))
		p.failure(*finding.Case)
	}
	if len(finding.Suspected) > 0 {
		p.subtitle(wording.SuspectedTitle)
		p.locationNotes(finding.Suspected, "  ")
	}
}

// locations writes the source lines of a finding under headings of their own.
func (p *printer) locations(finding findings.Finding) {
	if len(finding.Confirmed) > 0 {
		p.title(wording.ConfirmedTitle)
		p.locationNotes(finding.Confirmed, "")
	}
	if len(finding.Suspected) > 0 {
		p.title(wording.SuspectedTitle)
		p.locationNotes(finding.Suspected, "")
	}
}

func (p *printer) allLocations() {
	var all findings.Finding
	for _, finding := range p.findings {
		all.Confirmed, all.Suspected = append(all.Confirmed, finding.Confirmed...), append(all.Suspected, finding.Suspected...)
	}
	p.locations(all)
	if p.result.SearchNote != "" {
		p.paragraph(p.result.SearchNote) // why the search for the lines was cut short
	}
}

func (p *printer) locationNotes(notes []wording.LocationNote, indent string) {
	for _, note := range notes {
		_, _ = p.WriteString(wording.WrapTo(p.width, indent+"  ", indent+"  ", note.Text))
		for _, line := range note.Excerpt {
			p.line("%s    %s", indent, line)
		}
	}
}
