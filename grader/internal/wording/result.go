// Package wording holds what the report formats share: the phrases that describe a
// result, and the escaping of untrusted text for terminals and shells.
package wording

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// EditedCasesText describes a program that passes cases but fails most of them once they are slightly edited (see
// [result.EditedCases]). It returns "" for any other program. The text accuses the student of nothing, because memorized
// answers are only one possible cause.
func EditedCasesText(r result.Result) string {
	if !r.Edited.FailsMost() {
		return ""
	}
	passed := 0
	for _, c := range r.Cases {
		if !c.Hidden && (c.Verdict == result.Accepted || c.PassesIfFixed) {
			passed++
		}
	}
	passes := "passes"
	if r.ScoreIfFixed != nil {
		passes = "has the right replies in"
	}
	const text = "%s %d cases, but fails %d of %d of them when a command is left out or repeated"
	return fmt.Sprintf(text, passes, passed, r.Edited.Failed, r.Edited.Run)
}

// FailsUnscored reports whether the program passes every case but fails an unscored trace.
func FailsUnscored(r result.Result) bool {
	return r.Verdict == result.Accepted && r.Counterexample != nil
}

// VerdictText returns a verdict in words: "wrong answer".
func VerdictText(verdict result.Verdict) string {
	return strings.ReplaceAll(string(verdict), "_", " ")
}

// CaseReason returns c.Reason, the description of how the case's run ended abnormally, or "" if that would only repeat the
// verdict. It repeats the verdict for a hidden case whose details [result.Conceal] has removed.
func CaseReason(c result.CaseResult) string {
	if c.Reason == VerdictText(c.Verdict) {
		return ""
	}
	return c.Reason
}

// NoSubmission is shown instead of the verdict of a student who has points but no submission.
const NoSubmission = "no submission"

// IsAbsent reports whether r stands for a student who handed in nothing, but to whom the instructor has given points by hand.
func IsAbsent(r result.Result) bool { return r.Verdict == result.NoSubmission }

// CaseName returns the display name of a case. A hidden case may have no name.
func CaseName(c result.CaseResult) string {
	switch {
	case c.Name == "":
		return "a hidden case"
	case c.Hidden:
		return c.Name + " (hidden)"
	default:
		return c.Name
	}
}

// StageName returns the id of a stage with its title.
func StageName(stage result.StageResult) string {
	if stage.Title == "" {
		return stage.ID
	}
	return stage.ID + ": " + stage.Title
}

// HiddenText states the number of hidden cases, or returns "" if there are none.
func HiddenText(result result.Result) string {
	if result.HiddenCases > 0 && (result.NotRun > 0 || IsAbsent(result)) { // only a case that was run has its points
		return "the assignment has " + textfmt.Plural(result.HiddenCases, "hidden case", "hidden cases")
	}
	return HiddenCount(result.HiddenCases, UnscoredHidden(result))
}

// HiddenCount is like [HiddenText], for a number of hidden cases of which some are worth no points.
func HiddenCount(all, unscored int) string {
	if all == 0 {
		return ""
	}
	text := textfmt.Plural(all-unscored, "hidden case is graded and counted", "hidden cases are graded and counted")
	if unscored > 0 {
		text += "; " + textfmt.Plural(unscored, "other gives no points", "others give no points")
	}
	return text
}

// UnscoredHidden returns the number of hidden cases that were run and are worth no points.
func UnscoredHidden(r result.Result) (count int) {
	for _, c := range r.Cases {
		if c.Hidden && c.Share() == 0 {
			count++
		}
	}
	return count
}

// ConfinementText states the level of the sandbox, or returns "" if the program was not run.
func ConfinementText(result result.Result) string {
	if result.Confinement == "" {
		return ""
	}
	return "confinement: " + result.Confinement
}

// NotRunText states how many cases were not run and why, or returns "".
func NotRunText(result result.Result) string {
	if result.NotRun == 0 {
		return ""
	}
	return textfmt.Plural(result.NotRun, "case was", "cases were") + " not run because " + result.NotRunBecause
}

// WallClockLimitText says that the diagnosis ran out of time, or returns "".
func WallClockLimitText(result result.Result) string {
	if !result.EndedByClock {
		return ""
	}
	return "the search for the mistake ran out of time; it may find more on a less busy machine"
}

// FailedCases returns the cases that were not accepted, in order.
func FailedCases(r result.Result) []result.CaseResult {
	return slices.DeleteFunc(slices.Clone(r.Cases), func(c result.CaseResult) bool { return c.Verdict == result.Accepted })
}

// StageProgress returns the fraction that a stage's progress bar shows: the points earned out of the
// maximum or, for a stage that is worth no points, the cases passed out of all its cases.
func StageProgress(stage result.StageResult) (part, whole result.Points) {
	if stage.MaxScore == 0 {
		return result.Points(stage.Passed), result.Points(stage.Cases)
	}
	return stage.Score, stage.MaxScore
}

// WithNotRun returns text followed by the number of the stage's cases that were not run, as in "3 of 5, 2 not run". If all
// were run, it returns text unchanged.
func WithNotRun(text string, stage result.StageResult) string {
	if stage.NotRun == 0 {
		return text
	}
	return fmt.Sprintf("%s, %d not run", text, stage.NotRun)
}

// Usage is the time and memory that a submission's cases used.
type Usage struct {
	CPUMS, WallMS int64 // total CPU and wall time of the cases, in milliseconds
	PeakRSSKB     int64 // highest peak memory of any case, in KiB
}

// UsageOf returns the usage of the cases together.
func UsageOf(cases []result.CaseResult) Usage {
	var used Usage
	for _, c := range cases {
		used.CPUMS += c.CPUMS
		used.WallMS += c.WallMS
		used.PeakRSSKB = max(used.PeakRSSKB, c.PeakRSSKB)
	}
	return used
}
