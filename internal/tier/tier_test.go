package tier

import (
	"slices"
	"strconv"
	"testing"
)

func numbered(prefix string, count int) (names []string) {
	for i := range count {
		names = append(names, prefix+strconv.Itoa(100+i))
	}
	return names
}

func TestNestedSamplesReachEveryItem(t *testing.T) {
	t.Setenv(variable, "eval")
	t.Setenv("ISRGRADE_SCALE", "1")
	reached := map[string]bool{}
	for seed := range 1500 { // a run takes each item with a probability of 1 in 80
		t.Setenv("RAPID_SEED", strconv.Itoa(1+seed))
		for _, track := range EveryNth(4, numbered("track", 4)) {
			for _, file := range EveryNth(20, numbered(track+"/", 20)) {
				reached[file] = true
			}
		}
	}
	if len(reached) != 4*20 {
		t.Errorf("the samples reach %d of 80 files", len(reached))
	}
}

func TestASampleHasItsShareOfTheItemsInTheirOrder(t *testing.T) {
	t.Setenv(variable, "eval")
	for _, test := range []struct{ items, n, scale, want int }{{7, 3, 1, 3}, {7, 6, 2, 3}, {7, 3, 20, 7}, {7, 50, 1, 1}, {0, 3, 1, 0}} {
		t.Setenv("ISRGRADE_SCALE", strconv.Itoa(test.scale))
		if got := EveryNth(test.n, numbered("item", test.items)); len(got) != test.want || !slices.IsSorted(got) {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestSeedFromKeepsItsBaseOnlyForTheDefaultSeed(t *testing.T) {
	for seed, want := range map[string]uint64{"": 4, "1": 4, "3": 2_000_004} {
		t.Setenv("RAPID_SEED", seed)
		if got := SeedFrom(4); got != want {
			t.Errorf("with the seed %q, got %d, want %d", seed, got, want)
		}
	}
}
