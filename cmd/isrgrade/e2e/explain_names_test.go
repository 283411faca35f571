package main

import (
	"testing"

	"isrgrade/cases/tracks"
)

func TestExplainAcceptsEveryNameOfAFinding(t *testing.T) {
	t.Parallel()
	for _, track := range tracks.Exercises() {
		names := map[string]bool{track.Catalogue[0].ID + "?": true}
		for _, rule := range rulesOf(&track) {
			names[rule.ID] = true
		}
		for i, entry := range track.Nameless {
			for variant := 0; entry.Describe != nil && variant < track.Ways[len(track.Catalogue)+i]; variant++ {
				names[entry.Describe(variant).Rule] = true
			}
		}
		for name := range names {
			if got := call(t, "explain", "--track", track.ID, name); got.status != statusPassed || got.out == "" {
				t.Errorf("%s, %s: %+v", track.ID, name, got)
			}
		}
	}
}
