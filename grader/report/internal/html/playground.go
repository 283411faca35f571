package html

import (
	"html/template"
	"net/url"
	"slices"
	"strings"

	"isrgrade/cases/play"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// playgroundURL returns the address that opens a finding's example in the site's playground, or "". A hidden case has
// none, even if the page shows it. Neither has a dialect, since the playground reads only the handout's format.
// The result is no plain string, because the template would replace one that has the scheme "file".
func playgroundURL(site string, r result.Result, finding findings.Finding, tracks *Dialects) template.URL {
	e := finding.Example
	if e.Case != nil && e.Case.Hidden || !isSafeURL(site) || wording.UsesOtherDialect(r) {
		return ""
	}
	track := tracks.of(r)
	if track == nil {
		return ""
	}
	trace, err := track.Parse("example", []byte(e.InputText()))
	if err != nil {
		return "" // A result does not keep the input of a long case.
	}
	page := site + "/play.html"
	right := slices.Concat(trace.RepliesOf(trace.Model.NewSimulator())...)
	printed, isKnown := printedLines(e, right)
	if !isKnown {
		return template.URL(play.Address(page, track.ID, e.InputText()))
	}
	run := play.Link{Input: e.InputText(), Printed: printed, Mistakes: mistakeNames(r, finding.ID)}
	if faulty := faultyLine(e); faulty >= 0 {
		headerLines := len(e.Input) - len(trace.Steps)
		run.Step = faulty - headerLines + 1
	}
	// The diagnosis removes extra lines from the output on its own traces, so that they do not hide other faults.
	showsExtraLine := e.Kind == result.DifferenceExtra || len(printed) > len(right)
	run.OmitsExtraLines = e.Trace != nil && !showsExtraLine && findings.PrintsExtraLines(r)
	if e.Line > 0 {
		run.Expected, run.Actual = e.Expected, e.Actual
	}
	if e.Verdict() != result.WrongAnswer {
		run.Verdict = wording.VerdictText(e.Verdict())
	}
	return template.URL(run.Address(page, track))
}

// printedLines returns the program's output in an example, with at most one line more than the right output. It
// reports false if the result does not have it, as after a run that was stopped.
func printedLines(e *findings.Example, right []string) (printed []string, isKnown bool) {
	if e.Trace != nil {
		return e.Trace.Actual, true
	}
	if e.Case.Verdict == result.RunTimeError && e.Case.Line == 0 { // No line differs.
		return right, true
	}
	diff := e.Case.Evidence.Diff
	for _, line := range diff {
		if strings.HasPrefix(line, " ") || strings.HasPrefix(line, "+") {
			printed = append(printed, line[1:])
		}
	}
	return printed[:min(len(printed), len(right)+1)], len(diff) > 0
}

// mistakeNames returns the mistakes that the report names, each with its variant. The one with the given id is first.
func mistakeNames(r result.Result, first string) []string {
	var names []string
	reported := findings.OfKind(findings.List(r), findings.Mistake)
	for _, claim := range r.Mistakes {
		name := reference.NameOf(claim.ID, claim.Variant)
		switch {
		case claim.ID == first:
			names = slices.Insert(names, 0, name)
		case slices.ContainsFunc(reported, func(f findings.Finding) bool { return f.ID == claim.ID }):
			names = append(names, name)
		}
	}
	return names
}

// isSafeURL reports whether text is a URL that is safe to link to.
func isSafeURL(text string) bool {
	address, err := url.Parse(text)
	return err == nil && slices.Contains([]string{"http", "https", "file"}, address.Scheme)
}
