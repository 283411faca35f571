package tracks

import (
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
)

// These tests check the generated suites of every track.

// suiteLimits holds what a track's handout guarantees about generated suites.
type suiteLimits struct {
	seeds    uint64 // seeds from 1 to this value must yield a complete suite
	commands int    // maximum number of commands per trace
}

// suiteLimitsByTrack overrides the defaults in suiteLimitsOf.
var suiteLimitsByTrack = map[string]suiteLimits{
	"produce":  {seeds: 50, commands: 60},
	"kafka":    {seeds: 50, commands: gen.MaxCommands},
	"failover": {seeds: 50, commands: gen.MaxCommands},
}

func suiteLimitsOf(track string) suiteLimits {
	p, ok := suiteLimitsByTrack[track]
	if !ok {
		p = suiteLimits{seeds: 50, commands: gen.MaxCommands}
	}
	p.seeds = min(p.seeds, uint64(5*tier.Scale()))
	if !tier.Large() {
		p.seeds = 1
	}
	return p
}

func forEachExercise(t *testing.T, check func(t *testing.T, exercise *gen.Exercise)) {
	for _, exercise := range Exercises() {
		t.Run(exercise.ID, func(t *testing.T) { check(t, &exercise) })
	}
}

func TestEverySeedExposesEveryMistakeAndSeparatesEveryPair(t *testing.T) {
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		for seed := uint64(1); seed <= suiteLimitsOf(exercise.ID).seeds; seed++ {
			result := suiteOf(t, exercise, gen.Options{Seed: seed})
			if len(result.Aim) != len(exercise.Catalogue) {
				t.Errorf("seed %d aims at %d mistakes of %d", seed, len(result.Aim), len(exercise.Catalogue))
			}
			checkSeparatesAllMistakes(t, &exercise.Track, result.Cases)
		}
	})
}

func TestIntegrationASuiteOfAStageIsCompleteAndNeedsNothingOfALaterOne(t *testing.T) {
	tier.IntegrationAndEval(t)
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		stages, seeds := exercise.Stages[1:2], uint64(1) // the first stage has next to nothing
		if tier.Large() {
			stages, seeds = exercise.Stages, uint64(tier.Scale())
		}
		for _, stage := range stages {
			for seed := range seeds {
				checkSuiteOfStage(t, exercise, gen.Options{Seed: 7 + seed, Stage: stage.ID})
			}
		}
	})
}

func TestIntegrationEveryStageHasCompleteSuitesForSeveralSeeds(t *testing.T) {
	tier.IntegrationAndEval(t)
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		for _, stage := range exercise.Stages {
			for seed := uint64(1); seed <= tier.Size[uint64](1, 3); seed++ {
				checkSuiteOfStage(t, exercise, gen.Options{Seed: seed, Stage: stage.ID})
			}
		}
	})
}

func checkSuiteOfStage(t *testing.T, exercise *gen.Exercise, options gen.Options) {
	t.Helper()
	for _, tc := range suiteOf(t, exercise, options).Cases {
		if tc.Stage != options.Stage {
			t.Errorf("%s is of stage %s, want %s", tc.Name, tc.Stage, options.Stage)
		}
		checkNoLaterCommand(t, &exercise.Track, tc)
		checkNoLaterRule(t, &exercise.Track, tc)
	}
}

func TestIntegrationTheSearchAddsTracesThatVaryBySeedAndChangesNoRandomTrace(t *testing.T) {
	tier.Integration(t)
	exercise, _ := Find("isr")
	mutant := exercise.NewSimulator(reference.Mutation{Entry: exercise.Find("early-rejoin")})
	inputs := map[string]bool{}
	for seed := uint64(6); seed <= 8; seed++ {
		options := gen.Options{Seed: seed, Stage: "5-rejoin"}
		whole := suiteOf(t, &exercise, options)
		options.RandomOnly = true
		random, err := gen.Suite(t.Context(), &exercise, options)
		if err != nil {
			t.Fatal(err)
		}
		for i, tc := range whole.Cases {
			if i < len(random.Cases) && tc.Trace.String() != random.Cases[i].Trace.String() {
				t.Errorf("%s changed", tc.Name)
			}
			if i >= len(random.Cases) && !reflect.DeepEqual(tc.Trace.Expected(), tc.Trace.RepliesOf(mutant)) {
				inputs[string(tc.Trace.Input())] = true
			}
		}
	}
	if len(inputs) < 2 {
		t.Errorf("%d different additional traces expose early-rejoin, want several", len(inputs))
	}
}

// suiteOf generates a suite and checks that it is complete and small, with valid traces and correct
// replies.
func suiteOf(t *testing.T, exercise *gen.Exercise, options gen.Options) gen.Result {
	t.Helper()
	result, err := gen.Suite(t.Context(), exercise, options)
	if err != nil {
		t.Fatal(err)
	}
	for _, mistake := range result.Survivors {
		t.Errorf("seed %d %s: no trace exposes %s", options.Seed, options.Stage, mistake.ID)
	}
	for _, pair := range result.Unseparated {
		if !indistinguishableAt(options.Stage, pair) || !result.Complete() {
			t.Errorf("seed %d %s: no trace separates %s and %s", options.Seed, options.Stage, pair[0].ID, pair[1].ID)
		}
	}
	if n := len(result.Cases); n > gen.MaxTraces {
		t.Errorf("seed %d %s: %d traces, want at most %d", options.Seed, options.Stage, n, gen.MaxTraces)
	}
	for _, tc := range result.Cases {
		if n, limit := len(tc.Trace.Steps), suiteLimitsOf(exercise.ID).commands; n > limit {
			t.Errorf("%s has %d commands, want at most %d", tc.Name, n, limit)
		}
		checkTraceAndReplies(t, &exercise.Track, tc)
	}
	return result
}

// indistinguishableAt reports whether two mistakes print the same in all traces of a stage. Before
// the first fetch, the output does not show when a follower joined the ISR.
func indistinguishableAt(stage string, pair gen.Pair) bool {
	return stage == "1-log" && pair[0].ID == "isr-starts-with-leader" && pair[1].ID == "member-at-first-fetch"
}

func checkTraceAndReplies(t *testing.T, track *cases.Track, tc cases.Case) {
	t.Helper()
	text := tc.Trace.String()
	parsed, err := track.Parse(tc.Name, []byte(text))
	if err != nil {
		t.Error(err)
	} else if parsed.WithReplies().String() != text {
		t.Errorf("%s: the replies are not the reference's, or some are missing:\n%s", tc.Name, text)
	}
}

func TestEveryCandidateIsAValidTrace(t *testing.T) {
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		stages := []string{""}
		for _, stage := range exercise.Stages {
			stages = append(stages, stage.ID)
		}
		rapid.Check(t, func(t *rapid.T) {
			options := gen.Options{
				Seed:      rapid.Uint64().Draw(t, "seed"),
				Followers: rapid.IntRange(0, exercise.MaxFollowers).Draw(t, "followers"),
				Commands:  rapid.IntRange(1, 120).Draw(t, "commands"),
				Stage:     rapid.SampledFrom(stages).Draw(t, "stage"),
			}
			trace, err := gen.Candidate(exercise, options, rapid.IntRange(0, 1000).Draw(t, "index"))
			if err != nil {
				t.Fatal(err)
			}
			if len(trace.Steps) > options.Commands {
				t.Fatalf("%d commands, at most %d are allowed", len(trace.Steps), options.Commands)
			}
			if _, err := exercise.Parse("candidate", trace.Input()); err != nil {
				t.Fatalf("%v\n%s", err, trace)
			}
		})
	})
}

// A trace without a reply would give points to a program that prints nothing. Short traces have the least room for one.
func TestEvenTheShortestCandidateEndsWithAReply(t *testing.T) {
	forEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		rapid.Check(t, func(t *rapid.T) {
			options := gen.Options{
				Seed:     rapid.Uint64().Draw(t, "seed"),
				Commands: rapid.IntRange(1, 5).Draw(t, "commands"),
			}
			trace, err := gen.Candidate(exercise, options, rapid.IntRange(0, 1000).Draw(t, "index"))
			if err != nil {
				t.Fatal(err)
			}
			steps := trace.WithReplies().Steps
			if len(steps) == 0 && exercise.ID == "kafka" {
				return // Its first LEADER may not fit.
			}
			if len(steps) == 0 || len(steps) > options.Commands || len(steps[len(steps)-1].Replies) == 0 {
				t.Fatalf("want 1 to %d commands, and a reply to the last:\n%s", options.Commands, trace.WithReplies())
			}
		})
	})
}
