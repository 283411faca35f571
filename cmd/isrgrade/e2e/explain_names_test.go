package e2e

import (
	"slices"
	"strings"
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
				if got := call(t, "mistakes", rule.ID); got.status != exit.Passed || !strings.HasPrefix(got.out, rule.ID+": ") {
					t.Errorf("mistakes %s: %+v", rule.ID, got)
				}
			}
		}
		for i, entry := range track.Nameless {
			for variant := 0; entry.Describe != nil && variant < track.Variants[len(track.Catalogue)+i]; variant++ {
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
