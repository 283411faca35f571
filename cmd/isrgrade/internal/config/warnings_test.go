package config

import (
	"testing"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
)

func TestSimilarStage(t *testing.T) {
	for want, folders := range map[string][]string{
		"3-shrink":         {"3-shrnk", "3_shrink", "03-Shrink", "shrink", "4-shrink", "3-srhink", "3-shrinking", "3", "Stage 3"},
		"1-log":            {"1-logs", "1-lgo", "log"},
		"6-high-watermark": {"high_watermark", "6-high-water-mark"},
		"":                 {"long", "extra", "edge-cases", "week3", "10-replication", "99", "2026", "isr", "own", "random", "ä"},
	} {
		for _, folder := range folders {
			if got := similarStage(&defaultTrack().Track, folder); got != want {
				t.Errorf("%q resembles %q; want %q", folder, got, want)
			}
		}
	}
}

func TestBuiltInCasesGetNoWarning(t *testing.T) {
	for _, track := range tracks.All() {
		found, err := track.BuiltIn()
		if warnings := Warnings(&track, grader.StageParts(&track, found)); err != nil || warnings != nil {
			t.Errorf("%s: %q, %v", track.ID, warnings, err)
		}
	}
}
