package console

import (
	"testing"

	"isrgrade/runner"
)

func TestAClassNeedsRestrictedConfinementUnlessALevelIsGiven(t *testing.T) {
	for _, test := range []struct {
		why        string
		asked, got runner.Level
		weak       bool
	}{
		{"the strongest", runner.LevelAuto, runner.LevelFull, false},
		{"enough", runner.LevelAuto, runner.LevelRestricted, false},
		{"files are not protected, as on macOS and Windows", runner.LevelAuto, runner.LevelLimits, true},
		{"no confinement", runner.LevelAuto, runner.LevelNone, true},
		{"requested explicitly", runner.LevelLimits, runner.LevelLimits, false},
	} {
		if got := tooWeak(test.asked, test.got); got != test.weak {
			t.Errorf("%s: too weak: %t; want %t", test.why, got, test.weak)
		}
	}
}
