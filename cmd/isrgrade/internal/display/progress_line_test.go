package display

import (
	"strings"
	"testing"
)

func TestTheProgramIsReadyOnceACaseHasEnded(t *testing.T) {
	var out strings.Builder
	line := ProgressLine{out: &out, activity: gettingReady, total: 2}
	line.Step()
	if want := clearLine + "1 of 2 cases: running the program…"; out.String() != want {
		t.Errorf("got %q, want %q", out.String(), want)
	}
}
