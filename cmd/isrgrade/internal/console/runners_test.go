package console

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
		{"files are not protected", runner.LevelAuto, runner.LevelLimits, "linux", true},
		{"no confinement", runner.LevelAuto, runner.LevelNone, "linux", true},
		{"requested explicitly", runner.LevelLimits, runner.LevelLimits, "linux", false},
		{"the strongest level on macOS", runner.LevelAuto, runner.LevelLimits, "darwin", false},
	} {
		if got := tooWeak(test.asked, test.got, test.system); got != test.weak {
			t.Errorf("%s: too weak: %t; want %t", test.why, got, test.weak)
		}
	}
}
