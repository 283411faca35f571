package tier

import "testing"

func TestMaxFailuresIsTheSmallestCountThatChanceRarelyExceeds(t *testing.T) {
	for _, test := range []struct {
		trials int
		rate   float64
		want   int
	}{
		{0, 0.5, 0},
		{100, 0, 0},
		{100, 1, 100},
		{1, 0.00009, 0},
		{1, 0.00011, 1},
		{2, 0.009, 1}, // both fail with a probability of 0.000081
		{2, 0.011, 2}, // both fail with a probability of 0.000121
		{13, 0.5, 13}, // all fail in 1 of 8,192 samples
		{14, 0.5, 13}, // all fail in 1 of 16,384 samples, and 13 or more in 15
		{20, 0.5, 18}, // 19 or more fail in 21 of 1,048,576 samples, and 18 or more in 211
		// The remaining counts come from sums of exact fractions.
		{100, 0.046, 14},
		{1_000, 0.005, 15},
		{3_866, 0.001, 13},
		{10_000, 0.5, 5_186}, // the probability of no failure is too small for a float64
	} {
		if got := MaxFailures(test.trials, test.rate); got != test.want {
			t.Errorf("MaxFailures(%d, %v) = %d, want %d", test.trials, test.rate, got, test.want)
		}
	}
}
