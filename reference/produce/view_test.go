package produce

import (
	"math"
	"strings"
	"testing"
)

func TestAConsumerMayWaitForAnHWBeyond63Bits(t *testing.T) {
	s := &State{Consumers: []Consumer{{ID: 6, Offset: 1, Min: math.MaxInt64, Deadline: 220}}}
	if got := describeWaiting(s)[0]; !strings.Contains(got, " 9223372036854775808 ") {
		t.Errorf("got %q", got)
	}
}
