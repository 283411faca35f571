package isr

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"

	"isrgrade/cases/gen"
	"isrgrade/internal/testing/tier"
	"isrgrade/reference"
	"isrgrade/reference/isr/mistakes"
)

// byID returns the catalogue indices of the named mistakes, keeping duplicates.
func byID(t testing.TB, ids ...string) []int {
	t.Helper()
	model := mistakes.Model()
	var found []int
	for _, id := range ids {
		entry := model.Find(id)
		if entry < 0 {
			t.Fatalf("no mistake is called %s", id)
		}
		found = append(found, entry)
	}
	return found
}

func ids(found []reference.Metadata) []string {
	var names []string
	for _, mistake := range found {
		names = append(names, mistake.ID)
	}
	return names
}

func TestImpossibleOptionsAreRefusedByName(t *testing.T) {
	tests := []struct {
		reason  string
		options gen.Options
		option  string
	}{
		{"a negative count", gen.Options{Count: -1}, "the number of traces"},
		{"too many traces", gen.Options{Count: 10_001}, "the number of traces"},
		{"a replica list has at most 10", gen.Options{Followers: maxFollowers + 1}, "the number of followers"},
		{"a negative number of commands", gen.Options{Commands: -1}, "the number of commands"},
		{"an unknown stage", gen.Options{Stage: "shrink"}, "the stage"},
		{"a duplicate mistake", gen.Options{Mistakes: byID(t, "hw-decreases", "hw-decreases")}, "the list of mistakes"},
		{"a mistake of a later stage", gen.Options{Stage: "3-shrink", Mistakes: byID(t, "hw-decreases")}, "the mistake"},
	}
	for _, test := range tests {
		exercise := Exercise()
		_, err := gen.Suite(t.Context(), &exercise, test.options)
		if optionErr := (*gen.OptionError)(nil); !errors.As(err, &optionErr) || optionErr.Option != test.option {
			t.Errorf("%s: the error is %v; want a gen.OptionError about %s", test.reason, err, test.option)
		}
	}
}

func TestSampledOptionsBoundEveryTrace(t *testing.T) {
	for _, followers := range []int{1, 3, maxFollowers} {
		if !tier.Sample(t, fmt.Sprint(followers, " followers")) {
			continue
		}
		for _, tc := range suite(t, gen.Options{Seed: 3, Followers: followers, Commands: 20, Count: 10}).Cases {
			if got := len(tc.Trace.Config.Brokers) - 1; got != followers {
				t.Errorf("%s has %d followers, want %d", tc.Name, got, followers)
			}
			if got := len(tc.Trace.Steps); got == 0 || got > 20 {
				t.Errorf("%s has %d commands, want 1 to 20", tc.Name, got)
			}
		}
	}
}

func TestSampledCountIsHonouredAndNamesAreUnique(t *testing.T) {
	for _, count := range []int{2, gen.MaxTraces, 300} {
		if !tier.Sample(t, fmt.Sprint("count ", count)) {
			continue
		}
		result := suite(t, gen.Options{Seed: 9, Count: count})
		names := map[string]bool{}
		inputs := map[string]bool{}
		for _, tc := range result.Cases {
			names[tc.Name] = true
			inputs[string(tc.Trace.Input())] = true
		}
		if len(result.Cases) != count || len(names) != count || len(inputs) != count {
			t.Errorf("count %d gives %d traces, %d names, %d different inputs", count, len(result.Cases), len(names), len(inputs))
		}
	}
}

func TestSuiteExposesAndSeparatesTheChosenMistakes(t *testing.T) {
	targetIDs := []string{"rejoin-only-if-recent", "hw-waits-for-joiners", "no-second-branch"}
	targets := byID(t, targetIDs...)
	result := suite(t, gen.Options{Seed: 4, Mistakes: targets})
	if !result.Complete() || !slices.Equal(ids(result.Aim), targetIDs) {
		t.Errorf("aimed at %v: survivors %v, unseparated %v", ids(result.Aim), ids(result.Survivors), result.Unseparated)
	}
	if whole := suite(t, gen.Options{Seed: 4}); len(result.Cases) > len(whole.Cases) {
		t.Errorf("three mistakes take %d traces, the whole catalogue %d", len(result.Cases), len(whole.Cases))
	}
}

// These mistakes cannot show with one follower. It has no other follower to share state with or to
// be readmitted by, and it can rejoin only at the leader's LEO, because the HW of a lone leader
// equals its LEO.
func TestIntegrationSuiteReportsTheMistakesThatItMisses(t *testing.T) {
	tier.IntegrationAndEval(t)
	result := suite(t, gen.Options{Seed: 1, Followers: 1})
	for _, id := range []string{"shared-fetch-state", "rejoin-readmits-all", "rejoin-at-leader-leo", "rejoin-only-if-recent"} {
		if !slices.Contains(ids(result.Survivors), id) {
			t.Errorf("with one follower %s survives, but the result does not say so: %v", id, ids(result.Survivors))
		}
	}
	if result.Complete() {
		t.Error("the suite claims to be complete")
	}
}

func TestACancelledContextEndsEverySearch(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	exercise := Exercise()
	_, suiteErr := gen.Suite(ctx, &exercise, gen.Options{Seed: 1})
	_, shortestErr := gen.Shortest(ctx, &exercise, reference.Mutation{})
	_, examErr := gen.NewExam(ctx, &exercise)
	for _, err := range []error{suiteErr, shortestErr, examErr} {
		if !errors.Is(err, context.Canceled) {
			t.Errorf("the error is %v, want the context's", err)
		}
	}
}
