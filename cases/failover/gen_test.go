package failover_test

import (
	"context"
	"fmt"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/failover"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

func TestSampledGeneratedTracesUseNoFeatureOfALaterStage(t *testing.T) {
	const candidates = 100
	exercise := failover.Exercise()
	for _, stage := range track.Stages {
		for i := range candidates {
			if !tier.Sample(t, fmt.Sprint(stage.ID, i)) {
				continue
			}
			trace, err := gen.Candidate(&exercise, gen.Options{Seed: 7, Stage: stage.ID}, i)
			if err != nil {
				t.Fatal(err)
			}
			checkNoLaterFeature(t, cases.Case{Name: fmt.Sprintf("%s, candidate %d", stage.ID, i), Stage: stage.ID, Trace: trace.WithReplies()})
		}
	}
}

// These mistakes have scenes of their own, because purely random commands expose each in only a few
// of 2,500 traces.
func TestTheRareMistakesShowInManyCandidates(t *testing.T) {
	exercise := failover.Exercise()
	const candidates, minExposed = 200, 3
	for _, id := range []string{
		"leader-end-only", "last-leader-though-dead", "divergence-by-offset-only",
		"lost-forgiven", "follower-hw-never-back",
	} {
		exposed := 0
		for i := range candidates {
			trace, err := gen.Candidate(&exercise, gen.Options{Seed: 11}, i)
			if err != nil {
				t.Fatal(err)
			}
			if tracktest.Exposes(track.NewSimulator(reference.Mutation{Entry: track.Find(id)}), trace) {
				exposed++
			}
		}
		if exposed < minExposed {
			t.Errorf("%s shows in %d of %d candidates", id, exposed, candidates)
		}
	}
}

func TestShortestTracesAreNoLongerThanTheHandouts(t *testing.T) {
	exercise := failover.Exercise()
	for id, commands := range map[string]int{ // the known shortest lengths
		"acks-on-append": 1, "hw-not-on-shrink": 2, "isr-reset-on-election": 5, "truncate-to-leader-leo": 5,
		"divergence-by-offset-only": 8, "leader-end-only": 8, "last-leader-though-dead": 6, "elr-not-cleared": 4,
	} {
		found, err := gen.Shortest(context.Background(), &exercise, reference.Mutation{Entry: track.Find(id)})
		if err != nil {
			t.Fatal(err)
		}
		if !found.Exists() || len(found.Trace.Steps) > commands {
			t.Errorf("%s: found %v, want at most %d commands", id, found.Trace, commands)
		}
	}
}
