package interchange

import (
	"io"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// WriteTAP writes a result in the Test Anything Protocol, with the given version in the
// header. Each case is a test with a YAML block for its points and details.
func WriteTAP(w io.Writer, result result.Result, version int) error {
	result = textfmt.MapStrings(result, textfmt.Visible)
	out := &errWriter{w: w}
	extra := tapExtraFailures(result)
	out.printf("TAP version %d\n1..%d\n", version, len(result.Cases)+len(extra))
	out.printf("# %s: %s of %s points\n", wording.VerdictText(result.Verdict), result.Score, result.MaxScore)
	for _, d := range diagnoses(result) {
		out.printf("# %s\n", d.summary)
	}
	for _, line := range wording.NonEmpty(editionText(result), wording.ConfinementText(result),
		wording.HiddenText(result)) {
		out.text("# " + line + "\n")
	}
	for i, c := range result.Cases {
		writeTAPCase(out, i+1, result, c)
	}
	for i, text := range extra {
		out.printf("not ok %d - %s\n", len(result.Cases)+1+i, tapText(text))
	}
	return out.wrapError("write TAP")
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

func writeTAPCase(out *errWriter, number int, r result.Result, c result.CaseResult) {
	state, severity := "ok", ""
	switch c.Verdict {
	case result.Accepted:
	case result.JudgeError:
		state, severity = "not ok", "error"
	default:
		state, severity = "not ok", "fail"
	}
	out.printf("%s %d - %s\n  ---\n  score: %s\n  max_score: %s\n", state, number, tapText(wording.CaseName(c)), c.Score, c.MaxScore)
	if severity != "" {
		out.text("  severity: " + severity + "\n  message: " + yamlText(wording.FailureTitle(c)) + "\n")
	}
	if lines := failureLines(r, c); severity != "" && len(lines) > 0 {
		out.text("  details: " + yamlText(strings.Join(lines, "\n")) + "\n")
	}
	out.text("  ...\n")
}

// yamlText returns text as a quoted YAML string. The caller has already replaced control characters, so
// only quotes, backslashes and newlines need escaping. Every TAP reader accepts these escapes.
func yamlText(text string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(text) + `"`
}

// tapText escapes the description of a test, in which # would otherwise begin a TAP directive such as
// SKIP.
func tapText(text string) string { return strings.NewReplacer(`\`, `\\`, "#", `\#`).Replace(text) }
