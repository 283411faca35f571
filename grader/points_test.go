package grader

import (
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/result"

	"pgregory.net/rapid"
)

func TestSharesSumToTheTotalAndAreWithinAHundredthOfExact(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		total := result.Points(rapid.Int64Range(0, 10_000).Draw(t, "total"))
		weights := rapid.SliceOfN(rapid.Int64Range(1, 100), 1, 60).Draw(t, "weights")
		var sum int64
		for _, weight := range weights {
			sum += weight
		}
		var shared result.Points
		for i, part := range apportion(total, weights) {
			shared += part
			// |part - total*weight/sum| < 1, without fractions.
			if off := int64(part)*sum - int64(total)*weights[i]; off >= sum || off <= -sum {
				t.Fatalf("part %d is %d of %d by weight %d of %d", i, part, total, weights[i], sum)
			}
		}
		if shared != total {
			t.Fatalf("the parts sum to %d, want %d", shared, total)
		}
	})
}

func TestAVariationHasItsOriginalsShare(t *testing.T) {
	hidden := []cases.Case{{Name: "of a folder"}, {VariationOf: "a"}, {VariationOf: "b"}, {VariationOf: "free"}}
	got := apportion(4000, caseWeights(hidden, map[string]result.Points{"a": 100, "b": 500}))
	if want := []result.Points{1000, 500, 2500, 0}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	got = apportion(4000, caseWeights(hidden, nil))
	if want := []result.Points{1000, 1000, 1000, 1000}; !slices.Equal(got, want) {
		t.Errorf("if no original has points, got %v, want %v", got, want)
	}
}

func TestTiesGoToTheEarliestPart(t *testing.T) {
	if got, want := apportion(10_000, []int64{1, 1, 1}), []result.Points{3334, 3333, 3333}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestWhatCasesAreWorth(t *testing.T) {
	all := []cases.Case{{VariationOf: "a"}, {VariationOf: "b"}, {}}
	if got := caseWeights(all, map[string]result.Points{"a": 1, "b": 3}); !slices.Equal(got, []int64{2, 6, 4}) {
		t.Errorf("two variations and a random case weigh %v", got)
	}
	if got := caseWeights(all, nil); !slices.Equal(got, []int64{1, 1, 1}) {
		t.Errorf("if the originals have no points, they weigh %v", got)
	}
	ran := []result.CaseResult{{Verdict: result.Accepted, MaxScore: 1}, {PassesIfFixed: true, MaxScore: 2}, {MaxScore: 4}}
	if got := *scoreIfFixed(ran); got != 3 {
		t.Errorf("a right, a badly formatted and a wrong answer give %d if fixed", got)
	}
}
