package attention

import (
	"fmt"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// maxGap is how far the score with variations may be from the score on the visible cases: one point.
const maxGap result.Points = 100

// A tally sums up some cases of a result.
type tally struct {
	cases, passed   int
	score, maxScore result.Points
}

func (t *tally) add(c result.CaseResult) {
	t.cases++
	t.score += c.Score
	t.maxScore += c.MaxScore
	if c.Verdict == result.Accepted {
		t.passed++
	}
}

// HiddenGap describes how a program does on the hidden cases, if that is not what its visible cases suggest. Otherwise it returns "".
// It states only the facts, because memorized answers are just one possible cause.
func HiddenGap(r result.Result) string {
	var visible, hidden, ofPassed, ofFailed tally // the last two are variations
	passed := map[string]bool{}
	for _, c := range r.Cases { // the visible ones come first
		if !c.Hidden {
			visible.add(c)
			passed[c.Name] = c.Verdict == result.Accepted
			continue
		}
		hidden.add(c)
		if c.VariationOf != "" && passed[c.VariationOf] {
			ofPassed.add(c)
		} else if c.VariationOf != "" {
			ofFailed.add(c)
		}
	}
	if hidden.cases == 0 || visible.cases == 0 || r.Verdict == result.JudgeError {
		return ""
	}
	expected := r.MaxScore * result.Points(visible.passed) / result.Points(visible.cases)
	if visible.maxScore > 0 {
		expected = r.MaxScore * visible.score / visible.maxScore
	}
	gap := visible.score + hidden.score - expected
	isFar := ofPassed.cases+ofFailed.cases > 0 && max(gap, -gap) > maxGap
	count := func(n int) string { return wording.Plural(n, "visible case", "visible cases") }
	// Hidden cases that are not variations may fairly give another score. Of those, only the extreme is listed, and only if the
	// edited cases have not shown the cause.
	isExtreme := visible.passed == visible.cases && hidden.passed == 0 && !r.Edited.FailsMost()
	switch {
	case !isFar && !isExtreme:
		return ""
	case gap <= 0 && ofPassed.passed < ofPassed.cases:
		return fmt.Sprintf("passes %s, but fails %d of them with other numbers", count(visible.passed), ofPassed.cases-ofPassed.passed)
	case gap > 0 && ofFailed.passed > 0:
		return fmt.Sprintf("fails %s, but passes %d of them with other numbers", count(ofFailed.cases), ofFailed.passed)
	}
	return fmt.Sprintf("passes %d of %s, but %d of %d hidden ones", visible.passed, count(visible.cases), hidden.passed, hidden.cases)
}
