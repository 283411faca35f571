package summary

import (
	"fmt"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// maxGap is one point of 100. If the hidden cases include variations of the visible ones, [HiddenGap] reports a program
// whose total score differs by more than this from the score that its visible cases predict.
const maxGap result.Points = 100

// A tally counts the cases and adds up the scores of a subset of a result's cases, such as the hidden ones.
type tally struct {
	cases, passed   int
	score, maxScore result.Points
}

func (t *tally) add(c result.CaseResult) {
	t.cases++
	t.maxScore += c.Share()
	if c.Verdict == result.Accepted {
		t.passed++
		t.score += c.Share()
	}
}

// tallies splits the cases of a result. A variation is a hidden case that repeats a visible one with other numbers.
// ofPassed counts the variations of the visible cases that the program passed, and ofFailed those of the others.
func tallies(r result.Result) (visible, hidden, ofPassed, ofFailed tally) {
	passed := map[string]bool{}
	for _, c := range r.Cases { // the visible cases come first, so passed is complete before any hidden case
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
	return visible, hidden, ofPassed, ofFailed
}

// minVariations is the least number of variations that say anything. A program may fail fewer by chance.
const minVariations = 3

// FailedVariations returns a sentence about a program that fails at least nine tenths of the variations of the cases
// that it passes. For any other program it returns "".
func FailedVariations(r result.Result) string {
	_, _, varied, _ := tallies(r)
	if varied.cases < minVariations || 10*varied.passed > varied.cases || r.Verdict == result.JudgeError {
		return ""
	}
	return fmt.Sprintf("fails %d of %d variations of the cases that it passes",
		varied.cases-varied.passed, varied.cases)
}

// HiddenGap returns a sentence about a program that does better or worse on the hidden cases than its visible cases
// predict. For any other program it returns "". The sentence gives only the counts and no accusation, because memorized
// answers are just one possible cause.
func HiddenGap(r result.Result) string {
	visible, hidden, ofPassed, ofFailed := tallies(r)
	if hidden.cases == 0 || visible.cases == 0 || r.Verdict == result.JudgeError {
		return ""
	}
	expected := result.Hundred * result.Points(visible.passed) / result.Points(visible.cases)
	if visible.maxScore > 0 {
		expected = result.Hundred * visible.score / visible.maxScore
	}
	gap := visible.score + hidden.score - expected
	isFar := ofPassed.cases+ofFailed.cases > 0 && max(gap, -gap) > maxGap
	count := func(n int) string { return textfmt.Plural(n, "visible case", "visible cases") }
	// Hidden cases that are not variations test other things, so an honest program may score differently on them. Without
	// variations, only the extreme outcome is reported: every visible case passes and every hidden one fails. Even that is
	// skipped if the program fails most of its edited cases (r.Edited), which has its own entry on the list.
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
