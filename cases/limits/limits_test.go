package limits

import (
	"fmt"
	"math"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/tracks"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
)

func forEachTrack(t *testing.T, check func(t *testing.T, exercise *gen.Exercise)) {
	t.Parallel()
	for _, exercise := range tracks.Exercises() {
		t.Run(exercise.ID, func(t *testing.T) {
			t.Parallel()
			check(t, &exercise)
		})
	}
}

func checkWithinLimits(t *testing.T, track, what string, traces ...*cases.Trace) fieldMaxima {
	t.Helper()
	maxima := fieldMaxima{}
	for _, trace := range traces {
		maxima.add(track, trace)
	}
	if exceeded := maxima.exceeded(Of(track)); exceeded != nil {
		t.Errorf("%s: %v", what, exceeded)
	}
	return maxima
}

// written returns a limit as a handout writes it.
func written(limit int64) string {
	powers := map[int64]string{math.MaxInt32: "2^31-1", math.MaxInt64: "2^63-1", 1e9: "10^9", 1e15: "10^15", 1e18: "10^18"}
	if text, ok := powers[limit]; ok {
		return text
	}
	return fmt.Sprint(limit)
}

func TestTheHandoutStatesEveryLimit(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		page, err := os.ReadFile("../../docs/exercises/" + exercise.ID + ".md")
		if err != nil {
			t.Fatal(err)
		}
		_, section, _ := strings.Cut(string(page), "\n## Limits\n")
		section, _, _ = strings.Cut(section, "\n## ")
		limits := Of(exercise.ID)
		for quantity, limit := range limits {
			text := written(limit)
			if quantity == MinISR && limit == limits[Brokers] {
				text = "the number of brokers"
			}
			row := regexp.MustCompile(`(?m)^\| ` + string(quantity) + `[^|]*\| [01] to ` + regexp.QuoteMeta(text) + ` \|`)
			if !row.MatchString(section) {
				t.Errorf("the section Limits has no row that matches %s", row)
			}
		}
	})
}

func TestTheCasesComeNearEveryLimitInEveryField(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		traces := slices.Collect(tracktest.TracesOf(tracktest.BuiltIn(t, &exercise.Track)))
		limits := Of(exercise.ID)
		for field, value := range checkWithinLimits(t, exercise.ID, "the built-in cases", traces...) {
			limit, limited := limits[field.Quantity]
			if limited && value < limit-limit/10 {
				t.Errorf("%v reaches only %d, and the limit is %d", field, value, limit)
			}
			if field.Quantity == Offset && value <= math.MaxInt8 {
				t.Errorf("%v reaches only %d", field, value)
			}
		}
	})
}

// A trace of more than 100 commands may leave more requests waiting. Its bytes must not change, so gen warns of it.
func TestSampledSeedsKeepTheLimits(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		for round := range tier.Rounds(t, 40, 400) {
			seed := tier.SeedFrom(round)
			random := gen.NewRand(seed, 0)
			options := gen.Options{
				Seed:      seed,
				Stage:     random.Pick(exercise.Stages).ID,
				Followers: random.Between(0, exercise.MaxFollowers),
				Commands:  random.Pick([]int{0, 0, 0, 100}),
			}
			trace, err := gen.Candidate(exercise, options, round)
			if err != nil {
				t.Fatal(err)
			}
			checkWithinLimits(t, exercise.ID, fmt.Sprintf("%+v", options), trace)
		}
	})
}

func TestGenOffersAsManyFollowersAsTheHandoutAllows(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		limit := int(Of(exercise.ID)[Brokers])
		if exercise.MaxFollowers != limit-1 {
			t.Errorf("gen allows %d followers, and the handout %d brokers", exercise.MaxFollowers, limit)
		}
		for followers := 1; followers < limit; followers++ {
			trace, err := gen.Candidate(exercise, gen.Options{Followers: followers}, followers)
			if err != nil || len(trace.Config.Brokers) != followers+1 {
				t.Errorf("for %d followers, got the error %v and the trace\n%s", followers, err, trace)
			}
		}
	})
}

// The integration tier takes only kafka, whose whole exam no other test builds.
func TestIntegrationTheExamKeepsTheLimits(t *testing.T) {
	tier.IntegrationAndEval(t)
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		if exercise.ID != "kafka" && !tier.Large() {
			return
		}
		exam, err := gen.NewExam(t.Context(), exercise)
		if err != nil {
			t.Fatal(err)
		}
		checkWithinLimits(t, exercise.ID, "the exam", slices.Collect(tracktest.TracesOf(exam.Cases))...)
	})
}
