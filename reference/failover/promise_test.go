package failover_test

import (
	"strings"
	"testing"

	"isrgrade/reference/failover"
)

func TestAnUnexcusedLossIsExplained(t *testing.T) {
	const lost = "t=9 LEADER=6 EPOCH=1 ISR=6 ELR=- LAST=- LOST=m1"
	const excused = "t=0 CRASH 6 lost 0\nt=1 PRODUCE m1\nt=2 CRASH 5 lost 1\nt=3 START 5"
	for _, row := range []struct {
		reason, commands, printed string
		broken                    bool
	}{
		{"a lost record in a trace where nobody lost any", restartThenLeaderCrash, lost, true},
		{"nothing is lost", restartThenLeaderCrash, strings.Replace(lost, "LOST=m1", "LOST=-", 1), false},
		{"a crash lost records", header(1, []int64{5, 6}, false) + excused, lost, false},
		{"an unclean election", header(1, []int64{5, 6}, false) + "t=0 ELECT unclean", lost, false},
		{"another line", restartThenLeaderCrash, "LOST", false},
	} {
		_, commands, _ := read(t, row.commands)
		if got := failover.BrokenPromise(commands, []string{row.printed}); (len(got) > 0) != row.broken {
			t.Errorf("%s: %q", row.reason, got)
		}
	}
}
