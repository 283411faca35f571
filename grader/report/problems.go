package report

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// finding is one problem of the program, with a file and a line, for display in an editor or a code
// scanning tool.
type finding struct {
	position
	rule    string // the SARIF rule id: a diagnosis's rule, a verdict, or an id with locationRulePrefix
	message string
	// discriminator tells apart findings that have the same rule and file. It is the stage of a failed case, the
	// index of a location in Result.Locations, or "" for any other finding.
	discriminator string
}

// locationRulePrefix begins the SARIF rule id of a location, which is a source line suspected of a
// fault. The rest of the id is the kind of evidence against the line, such as result.EvidenceCrash.
const locationRulePrefix = "location-"

// locationFindings returns a finding for each suspected source line.
func locationFindings(r result.Result) []finding {
	var all []finding
	list := findings.List(r)
	for i, location := range r.Locations {
		var owner findings.Finding
		hasLine := func(f findings.Finding) bool { return slices.Contains(f.Locations, location) }
		if at := slices.IndexFunc(list, hasLine); at >= 0 {
			owner = list[at]
		}
		message := wording.LocationText(r, location, owner.ExampleName()) + "."
		if location.Fix != "" {
			message += " With the change: " + wording.Clip(textfmt.Visible(strings.TrimSpace(location.Fix)), wording.MaxExcerpt)
		}
		all = append(all, finding{locationPosition(r, location), locationRulePrefix + location.Evidence, message, strconv.Itoa(i)})
	}
	return all
}

const warningRule = locationRulePrefix + result.EvidenceWarning

// level returns the finding's severity, as SARIF and GitHub name it.
func (f finding) level() string {
	if f.rule == warningRule {
		return "warning"
	}
	return "error"
}

// title returns the heading for a finding on a source line.
func (f finding) title() string {
	if f.rule == locationRulePrefix+result.EvidenceEdit { // a change of the line fixes the program
		return wording.ConfirmedTitle
	}
	return wording.SuspectedTitle
}

// problems returns the problems of a program, most useful first.
func problems(r result.Result) []finding {
	if build := r.Build; build != nil {
		return []finding{{buildErrorPosition(r), string(result.CompileFailed), wording.BuildNote(build), ""}}
	}
	all := locationFindings(r)
	for _, d := range diagnoses(r) {
		all = append(all, finding{positionOf(r, d.Finding), d.rule, d.message, ""})
	}
	for _, c := range firstFailures(r) {
		if c.Verdict == result.JudgeError {
			continue // a judge error is the grader's fault, so it has no source location
		}
		parts := append([]string{wording.CaseName(c) + ": " + wording.FailureTitle(c)}, failureParts(c)...)
		all = append(all, finding{casePosition(r, c), string(c.Verdict), strings.Join(parts, "; "), c.Stage})
	}
	return all
}

func failureParts(c result.CaseResult) []string {
	parts := wording.NonEmpty(wording.CaseReason(c))
	if d := wording.DifferenceOfCase(c); len(d.Expected)+len(d.Actual) > 0 {
		parts = append(parts, "expected "+strings.Join(wording.ShownLines(d.Expected), " | "), "found "+strings.Join(wording.ShownLines(d.Actual), " | "))
	}
	return parts
}

// firstFailures returns the first failed case of each stage.
func firstFailures(r result.Result) []result.CaseResult {
	var first []result.CaseResult
	seen := map[string]bool{}
	for _, c := range wording.FailedCases(r) {
		if !seen[c.Stage] {
			seen[c.Stage] = true
			first = append(first, c)
		}
	}
	return first
}
