package isr

import (
	"fmt"
	"testing"
)

// The lesson removes a follower only if its lag is strictly greater than LAG_MAX.
func TestAFollowerIsKeptTooLongOnlyBeyondTheLimit(t *testing.T) {
	const fetched = 100
	for lag, want := range map[int64]bool{testLagMax - 1: false, testLagMax: false, testLagMax + 1: true} {
		trace := testTrace(new(Track()), 1, 1, fetch(fetched, 1, 0), wait(fetched+lag))
		kept := fmt.Sprintf("t=%d LEO=0 HW=0 ISR=%d,%d WRITES=OK", fetched+lag, testLeader, testLeader+1)
		if got := firstReply(interval.keepsSilent)(trace, []string{kept}) >= 0; got != want {
			t.Errorf("a member with a lag of %d shows a lenient shrink: %t", lag, got)
		}
	}
}
