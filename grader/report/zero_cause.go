package report

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// maxCause is the length in bytes at which the explanation of a zero score is truncated.
const maxCause = 300

// causeOfZero returns a one-line reason why a submission scored zero, or "" if it did not. It ignores an
// override that sets the points. The reason never quotes a hidden case, so it is safe to show under every
// setting of --show.
func causeOfZero(result grader.Result) string {
	switch {
	case result.Verdict == grader.JudgeError:
		return wording.Clip(result.Error, maxCause)
	case result.Score == 0 && wording.GradedScore(result) > 0 && !result.PointsSet: // GradedScore precedes any override
		return "a deduction takes all of its " + wording.GradedScore(result).String() + " points"
	case wording.GradedScore(result) > 0 || result.Verdict == grader.Accepted:
		return ""
	case result.Build != nil && strings.TrimSpace(result.Build.Output) == "":
		return wording.Clip(result.Build.Reason, maxCause)
	case result.Build != nil:
		return wording.BuildNote(result.Build)
	}
	failed := wording.FailedCases(result)
	at := slices.IndexFunc(failed, func(c grader.CaseResult) bool { return !c.Hidden })
	if at < 0 {
		return wording.VerdictText(result.Verdict)
	}
	return wording.Clip(wording.JoinNonEmpty(append([]string{caseCause(failed[at], result)}, result.Notes...)...), maxCause)
}

// caseCause describes a failed case by the program's own error message, or else by a hint on that case,
// or else by its first wrong line or its end.
func caseCause(c grader.CaseResult, result grader.Result) string {
	crashed := c.Verdict == grader.RunTimeError
	if crashed && result.QuotedError != nil {
		return "crashes: " + result.QuotedError.Message
	}
	for _, hint := range result.Hints {
		if text, found := strings.CutPrefix(hint, c.Name+": "); found {
			return text
		}
	}
	switch {
	case c.Verdict == grader.WrongAnswer && c.Line > 0:
		return "line " + strconv.Itoa(c.Line) + " of " + c.Name + " is " + quotedOr(c.Actual, "missing") +
			", expected " + quotedOr(c.Expected, "no further line")
	case crashed && c.Evidence != nil && len(c.Evidence.Stderr) > 0:
		return "crashes: " + c.Evidence.Stderr[len(c.Evidence.Stderr)-1]
	}
	return wording.JoinNonEmpty(wording.VerdictText(c.Verdict), c.Reason)
}

func quotedOr(line, absent string) string {
	if line == "" {
		return absent
	}
	return `"` + wording.ClipLine(line) + `"`
}
