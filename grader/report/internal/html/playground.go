package html

import (
	"html/template"
	"net/url"
	"slices"

	"isrgrade/cases/play"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// playgroundURL returns the address that opens a finding's example in the site's playground, or "". A case has none,
// since it may be hidden. Neither has a dialect, since the playground reads only the handout's format.
func playgroundURL(site string, r result.Result, finding findings.Finding, tracks *Dialects) template.URL {
	e := finding.Example
	if e.Trace == nil || !isSafeURL(site) || wording.UsesOtherDialect(r) {
		return ""
	}
	track := tracks.of(r)
	if track == nil {
		return ""
	}
	run := play.Link{Input: e.InputText(), Printed: e.Trace.Actual, Mistakes: mistakeNames(r, finding.ID)}
	if faulty := faultyLine(e); faulty >= 0 {
		headerLines := len(e.Input) - e.Trace.Commands
		run.Step = faulty - headerLines + 1
	}
	run.OmitsExtraLines = omitsExtraLines(r, e)
	if e.Line > 0 {
		run.Expected, run.Actual = e.Expected, e.Actual
	}
	if e.Verdict() != result.WrongAnswer {
		run.Verdict = wording.VerdictText(e.Verdict())
	}
	// The template would replace a plain string that has the scheme "file".
	return template.URL(run.Address(site+"/play.html", track))
}

// omitsExtraLines reports whether the program prints lines that are no replies, and an example shows none. The
// diagnosis removes such lines, so that they do not hide other faults.
func omitsExtraLines(r result.Result, e *findings.Example) bool {
	showsOne := e.Kind == result.DifferenceExtra || len(e.Trace.Actual) > len(e.Trace.Expected)
	return !showsOne && findings.PrintsExtraLines(r)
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
