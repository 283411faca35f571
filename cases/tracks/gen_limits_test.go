package tracks

import (
	"context"
	"testing"
	"time"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/internal/testing/tier"
)

// A model with its own tour has no state graph in which to look for a shorter path.
func TestIntegrationShortenPrefixLeavesModelsWithTheirOwnTourAlone(t *testing.T) {
	tier.Integration(t)
	tried := 0
	for _, exercise := range Exercises() {
		for _, model := range exercise.Exam {
			if model.Tour == nil || len(model.Config.Brokers) != 2 {
				continue
			}
			_, traces, err := model.Tour(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			trace := cases.NewTrace(exercise.Model, model.Config, traces[0])
			if short := gen.ShortenPrefix(&exercise, trace, len(trace.Steps)-1); short != nil {
				t.Errorf("%s, model %s: got the trace\n%s", exercise.ID, model.Name, short)
			}
			tried++
			break
		}
	}
	if tried == 0 {
		t.Error("no track has such a model")
	}
}

// Rejoining takes at least three commands, so no trace of one command exposes never-rejoins.
func TestSuiteEndsIfNoTraceCanExposeItsMistakes(t *testing.T) {
	exercise, _ := Find("isr")
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute) // a busy machine needs more than one
	defer cancel()
	result, err := gen.Suite(ctx, &exercise, gen.Options{Count: 3, Commands: 1, Mistakes: []int{exercise.Find("never-rejoins")}})
	if err != nil || len(result.Survivors) != 1 {
		t.Errorf("got %d survivors and the error %v; want never-rejoins as a survivor", len(result.Survivors), err)
	}
}
