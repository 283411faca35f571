package tracks

import (
	"testing"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/tier"
)

// What holds for the suites that are generated for every track stands here, once.

// promise is what the page of a track says of its suites.
type promise struct {
	seeds    uint64 // from 1 on, each gives a complete suite
	commands int    // the most of a trace
}

// promised has the tracks whose pages promise more than usual, and the one whose suites
// take longest.
var promised = map[string]promise{
	"produce":  {seeds: 50, commands: 60},
	"kafka":    {seeds: 50, commands: gen.MaxCommands},
	"failover": {seeds: 50, commands: gen.MaxCommands},
}

func promiseOf(track string) promise {
	p, special := promised[track]
	if !special {
		p = promise{seeds: 50, commands: gen.MaxCommands}
	}
	if !tier.Large() {
		p.seeds = 1
	}
	return p
}

func ofEachExercise(t *testing.T, check func(t *testing.T, exercise *gen.Exercise)) {
	for _, exercise := range Exercises() {
		t.Run(exercise.ID, func(t *testing.T) { check(t, &exercise) })
	}
}

func TestEverySeedExposesEveryMistakeAndSeparatesEveryPair(t *testing.T) {
	ofEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		for seed := uint64(1); seed <= promiseOf(exercise.ID).seeds; seed++ {
			result := suiteOf(t, exercise, gen.Options{Seed: seed})
			if len(result.Aim) != len(exercise.Catalogue) {
				t.Errorf("seed %d aims at %d mistakes of %d", seed, len(result.Aim), len(exercise.Catalogue))
			}
			checkSeparatesAllMistakes(t, &exercise.Track, result.Cases)
		}
	})
}

func TestASuiteOfAStageIsCompleteAndNeedsNothingOfALaterOne(t *testing.T) {
	ofEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		stages := exercise.Stages
		if !tier.Large() {
			stages = stages[1:2] // the first stage has next to nothing
		}
		for _, stage := range stages {
			for _, one := range suiteOf(t, exercise, gen.Options{Seed: 1, Stage: stage.ID}).Cases {
				if one.Stage != stage.ID {
					t.Errorf("%s is of stage %s, want %s", one.Name, one.Stage, stage.ID)
				}
				usesNoLaterCommand(t, &exercise.Track, one)
				needsNoLaterRule(t, &exercise.Track, one)
			}
		}
	})
}

// suiteOf makes a suite, which must be complete and small, its traces valid and their
// replies right.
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
		if !alikeAt(options.Stage, pair) {
			t.Errorf("seed %d %s: no trace separates %s and %s", options.Seed, options.Stage, pair[0].ID, pair[1].ID)
		}
	}
	if n := len(result.Cases); n > gen.MaxTraces {
		t.Errorf("seed %d %s: %d traces, want at most %d", options.Seed, options.Stage, n, gen.MaxTraces)
	}
	for _, one := range result.Cases {
		if n, limit := len(one.Trace.Steps), promiseOf(exercise.ID).commands; n > limit {
			t.Errorf("%s has %d commands, want at most %d", one.Name, n, limit)
		}
		isValidAndRight(t, &exercise.Track, one)
	}
	return result
}

// alikeAt says whether two mistakes print the same in all traces of a stage: before the
// first fetch nobody can see when a follower came into the ISR.
func alikeAt(stage string, pair gen.Pair) bool {
	return stage == "1-log" && pair[0].ID == "isr-starts-with-leader" && pair[1].ID == "member-at-first-fetch"
}

func isValidAndRight(t *testing.T, track *cases.Track, one cases.Case) {
	t.Helper()
	text := one.Trace.String()
	parsed, err := track.Parse(one.Name, []byte(text))
	if err != nil {
		t.Error(err)
	} else if parsed.WithReplies().String() != text {
		t.Errorf("%s: the replies are not the reference's, or some are missing:\n%s", one.Name, text)
	}
}

func TestEveryCandidateIsAValidTrace(t *testing.T) {
	ofEachExercise(t, func(t *testing.T, exercise *gen.Exercise) {
		stages := []string{""}
		for _, stage := range exercise.Stages {
			stages = append(stages, stage.ID)
		}
		rapid.Check(t, func(t *rapid.T) {
			options := gen.Options{
				Seed:      rapid.Uint64().Draw(t, "seed"),
				Followers: rapid.IntRange(0, exercise.MostFollowers).Draw(t, "followers"),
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
