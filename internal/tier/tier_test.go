package tier

import (
	"slices"
	"strconv"
	"testing"
)

func TestSuccessiveSeedsCoverAList(t *testing.T) {
	t.Setenv(variable, "eval")
	items := []int{0, 1, 2, 3, 4, 5, 6}
	for _, test := range []struct{ n, scale, seeds int }{{3, 1, 3}, {6, 2, 3}, {3, 20, 1}, {50, 1, 7}} {
		t.Setenv("ISRGRADE_SCALE", strconv.Itoa(test.scale))
		var got []int
		for seed := range test.seeds {
			t.Setenv("RAPID_SEED", strconv.Itoa(100+seed))
			got = append(got, EveryNth(test.n, items)...)
		}
		if slices.Sort(got); !slices.Equal(got, items) {
			t.Errorf("%+v: got %v, want each item once", test, got)
		}
	}
}
