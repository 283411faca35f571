// Package wording holds what the report formats share: the phrases that describe a
// result, and the escaping of untrusted text for terminals and shells.
package wording

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
)

// UnscoredText is said of an accepted program that has a counterexample.
const UnscoredText = "The program passes the scored cases and keeps its points, but it is wrong on a further, unscored trace."

// FailsUnscored says that the program passes every case and is wrong all the same.
func FailsUnscored(result grader.Result) bool {
	return result.Verdict == grader.Accepted && result.Counterexample != nil
}

// VerdictText spells a verdict for people: "wrong answer".
func VerdictText(verdict grader.Verdict) string {
	return strings.ReplaceAll(string(verdict), "_", " ")
}

// CaseName names a case for people; a hidden one may have lost its name.
func CaseName(one grader.CaseResult) string {
	switch {
	case one.Name == "":
		return "a hidden case"
	case one.Hidden:
		return one.Name + " (hidden)"
	default:
		return one.Name
	}
}

// StageName names a stage for people.
func StageName(stage grader.StageResult) string {
	if stage.Title == "" {
		return stage.ID
	}
	return stage.ID + ": " + stage.Title
}

// HiddenText says how many hidden cases there are; "" when there are none.
func HiddenText(result grader.Result) string {
	if result.HiddenCases == 0 {
		return ""
	}
	return Plural(result.HiddenCases, "hidden case is graded and counted", "hidden cases are graded and counted")
}

// ConfinementText says how strongly the program was confined; "" where it was
// not run.
func ConfinementText(result grader.Result) string {
	if result.Confinement == "" {
		return ""
	}
	return "confinement: " + result.Confinement
}

// NotRunText says which cases were not run and why; "" when all were.
func NotRunText(result grader.Result) string {
	if result.NotRun == 0 {
		return ""
	}
	return Plural(result.NotRun, "case was", "cases were") + " not run because " + result.NotRunBecause
}

// SkippedRuns says which runs were not made and why: cases, and further ones that look for
// what is wrong.
func SkippedRuns(result grader.Result) []string {
	text := NonEmpty(NotRunText(result))
	if result.EndedByClock {
		text = append(text, "the search for the mistake ran out of time; it may find more on a less busy machine")
	}
	return text
}

// DisplayName is what a person calls the submission.
func DisplayName(result grader.Result) string {
	for _, name := range []string{result.Name, result.ID} {
		if name != "" {
			return name
		}
	}
	return result.Program
}

// FailedCases gives the cases that are not accepted, in their order.
func FailedCases(result grader.Result) []grader.CaseResult {
	var failed []grader.CaseResult
	for _, one := range result.Cases {
		if one.Verdict != grader.Accepted {
			failed = append(failed, one)
		}
	}
	return failed
}

// Note says in one line what a gradebook must know besides the score.
func Note(result grader.Result) string {
	notes := slices.Clone(result.Notes)
	if result.Error != "" {
		notes = append(notes, "the grader failed: "+result.Error)
	}
	if build := result.Build; build != nil {
		notes = append(notes, BuildNote(build))
	}
	if FailsUnscored(result) {
		notes = append(notes, "passes every case, but fails an unscored trace")
	}
	if result.Flaky != nil {
		notes = append(notes, "the answers differ from run to run: "+result.Flaky.Case)
	}
	notes = append(notes, SkippedRuns(result)...)
	if len(result.LeftOut) > 0 {
		notes = append(notes, "older versions were left out: "+strings.Join(result.LeftOut, ", "))
	}
	return strings.Join(append(notes, result.Hints...), "; ")
}

// BuildNote says in one line why a program does not compile: in the compiler's
// words if it had any.
func BuildNote(build *grader.Build) string {
	lines := NonEmpty(strings.Split(build.Output, "\n")...)
	if len(lines) == 0 {
		return JoinNonEmpty("does not compile: "+build.Reason, build.Note)
	}
	focus := slices.IndexFunc(lines, mentionsError)
	return "does not compile: " + Clip(strings.TrimSpace(lines[max(0, focus)]), MaxExcerpt)
}

// mentionsError knows what linkers say by its words: that they failed comes last and says
// nothing.
func mentionsError(line string) bool {
	lower := strings.ToLower(line)
	return strings.Contains(lower, "error") || strings.Contains(lower, "undefined reference")
}

// StageProgress gives what a stage's bar shows: its points or, if it has none, its cases.
func StageProgress(stage grader.StageResult) (part, whole grader.Points) {
	if stage.MaxScore == 0 {
		return grader.Points(stage.Passed), grader.Points(stage.Cases)
	}
	return stage.Score, stage.MaxScore
}

// WithNotRun adds how many of a stage's cases were left out.
func WithNotRun(text string, stage grader.StageResult) string {
	if stage.NotRun == 0 {
		return text
	}
	return fmt.Sprintf("%s, %d not run", text, stage.NotRun)
}

// GradedScore returns the measured score, before any override.
func GradedScore(result grader.Result) grader.Points {
	if result.GradedScore != nil {
		return *result.GradedScore
	}
	return result.Score
}
