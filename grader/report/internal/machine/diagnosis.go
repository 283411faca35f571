package machine

import (
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
)

// behaviorLines returns what follows BehaviorText: what is right, and the other causes.
func behaviorLines(b grader.Behavior) string {
	lines := []string{b.Should}
	if len(b.Causes) > 0 {
		lines = append(lines, wording.OtherCauses)
	}
	for _, cause := range b.Causes {
		lines = append(lines, "- "+cause.Does)
	}
	return wording.JoinLines(append(lines, b.Hint)...)
}

// failureText says line by line how a case failed, and which mistakes are behind
// the failures of the submission. Of a hidden case it has what the Result has.
func failureText(result grader.Result, one grader.CaseResult) string {
	lines := failureLines(result, one)
	for _, claim := range result.Mistakes {
		lines = append(lines, "mistake:  "+wording.ClaimText(claim))
	}
	for _, b := range result.Behavior {
		lines = append(lines, "behavior: "+wording.BehaviorText(b))
	}
	return strings.Join(lines, "\n")
}

func failureLines(result grader.Result, one grader.CaseResult) []string {
	var lines []string
	if one.Reason != "" {
		lines = append(lines, one.Reason)
	}
	if one.Command != "" {
		lines = append(lines, "command:  "+one.Command)
	}
	if one.Expected != "" || one.Actual != "" {
		lines = append(lines,
			"expected: "+lineOr(one.Expected, "(no further line)"),
			"actual:   "+lineOr(one.Actual, "(no line)"))
	}
	if one.Evidence != nil && one.Evidence.Replayed != "" {
		lines = append(lines, "replay:   "+wording.ReplayCommand(result, one.Evidence))
	}
	return lines
}

// claimLines says what a claimed mistake means: what the program does, what the
// lesson says instead, and a hint.
func claimLines(claim grader.Claim) string {
	return strings.Join(wording.NonEmpty(claim.Does, claim.LessonSays, claim.Hint), "\n")
}

// lineOr shows a line of output, or says what its absence means.
func lineOr(line, absent string) string {
	if line == "" {
		return absent
	}
	return wording.VisibleBlanks(line)
}

func buildText(build *grader.Build) string {
	return wording.JoinLines(build.Command, build.Output, build.Note)
}
