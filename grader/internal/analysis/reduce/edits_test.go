package reduce

import (
	"math"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/tracks"
	"isrgrade/reference"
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

func TestShrunkTracesHaveTheNamesOfTheHandout(t *testing.T) {
	for _, track := range tracks.All() {
		all, err := track.BuiltIn()
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range all {
			plain := withPlainNames(c.Trace, false)
			_, rest, found := strings.Cut(string(plain.Input()), " PRODUCE ")
			if len(plain.Steps) != len(c.Trace.Steps) || found && track.ID == "failover" && !strings.HasPrefix(rest, "m1\n") {
				t.Errorf("%s became:\n%s", c.Name, plain)
			}
			for i, id := range argsOfKind(plain.Model, plain.Commands(), reference.ID) {
				if *id < 1 || *id > int64(i+1) {
					t.Errorf("%s: request %d has the id %d", c.Name, i+1, *id)
				}
			}
		}
	}
}

func TestOffsetsFollowADroppedAppend(t *testing.T) {
	track, _ := tracks.Find("kafka")
	const head = "LAG_MAX 5\nMIN_ISR 1\nBROKERS 5@50 6@60\nLOG 0 HW 0\nt=9 LEADER epoch 1 version 1 replicas 5,6 isr 5\n"
	trace, err := track.Parse("", []byte(head+"t=9 APPEND 3 acks 1\nt=9 FETCH 6@60 offset 3 epoch 1\n"))
	if err != nil {
		t.Fatal(err)
	}
	if got := string(withoutRecords(trace, 1).Input()); got != head+"t=9 FETCH 6@60 offset 0 epoch 1\n" {
		t.Errorf("got:\n%s", got)
	}
}
