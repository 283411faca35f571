package main

import (
	"testing"

	"isrgrade/runner"
)

func TestAClassNeedsRestrictedConfinementUnlessALevelIsGiven(t *testing.T) {
	for _, test := range []struct {
		why        string
		asked, got runner.Level
		system     string
		weak       bool
	}{
		{"the strongest", runner.LevelAuto, runner.LevelFull, "linux", false},
		{"enough", runner.LevelAuto, runner.LevelRestricted, "linux", false},
		{"files are open to everybody", runner.LevelAuto, runner.LevelLimits, "linux", true},
		{"nothing is kept in", runner.LevelAuto, runner.LevelNone, "linux", true},
		{"the instructor said so", runner.LevelLimits, runner.LevelLimits, "linux", false},
		{"nothing better exists there", runner.LevelAuto, runner.LevelLimits, "darwin", false},
	} {
		if got := tooWeak(test.asked, test.got, test.system); got != test.weak {
			t.Errorf("%s: too weak: %t; want %t", test.why, got, test.weak)
		}
	}
}
