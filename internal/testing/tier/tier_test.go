package tier

import (
	"slices"
	"strconv"
	"testing"

	"pgregory.net/rapid"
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

func TestSampledItemsRunInExactlyOneTierOfCI(t *testing.T) {
	for _, name := range numbered("item", 100) {
		t.Setenv(variable, "")
		isQuick := Sample(t, name)
		t.Setenv(variable, "integration")
		if Sample(t, name) == isQuick {
			t.Errorf("%s runs in both tiers or in neither", name)
		}
	}
}

func TestTheFewestCombinationsHaveEveryItem(t *testing.T) {
	t.Setenv(variable, "integration")
	t.Setenv("ISRGRADE_EXHAUSTIVE", "")
	rapid.Check(t, func(r *rapid.T) {
		t.Setenv("RAPID_SEED", strconv.Itoa(rapid.IntRange(1, 99).Draw(r, "seed")))
		m, n := rapid.IntRange(1, 20).Draw(r, "m"), rapid.IntRange(1, 20).Draw(r, "n")
		rows, columns, pairs := map[int]bool{}, map[int]bool{}, 0
		for cell := range m * n {
			if i, j := cell/n, cell%n; Combines(i, m, j, n) {
				rows[i], columns[j] = true, true
				pairs++
			}
		}
		if len(rows) != m || len(columns) != n || pairs != max(m, n) {
			r.Errorf("%d pairs have %d rows and %d columns", pairs, len(rows), len(columns))
		}
	})
}
