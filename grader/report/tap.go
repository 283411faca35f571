package report

import (
	"fmt"
	"io"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteTAP writes a result in version 14 of the Test Anything Protocol. Each case is a test with a YAML block for its
// points and details.
func WriteTAP(w io.Writer, result result.Result) error { return WriteTAPWith(w, result, Options{}, 14) }

// WriteTAPWith is like [WriteTAP], with options and the version to declare. Perl's test runner "prove" needs version 13
// before its release 3.48.
func WriteTAPWith(w io.Writer, result result.Result, options Options, version int) error {
	result, options = textfmt.MapStrings(result, textfmt.Visible), textfmt.MapStrings(options, textfmt.Visible)
	out := new(strings.Builder)
	extra := tapExtraFailures(result)
	fmt.Fprintf(out, "TAP version %d\n1..%d\n", version, len(result.Cases)+len(extra))
	fmt.Fprintf(out, "# %s: %s of %s points\n", wording.VerdictText(result.Verdict), result.Score, result.MaxScore)
	for _, d := range diagnoses(result) {
		fmt.Fprintf(out, "# %s\n", d.summary)
	}
	for _, line := range wording.NonEmpty(editionText(result), wording.ConfinementText(result),
		wording.HiddenText(result)) {
		out.WriteString("# " + line + "\n")
	}
	for i, c := range result.Cases {
		writeTAPCase(out, i+1, result, c, options)
	}
	for i, text := range extra {
		fmt.Fprintf(out, "not ok %d - %s\n", len(result.Cases)+1+i, tapText(text))
	}
	return writeOutput(w, "TAP", out.String())
}

// tapExtraFailures returns the failures that belong to no single case, such as a failed build. Each is
// reported as an extra test. Without those tests, a program that never ran would have no tests, which TAP
// counts as success.
func tapExtraFailures(result result.Result) []string {
	var failures []string
	if result.Error != "" {
		failures = append(failures, "the grader failed: "+result.Error)
	}
	if result.Build != nil {
		failures = append(failures, wording.BuildNote(result.Build))
	}
	return append(failures, wording.NonEmpty(wording.NotRunText(result))...)
}

func writeTAPCase(out *strings.Builder, number int, r result.Result, c result.CaseResult, options Options) {
	state, severity := "ok", ""
	switch c.Verdict {
	case result.Accepted:
	case result.JudgeError:
		state, severity = "not ok", "error"
	default:
		state, severity = "not ok", "fail"
	}
	fmt.Fprintf(out, "%s %d - %s\n", state, number, tapText(wording.CaseName(c)))
	fmt.Fprintf(out, "  ---\n  score: %s\n  max_score: %s\n", c.Score, c.MaxScore)
	if severity != "" {
		out.WriteString("  severity: " + severity + "\n  message: " + yamlText(wording.FailureTitle(c)) + "\n")
	}
	if lines := failureLines(r, c, options); severity != "" && len(lines) > 0 {
		out.WriteString("  details: " + yamlText(strings.Join(lines, "\n")) + "\n")
	}
	out.WriteString("  ...\n")
}

// yamlText returns text as a quoted YAML string. The caller has already replaced control characters, so
// only quotes, backslashes and newlines need escaping. Every TAP reader accepts these escapes.
func yamlText(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(text) + `"`
}

// tapText escapes the description of a test, in which # would otherwise begin a TAP directive such as
// SKIP.
func tapText(text string) string { return strings.NewReplacer(`\`, `\\`, "#", `\#`).Replace(text) }
