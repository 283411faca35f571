package terminal

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// The body is the part of a report between the stages and the summary. A short report has only the first finding
// there, and a verbose one has all.

func (p *printer) body() {
	p.preamble()
	p.findings()
}

// preamble writes the result's notes, and the run of a single selected case.
func (p *printer) preamble() {
	p.paragraphs(p.result.Notes)
	if e := findings.ExampleOfOnlyCase(p.result); e != nil {
		p.title("%s", caseTitle(*e.Case))
		p.example(e)
		p.howToRun(e)
	}
}

// findings writes what follows the preamble.
func (p *printer) findings() {
	var written []findings.Finding
	for i, f := range p.report.Findings {
		switch {
		case i == 0 || p.options.Verbose:
			p.finding(f)
		case slices.ContainsFunc(f.Locations, hasFix):
			p.title("%s", textfmt.Visible(f.Heading()))
			p.source(f.Lines)
			continue
		default:
			continue
		}
		written = append(written, f)
	}
	endOfFindings := p.Len()
	if p.result.OnlyCase == nil {
		p.failedCases(written)
	}
	p.paragraphs(p.report.Remarks)
	if !p.isEarly {
		p.howToFindLine(p.report.Findings, len(p.report.Remarks) > 0)
	}
	if p.options.Verbose && strings.Count(p.String()[endOfFindings:], "\n") > maxSummaryLines {
		p.furtherInputs()
	}
}

// howToFindLine says what to do next if the first finding is a wrong reply without a confirmed source line. It
// continues the remarks, if there are any.
func (p *printer) howToFindLine(all []findings.Finding, hasRemarks bool) {
	if len(all) == 0 || slices.ContainsFunc(all[0].Locations, wording.IsConfirmed) || !all[0].HasWrongState() {
		return
	}
	if all[0].Kind == findings.NextStage && slices.Contains(p.result.NotBegun, all[0].Stage) {
		return // there is no code to compare yet
	}
	command := wording.StateCommand(p.result, all[0].Example.Input, p.options.Options)
	if command == "" {
		return
	}
	if !hasRemarks {
		p.line("")
	}
	p.WriteString(textfmt.WrapTo(p.width, "", "", "To find the line, compare your variables with the right ones:"))
	p.line("  %s", textfmt.Visible(command))
}

// hasFix reports whether the user has asked to see the edit at a location.
func hasFix(l result.Location) bool { return l.Fix != "" }

// furtherInputs repeats the findings that a short report lists without their inputs. That report sends the student to
// --verbose for them, where the failed cases have pushed them off the screen.
func (p *printer) furtherInputs() {
	further := slices.Clone(p.short[min(1, len(p.short)):])
	further = slices.DeleteFunc(further, func(f findings.Finding) bool { return f.Example == nil })
	if len(further) == 0 {
		return
	}
	short := &printer{result: p.result, width: p.width, detail: details[len(details)-1], isRepeat: true}
	short.options.Options = p.options.Options
	short.title("The further findings again, the most important last")
	for _, finding := range slices.Backward(further) {
		short.title("%s", textfmt.Visible(finding.Heading()))
		short.example(finding.Example)
	}
	p.WriteString(short.String())
}

// failedCases writes the failed cases that have evidence: all of them with the option Verbose, and the first hidden one
// with FirstHidden. It skips a case that was already shown as the example of one of the findings in written.
func (p *printer) failedCases(written []findings.Finding) {
	wantHidden := p.options.FirstHidden
	for i, c := range p.result.Cases {
		inFinding := slices.ContainsFunc(written,
			func(f findings.Finding) bool { return f.Example != nil && f.Example.Case == &p.result.Cases[i] })
		wanted := c.Evidence != nil && c.Verdict != result.Accepted && !isLongTrace(p.result, c) &&
			(p.options.Verbose || wantHidden && c.Hidden)
		if wanted && !inFinding {
			p.title("%s: %s", wording.CaseName(c), red.Sprint(outcomeOf(c)))
			e := findings.ExampleOfCase(&c)
			p.example(e)
			p.replay(e)
		}
		if wanted || inFinding {
			wantHidden = wantHidden && !c.Hidden
		}
	}
}

func caseTitle(c result.CaseResult) string { return wording.CaseName(c) + ": " + outcomeOf(c) }

func outcomeOf(c result.CaseResult) string {
	return wording.JoinWith("; ", wording.VerdictText(c.Verdict), wording.CaseReason(c))
}

// isLongTrace reports whether a failed case is a trace of the exam, which is too long to print. The
// report shows the counterexample instead.
func isLongTrace(r result.Result, c result.CaseResult) bool {
	return r.Counterexample != nil && c.Line > 0 && len(c.Evidence.Trace) == 0
}
