package stored_test

import (
	"testing"

	"isrgrade/cases/limits"
	"isrgrade/cases/tracks"
	"isrgrade/grader/internal/analysis/stored"
)

// A right program is run on the long ones too.
func TestStoredTracesKeepTheLimits(t *testing.T) {
	for _, track := range tracks.All() {
		for _, pool := range []stored.Pool{stored.Long, stored.Rare} {
			traces, err := pool.Traces(&track)
			if err != nil {
				t.Fatal(err)
			}
			for _, trace := range traces {
				if exceeded := limits.Exceeded(track.ID, trace); exceeded != nil {
					t.Errorf("%s: %v", pool.File(&track), exceeded)
				}
			}
		}
	}
}
