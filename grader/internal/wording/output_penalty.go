package wording

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// PenaltyText shows the arithmetic of a score that the output penalty has raised, or returns "". Its numbers follow
// from the score and the public setting.
func PenaltyText(r result.Result) string {
	if r.RestoredPoints() == 0 {
		return ""
	}
	const text = "%s without faults of output - %s for those faults = %s points"
	return fmt.Sprintf(text, ScoreIfFixedText(r), *r.ScoreIfFixed-r.Score, r.Score)
}

// ShownStages returns the stages for a student's table. If the output penalty has raised the score, they have their
// points without the faults of output, from which the score follows, and the note says so. Otherwise they add up to the
// score, and the note is "".
func ShownStages(r result.Result) (stages []result.StageResult, note string) {
	if r.RestoredPoints() == 0 {
		return r.Stages, ""
	}
	return r.StagesIfFixed(), "the stages' points ignore faults of output, but a case with one still fails"
}

// ScoreIfFixedText returns Result.ScoreIfFixed, which must be set, and says if that is only a lower bound.
func ScoreIfFixedText(r result.Result) string {
	if r.UnreadablePoints() > 0 {
		return "at least " + r.ScoreIfFixed.String()
	}
	return r.ScoreIfFixed.String()
}

// UnreadableText says how many cases the output penalty cannot cover, and why, or returns "".
func UnreadableText(r result.Result) string {
	var reasons []string
	total := 0
	for _, reason := range []struct{ id, text string }{
		{result.IncompleteReply, "a reply is incomplete or malformed"},
		{result.SeveralCandidates, "several lines could be the same reply"},
		{result.TooMuchOutput, "there is too much output"},
	} {
		cases := slices.DeleteFunc(slices.Clone(r.Cases),
			func(c result.CaseResult) bool { return c.Unreadable != reason.id })
		if len(cases) > 0 {
			total += len(cases)
			reasons = append(reasons, fmt.Sprintf("in %d, %s", len(cases), reason.text))
		}
	}
	if r.OutputPenalty == nil || total == 0 {
		return ""
	}
	const text = "the limit on what faults of output cost does not cover %s, whose replies cannot be read (%s)"
	return fmt.Sprintf(text, textfmt.Plural(total, "case", "cases"), strings.Join(reasons, "; "))
}
