package isr_test

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/lists"
	"isrgrade/reference"
	"isrgrade/reference/isr"
)

// These tests check that a stage of the newest edition tests its own rule, so that its points work as a rubric.

// A loss compares the share of a mistake's own stage that a program fails with the largest share of another stage.
type loss struct{ own, other float64 }

func lossOf(suite []cases.Case, stage string, program reference.Simulator) (l loss) {
	failed, all := map[string]float64{}, map[string]float64{}
	for _, tc := range suite {
		all[tc.Stage]++
		if tracktest.Exposes(program, tc.Trace) {
			failed[tc.Stage]++
		}
	}
	for id := range all {
		if id != stage {
			l.other = max(l.other, failed[id]/all[id])
		}
	}
	l.own = failed[stage] / all[stage]
	return l
}

func inDialect(t *testing.T, track cases.Track, name string) *cases.Track {
	t.Helper()
	track, err := dialect.Open(track, name)
	if err != nil {
		t.Fatal(err)
	}
	return &track
}

func TestAMistakeOfTheLessonCostsHalfOfItsOwnStageAndLessOfEveryOther(t *testing.T) {
	for _, name := range []string{reference.Handout, dialect.Course} {
		track := inDialect(t, track, name)
		suite := tracktest.BuiltIn(t, track)
		lenient := track.NewSimulator(reference.Mutation{Entry: track.EntryOf("lenient-shrink")})
		losses := map[string]loss{"lenient-shrink": lossOf(suite, "3-shrink", lenient)}
		for entry, mistake := range track.Catalogue {
			if mistake.Lesson && mistake.ID != "equality-to-stay" { // that one spoils nearly every reply
				losses[mistake.ID] = lossOf(suite, mistake.Stage, track.NewSimulator(reference.Mutation{Entry: entry}))
			}
		}
		if len(losses) != 6 {
			t.Errorf("%s: measured %d mistakes, want 6", name, len(losses))
		}
		for id, l := range losses {
			if l.own < 0.5 || l.other >= l.own {
				t.Errorf("%s: %s fails %.2f of its own stage, and %.2f of another", name, id, l.own, l.other)
			}
		}
	}
}

// The generated cases are left out, because they are meant to expose the mistakes of every stage.
func TestMostMistakesOfTheCatalogueCostMostInTheirOwnStage(t *testing.T) {
	suite := slices.DeleteFunc(tracktest.BuiltIn(t, &track), tracktest.HasAllRules)
	var cheap, misplaced []string
	for entry, mistake := range track.Catalogue {
		l := lossOf(suite, mistake.Stage, track.NewSimulator(reference.Mutation{Entry: entry}))
		if l.own < 0.25 {
			cheap = append(cheap, mistake.ID)
		}
		if l.other > l.own {
			misplaced = append(misplaced, mistake.ID)
		}
	}
	if len(cheap) > 8 || len(misplaced) > 12 {
		t.Errorf("under a quarter of their own stage (at most 8): %v\nmore in another stage (at most 12): %v",
			cheap, misplaced)
	}
}

// pointsOf returns the score of a program with the given mistakes.
func pointsOf(t *testing.T, ids ...string) (points float64) {
	suite, rules := tracktest.BuiltIn(t, &track), gapFromMistakes(t, ids...).rules()
	for _, stage := range track.Stages {
		own := lists.Filter(suite, func(tc cases.Case) bool { return tc.Stage == stage.ID })
		passed := lists.Filter(own, func(tc cases.Case) bool { return !exposes(tc, rules) })
		points += float64(stage.Weight*len(passed)) / float64(len(own))
	}
	return points
}

// A student who tries a rule, and slips by one character, must not get less than one who leaves it out.
func TestASlipAtABoundaryCostsLessThanTheMissingRule(t *testing.T) {
	const minPoints = 87.5
	for slip, worse := range map[string]string{
		"min-isr-strict":       "min-isr-ignored",
		"second-branch-strict": "no-second-branch",
		"rejoin-above-hw":      "early-rejoin",
		"shrink-at-limit":      "hw-decreases",
	} {
		if got := pointsOf(t, slip); got < minPoints || got < pointsOf(t, worse) {
			t.Errorf("%s gets %.2f points, and %s %.2f", slip, got, worse, pointsOf(t, worse))
		}
	}
}

// The situations that belong to one stage.
const (
	onTheLimit   = "a member on the limit, or one millisecond beyond it"
	secondBranch = "a reply that depends on the second branch"
	lostTail     = "a lost tail"
	tooFew       = "too few replicas"
)

func situationsIn(t *testing.T, tc cases.Case) (found []string) {
	if exposes(tc, gapFromMistakes(t, "no-second-branch").rules()) {
		found = append(found, secondBranch)
	}
	rules, config := isr.CorrectRules(), isr.ReadConfig(&tc.Trace.Config)
	state := rules.Begin(&config)
	for _, command := range isr.AllFromGeneric(tc.Trace.Commands()) {
		isOnLimit := func(follower isr.Replica) bool {
			beyond := command.Time - follower.LastCaughtUpTime - config.LagMax
			return follower.InISR && (beyond == 0 || beyond == 1)
		}
		if command.Kind == isr.Status && slices.ContainsFunc(state.Replicas[1:], isOnLimit) {
			found = append(found, onTheLimit)
		}
		if command.Kind == isr.Fetch && command.Offset < state.Replicas[command.Follower].LEO {
			found = append(found, lostTail)
		}
		rules.Step(&config, &state, command, new(isr.Reply))
		if state.ISRSize() < config.MinISR {
			found = append(found, tooFew)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

func TestACaseHasTheSituationOfAnotherStageOnlyIfItNeedsIt(t *testing.T) {
	stageOf := map[string]string{
		onTheLimit: "3-shrink", secondBranch: "4-caught-up", lostTail: "6-high-watermark", tooFew: "7-min-isr",
	}
	needs := map[string]string{
		// Only a lost tail or the second branch can show that a follower was removed between two checks.
		"3-shrink/the-check-runs-at-status-only": lostTail,
		// A follower that rejoins below the leader's LEO survives the next check only by the second branch.
		"5-rejoin/back-with-little-of-the-log": secondBranch,
		"5-rejoin/caught-up-while-outside":     secondBranch,
		"5-rejoin/late-and-back-all-the-same":  secondBranch,
		"5-rejoin/remembered-while-outside":    secondBranch,
		"5-rejoin/the-hw-is-enough":            secondBranch,
	}
	for _, tc := range tracktest.BuiltIn(t, &track) {
		if tracktest.HasAllRules(tc) {
			continue
		}
		for _, situation := range situationsIn(t, tc) {
			if tc.Stage != stageOf[situation] && needs[tc.Name] != situation {
				t.Errorf("%s has %s, which belongs to %s", tc.Name, situation, stageOf[situation])
			}
		}
	}
}
