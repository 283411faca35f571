package reduce

import (
	"math"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
)

func TestScaleTimeRoundsUp(t *testing.T) {
	for _, test := range []struct{ t, lagMax, old, want int64 }{
		{500, 2, 500, 2},             // exactly LAG_MAX stays exactly LAG_MAX
		{501, 2, 500, 3},             // one later stays later
		{0, 2, 500, 0},               // the start stays the start
		{1 << 62, 100, 1 << 62, 100}, // nothing overflows
		{math.MaxInt64, 1, 500, math.MaxInt64/500 + 1}, // rounded up
	} {
		if got := scaleTime(test.t, test.lagMax, test.old); got != test.want {
			t.Errorf("t=%d with LAG_MAX %d instead of %d: %d, want %d", test.t, test.lagMax, test.old, got, test.want)
		}
	}
}

func TestATraceWithNewNumbersIsValid(t *testing.T) {
	for _, track := range tracks.All() {
		all, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range all {
			if len(c.Trace.Steps) == 0 || len(c.Trace.Steps) > maxRenumbered {
				continue
			}
			check := func(changed *cases.Trace) bool {
				if changed == nil {
					return false
				}
				if _, err := track.Parse("input", changed.Input()); err != nil {
					t.Errorf("%s %s: %v", track.ID, c.Name, err)
				}
				return false
			}
			for _, changed := range withDistinctTimes(c.Trace) {
				check(changed)
			}
			withFewerRepeats(c.Trace, check)
		}
	}
}
