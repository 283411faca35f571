package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// maxCause is the length in bytes at which the explanation of a zero score is truncated.
const maxCause = 300

// causeOfZero returns a one-line reason why a submission scored zero, or "" if it did not. It ignores an
// decision that sets the points. The reason never quotes a hidden case, so it is safe to show under every
// setting of --show.
func causeOfZero(a assessment.Assessment, shown []findings.Finding) string {
	r := a.Result
	switch {
	case r.Verdict == result.JudgeError:
		return wording.Clip(r.Error, maxCause)
	case a.Score() == 0 && r.Score > a.LateDeduction() && !a.PointsSet:
		return "a deduction takes all of its " + r.Score.String() + " points"
	case r.Score > 0 || r.Verdict == result.Accepted:
		return ""
	}
	// The notes are clipped apart, so that a long cause leaves room for them. One may be about an older tool.
	return wording.JoinNonEmpty(causeOfFailure(r, shown), wording.Clip(wording.JoinNonEmpty(r.Notes...), maxCause))
}

// causeOfFailure says in one line why a program does not build, or fails its cases.
func causeOfFailure(r result.Result, shown []findings.Finding) string {
	switch {
	case r.Build != nil && strings.TrimSpace(r.Build.Output) == "":
		return wording.Clip(r.Build.Reason, maxCause)
	case r.Build != nil:
		return wording.BuildNote(r.Build)
	}
	failed := wording.FailedCases(r)
	at := slices.IndexFunc(failed, func(c result.CaseResult) bool { return !c.Hidden })
	if at < 0 {
		return wording.VerdictText(r.Verdict)
	}
	cause := caseCause(failed[at])
	if len(shown) > 0 {
		cause = cmp.Or(shown[0].Cause, shown[0].Brief()+"; "+cause)
	}
	return wording.Clip(cause, maxCause)
}

// caseCause says in one line how a case failed.
func caseCause(c result.CaseResult) string {
	switch {
	case c.Difference != nil && c.Difference.Kind != result.DifferenceValue:
		return "in " + c.Name + ", " + c.Difference.Text
	case c.Verdict == result.WrongAnswer && c.Line > 0:
		return "line " + strconv.Itoa(c.Line) + " of " + c.Name + " is " + quotedOr(c.Actual, "missing") +
			", expected " + quotedOr(c.Expected, "no further line")
	}
	return wording.JoinNonEmpty(wording.VerdictText(c.Verdict), wording.CaseReason(c))
}

func quotedOr(line, absent string) string {
	if line == "" {
		return absent
	}
	return `"` + wording.ClipLine(line) + `"`
}

// frequentEnding returns a warning if a program has some points, but most of its cases get the verdict, which the
// argument does describes. One slip may then have cost it the points for much that is right.
func frequentEnding(r result.Result, verdict result.Verdict, does string) string {
	// A result does not say of a hidden case whether the output penalty has covered it.
	counted := slices.DeleteFunc(slices.Clone(r.Cases), func(c result.CaseResult) bool {
		return c.Hidden && r.OutputPenalty != nil
	})
	ended := slices.DeleteFunc(slices.Clone(counted), func(c result.CaseResult) bool {
		return c.Verdict != verdict || c.PassesIfFixed && r.OutputPenalty != nil
	})
	if r.Score == 0 || 2*len(ended) <= len(counted) {
		return ""
	}
	const format = "it %s in %d of %d cases, and earns %s points"
	text := fmt.Sprintf(format, does, len(ended), len(counted), r.Score)
	if ended[0].Hidden {
		return text
	}
	cause := caseCause(ended[0])
	for _, f := range findings.List(r) {
		if f.Key == result.FaultCrash {
			cause = cmp.Or(f.Cause, cause)
		}
	}
	return text + " (" + wording.Clip(cause, maxCause) + ")"
}
