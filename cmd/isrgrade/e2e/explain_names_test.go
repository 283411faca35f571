package e2e

import (
	"slices"
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/cmd/isrgrade/internal/exit"
)

func TestExplainAcceptsEveryNameOfAFinding(t *testing.T) {
	t.Parallel()
	for _, track := range tracks.Exercises() {
		names := map[string]bool{track.Catalogue[0].ID + "?": true}
		if track.Judge != nil {
			for _, rule := range slices.Concat(track.Judge.Rules, track.Judge.EditedRules) {
				names[rule.ID] = true
			}
		}
		for i, entry := range track.Nameless {
			for variant := 0; entry.Describe != nil && variant < track.Ways[len(track.Catalogue)+i]; variant++ {
				names[entry.Describe(variant).Rule] = true
			}
		}
		for name := range names {
			if got := call(t, "explain", "--track", track.ID, name); got.status != exit.Passed || got.out == "" {
				t.Errorf("%s, %s: %+v", track.ID, name, got)
			}
		}
	}
}
