package diagnosis_test

import (
	"slices"
	"testing"

	"isrgrade/grader/internal/gradertest"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/faults"
	"isrgrade/internal/testing/tier"
)

// variantOf identifies a variant of a mistake.
type variantOf struct {
	id      string
	variant int
}

// hypothesisOfVariants returns the hypothesis with the given members.
func hypothesisOfVariants(t *testing.T, engine *mistakesearch.Engine, members []variantOf) mistakesearch.Hypothesis {
	t.Helper()
	var hypothesis mistakesearch.Hypothesis
	for _, member := range members {
		entry := slices.IndexFunc(engine.Entries, func(e mistakesearch.Entry) bool { return e.ID == member.id })
		if entry < 0 {
			t.Fatalf("no mistake %s", member.id)
		}
		hypothesis = hypothesis.With(mistakesearch.Mutation{Entry: entry, Variant: member.variant})
	}
	return hypothesis
}

// Regression test for combinations of up to five mistakes that were left unexplained, or wrongly
// explained with certainty. Each row gives the cause.
func TestSampledPreviouslyMissedCombinationsAreDiagnosed(t *testing.T) {
	suite := builtInSuite(t)
	for _, row := range []struct {
		why      string
		mistakes []variantOf
	}{
		{
			"two other mistakes resemble the first, so the search must drop both to proceed",
			[]variantOf{{"second-branch-now", 0}, {"lag-in-whole-seconds", 1}, {"hw-without-leader", 0}, {"offset-less-one", 1}, {"min-isr-is-everyone", 0}},
		},
		{
			"neither rejoin mistake explains another line on its own",
			[]variantOf{{"late-by-half-more", 0}, {"rejoin-only-if-recent", 0}, {"rejoin-resets-clock", 0}, {"append-sets-leo", 0}, {"sent-is-received", 0}},
		},
		{
			"neither the check on every command nor the frozen HW explains another line on its own",
			[]variantOf{{"no-second-branch", 0}, {"check-on-every-command", 0}, {"hw-over-all-replicas", 0}, {"hw-not-on-append", 0}, {"hw-frozen-below-min-isr", 0}},
		},
		{
			"the search stops three mistakes short, two of which show only together",
			[]variantOf{{"equality-to-stay", 0}, {"check-on-every-command", 0}, {"check-at-fetch-only", 1}, {"hw-is-leader-leo", 0}, {"sent-is-received", 0}},
		},
		{
			"the search stopped at the first two",
			[]variantOf{{"check-at-fetch-only", 0}, {"hw-of-majority", 0}, {"hw-skips-unseen", 0}, {"hw-only-at-fetch", 0}},
		},
		{
			"neither the rejoin in the check nor the clock reset explains another line on its own",
			[]variantOf{{"no-second-branch", 0}, {"rejoin-in-check", 2}, {"rejoin-only-if-recent", 0}, {"rejoin-resets-clock", 0}, {"hw-is-leader-leo", 0}},
		},
		{
			"one of two thousand traces shows that the HW waits for joiners",
			[]variantOf{{"hw-off-by-one", 0}, {"hw-waits-for-joiners", 0}, {"append-sets-leo", 0}},
		},
		{
			"the first shows in six commands, but in none of thousands of random traces",
			[]variantOf{{"previous-leo-only-when-caught-up", 0}, {"shrink-at-limit", 0}, {"rejoin-resets-clock", 0}, {"hw-waits-for-joiners", 0}, {"append-adds-one", 0}},
		},
		{
			"one decoy has the same output as the first two",
			[]variantOf{{"any-fetch-counts", 0}, {"late-by-half-more", 0}, {"rejoin-by-old-leo", 0}, {"offsets-in-32-bits", 0}},
		},
		{
			"never-shrinks resembles the three more than any one of them does",
			[]variantOf{{"caught-up-at-hw", 0}, {"equal-leo-exempt", 0}, {"late-by-half-more", 0}},
		},
		{
			"hill climbing ends at three other mistakes, from which a decoy explains everything",
			[]variantOf{{"caught-up-at-hw", 0}, {"offset-less-one", 1}},
		},
		{
			"the two rejoin mistakes make rejoining so rare that they resemble never-rejoins",
			[]variantOf{{"equality-to-stay", 1}, {"rejoin-above-hw", 0}, {"rejoin-by-old-leo", 0}},
		},
		{
			"hill climbing always returns to never-shrinks unless that is excluded",
			[]variantOf{{"expels-below-hw", 0}, {"never-caught-up-exempt", 1}, {"offset-less-one", 1}},
		},
	} {
		if !tier.Sample(t, row.why) {
			continue
		}
		hypothesis := hypothesisOfVariants(t, suite.engine(), row.mistakes)
		result := gradeHypothesis(t, suite, hypothesis)
		result.Mistakes = result.SimulatedMistakes()
		var named []variantOf
		for _, claim := range result.Mistakes {
			named = append(named, variantOf{claim.ID, claim.Variant})
		}
		if !exact(result) || !sameOutput(hypothesis, hypothesisOfVariants(t, suite.engine(), named)) {
			t.Errorf("%s: named %v, certain %v; planted %v", row.why, named, exact(result), row.mistakes)
		}
	}
}

// gradeFault grades a program of the track isr with the fault of this name and some mistakes.
func gradeFault(t *testing.T, name string, mistakes ...variantOf) result.Result {
	t.Helper()
	suite, all := builtInSuite(t), faults.Of(gradertest.Exercise())
	fault := all[slices.IndexFunc(all, func(f faults.Fault) bool { return f.Name == name })]
	simulator := fault.Simulator(hypothesisOfVariants(t, suite.engine(), mistakes)...)
	return gradeProgram(t, suite, faults.Runner{Exercise: suite.exercise, Simulator: simulator})
}

// For these faults the search finds a different HW rule, plus two mistakes that partly compensate
// for its errors.
func TestCompensatingMistakeIsNotNamed(t *testing.T) {
	for _, name := range []string{"the first follower decides", "min.insync.replicas have it"} {
		result := gradeFault(t, name)
		if claimed(result, "hw-decreases") || claimed(result, "follower-leo-never-back") {
			t.Errorf("%s: named %v", name, ids(result))
		}
	}
}

// The fault changes the order of steps. It differs from a mistake in the join rule on only one
// trace in a thousand.
func TestAnotherOrderOfStepsIsNotTakenForAMistakeOfJoining(t *testing.T) {
	if result := gradeFault(t, "an APPEND lets followers return", variantOf{"lag-in-time-and-records", 1}); !slices.Equal(ids(result), []string{"lag-in-time-and-records"}) {
		t.Errorf("named %v", ids(result))
	}
}
