package grader

import (
	"slices"
	"testing"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/measure/faults"
)

// variantOf is a mistake by its id, with the index of its variant.
type variantOf struct {
	id      string
	variant int
}

// hypothesisOfVariants returns the hypothesis with the given members.
func hypothesisOfVariants(t *testing.T, track *diagnosis.Engine, members []variantOf) diagnosis.Hypothesis {
	t.Helper()
	var set diagnosis.Hypothesis
	for _, member := range members {
		entry := slices.IndexFunc(track.Entries, func(e diagnosis.Entry) bool { return e.ID == member.id })
		if entry < 0 {
			t.Fatalf("no mistake %s", member.id)
		}
		set = set.With(diagnosis.Mutation{Entry: entry, Way: member.variant})
	}
	return set
}

// Programs of one to five mistakes that once were not explained, or of which a certain set
// was told that prints something else. Each row says why.
func TestPreviouslyMissedCombinationsAreDiagnosed(t *testing.T) {
	suite := builtInSuite(t)
	for _, row := range []struct {
		why      string
		mistakes []variantOf
	}{
		{
			"two others look like the first, so that the search must drop two to go on",
			[]variantOf{{"second-branch-now", 0}, {"lag-in-whole-seconds", 1}, {"hw-without-leader", 0}, {"offset-less-one", 1}, {"min-isr-is-everyone", 0}},
		},
		{
			"of the two about rejoining neither brings a line further alone",
			[]variantOf{{"late-by-half-more", 0}, {"rejoin-only-if-recent", 0}, {"rejoin-resets-clock", 0}, {"append-sets-leo", 0}, {"sent-is-received", 0}},
		},
		{
			"of the check on every command and the frozen HW neither brings a line further alone",
			[]variantOf{{"no-second-branch", 0}, {"check-on-every-command", 0}, {"hw-over-all-replicas", 0}, {"hw-not-on-append", 0}, {"hw-frozen-below-min-isr", 0}},
		},
		{
			"three are missing where the search stops, of which two show together only",
			[]variantOf{{"equality-to-stay", 0}, {"check-on-every-command", 0}, {"check-at-fetch-only", 1}, {"hw-is-leader-leo", 0}, {"sent-is-received", 0}},
		},
		{
			"the search stopped at the first two",
			[]variantOf{{"check-at-fetch-only", 0}, {"hw-of-majority", 0}, {"hw-skips-unseen", 0}, {"hw-only-at-fetch", 0}},
		},
		{
			"of the rejoin in the check and the clock that it resets neither brings a line further alone",
			[]variantOf{{"no-second-branch", 0}, {"rejoin-in-check", 2}, {"rejoin-only-if-recent", 0}, {"rejoin-resets-clock", 0}, {"hw-is-leader-leo", 0}},
		},
		{
			"one of two thousand traces shows that the HW waits for joiners",
			[]variantOf{{"hw-off-by-one", 0}, {"hw-waits-for-joiners", 0}, {"append-sets-leo", 0}},
		},
		{
			"the first shows in six commands, but in none of the thousands of traces of chance",
			[]variantOf{{"previous-leo-only-when-caught-up", 0}, {"shrink-at-limit", 0}, {"rejoin-resets-clock", 0}, {"hw-waits-for-joiners", 0}, {"append-adds-one", 0}},
		},
		{
			"one unlisted rule prints what the first two print",
			[]variantOf{{"any-fetch-counts", 0}, {"late-by-half-more", 0}, {"rejoin-by-old-leo", 0}, {"offsets-in-32-bits", 0}},
		},
		{
			"never-shrinks resembles the three more than any one of them does",
			[]variantOf{{"caught-up-at-hw", 0}, {"equal-leo-exempt", 0}, {"late-by-half-more", 0}},
		},
		{
			"a climb ends at three others, from where an unlisted rule explains everything",
			[]variantOf{{"caught-up-at-hw", 0}, {"offset-less-one", 1}},
		},
		{
			"the two about rejoining let a follower return so seldom that it looks like never",
			[]variantOf{{"equality-to-stay", 1}, {"rejoin-above-hw", 0}, {"rejoin-by-old-leo", 0}},
		},
		{
			"every climb comes back to never-shrinks unless it must do without",
			[]variantOf{{"expels-below-hw", 0}, {"never-caught-up-exempt", 1}, {"offset-less-one", 1}},
		},
	} {
		set := hypothesisOfVariants(t, suite.engine(), row.mistakes)
		result := gradeHypothesis(t, suite, set)
		var named []variantOf
		for _, claim := range result.Mistakes {
			named = append(named, variantOf{claim.ID, claim.Way})
		}
		if !exact(result) || !printAlike(set, hypothesisOfVariants(t, suite.engine(), named)) {
			t.Errorf("%s: named %v, certain %v; made %v", row.why, named, exact(result), row.mistakes)
		}
	}
}

// gradeFault grades a program of the track isr with the fault of this name and some mistakes.
func gradeFault(t *testing.T, name string, mistakes ...variantOf) Result {
	t.Helper()
	suite, all := builtInSuite(t), faults.Of(theExercise())
	fault := all[slices.IndexFunc(all, func(f faults.Fault) bool { return f.Name == name })]
	simulator := fault.Simulator(hypothesisOfVariants(t, suite.engine(), mistakes).Mutations()...)
	return gradeProgram(t, suite, faults.Runner{Exercise: suite.exercise, Simulator: simulator})
}

// For these faults the search takes another rule for the HW, and two mistakes that make up for
// some of what that rule gets wrong.
func TestCompensatingMistakeIsNotNamed(t *testing.T) {
	for _, name := range []string{"the first follower decides", "min.insync.replicas have it"} {
		result := gradeFault(t, name)
		if claimed(result, "hw-decreases") || claimed(result, "follower-leo-never-back") {
			t.Errorf("%s: named %v", name, ids(result))
		}
	}
}

// The two differ in one trace of a thousand, and the fault is an order of steps, not a rule for joining.
func TestAnotherOrderOfStepsIsNotTakenForAMistakeOfJoining(t *testing.T) {
	if result := gradeFault(t, "an APPEND lets followers return", variantOf{"lag-in-time-and-records", 1}); !slices.Equal(ids(result), []string{"lag-in-time-and-records"}) {
		t.Errorf("named %v", ids(result))
	}
}
