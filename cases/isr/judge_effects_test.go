package isr

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/reference/isr"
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

// An effectRow is a run of a program with the leader 5, the followers 6 and 7, and a LAG_MAX of 500. The rows follow
// the table "Proven" in diagnosis.md.
type effectRow struct {
	situation string
	commands  []isr.Command
	printed   string // the HW and the ISR of each reply, such as "0 5,6; 4 5"
	want      bool
}

func checkEffect(t *testing.T, has func(interval, int) bool, rows []effectRow) {
	for _, row := range rows {
		t.Run(row.situation, func(t *testing.T) {
			replies := strings.Split(row.printed, "; ")
			var lines []string
			for _, command := range row.commands {
				if command.Kind == isr.Status {
					hw, members, _ := strings.Cut(replies[len(lines)], " ")
					lines = append(lines, fmt.Sprintf("t=%d LEO=0 HW=%s ISR=%s WRITES=OK", command.Time, hw, members))
				}
			}
			trace := testTrace(new(Track()), 2, 1, row.commands...)
			if got := firstReply(has)(trace, lines) >= 0; got != row.want {
				t.Errorf("got %t, want %t", got, row.want)
			}
		})
	}
}

func then(start []isr.Command, more ...isr.Command) []isr.Command { return slices.Concat(start, more) }

func TestWhenAProgramRemovesLateFollowers(t *testing.T) {
	late := then(nil, wait(100), wait(601))
	checkEffect(t, interval.removesLate, []effectRow{
		{"they leave", late, "0 5,6,7; 0 5", true},
		{"they were never members", late, "0 5; 0 5", false},
		{"they stay", late, "0 5,6,7; 0 5,6,7", false},
		{"they leave before they are late", then(nil, wait(100), wait(200)), "0 5,6,7; 0 5", false},
	})
}

func TestWhenAProgramKeepsASilentFollower(t *testing.T) {
	silent := then(nil, fetch(400, 2, 0), wait(410), wait(601))
	checkEffect(t, interval.keepsSilent, []effectRow{
		{"it stays", silent, "0 5,6,7; 0 5,6,7", true},
		{"it leaves", silent, "0 5,6,7; 0 5,7", false},
		{"the leader leaves instead", silent, "0 5,6,7; 0 6,7", false},
		{"it had left, and is back", silent, "0 5,7; 0 5,6,7", false},
		{"another follower is late too", then(nil, wait(601)), "0 5,7", false},
		{"the ISR has an unknown broker", silent, "0 5,6,7; 0 5,6,7,9", false},
		{"an earlier ISR cannot be read", silent, "0 None; 0 5,6,7", false},
	})
}

func TestWhenAFollowerReturnsWithoutAFetch(t *testing.T) {
	late := then(nil, wait(601), wait(700))
	checkEffect(t, interval.returnsWithoutFetch, []effectRow{
		{"it is back", late, "0 5; 0 5,6", true},
		{"it never left", late, "0 5,6; 0 5,6", false},
		{"it stays out", late, "0 5; 0 5", false},
		{"it is not late", then(nil, wait(100), wait(200)), "0 5; 0 5,6", false},
		{"another follower has fetched", then(nil, wait(601), fetch(650, 2, 0), wait(700)), "0 5; 0 5,6", false},
	})
}

func TestWhenAFollowerRejoinsEarly(t *testing.T) {
	// Broker 6 is out at t=510, and the HW is 10.
	out := then(nil, add(0, 10), fetch(300, 2, 10), wait(510))
	below := then(out, fetch(520, 1, 9), wait(530))
	memberWentBack := then(out, fetch(515, 2, 2), wait(516), fetch(520, 1, 9), wait(530))
	belowRisenHW := then(out, add(515, 5), fetch(516, 2, 15), fetch(520, 1, 12))
	checkEffect(t, interval.rejoinsEarly, []effectRow{
		{"it is back below the HW", below, "10 5,7; 10 5,6,7", true},
		{"the HW then falls to its offset", below, "10 5,7; 9 5,6,7", true},
		{"it never left", below, "10 5,6,7; 10 5,6,7", false},
		{"it stays out", below, "10 5,7; 10 5,7", false},
		{"the printed HW was wrong", below, "12 5,7; 12 5,6,7", false},
		{"no HW was printed", below, "None 5,7; None 5,6,7", false},
		{
			"a right program has it in the ISR too",
			then(nil, add(0, 10), fetch(10, 1, 10), fetch(20, 2, 10), fetch(30, 1, 3), wait(40), wait(50)),
			"10 5,7; 10 5,6,7", false,
		},
		{
			"it had reached the HW before it left",
			then(nil, add(0, 10), fetch(1, 1, 10), fetch(400, 2, 10), wait(510), wait(530)), "10 5,7; 10 5,6,7", false,
		},
		{"a member went back, and the HW stays", memberWentBack, "10 5,7; 10 5,7; 10 5,6,7", true},
		{"a member went back, and the HW follows it", memberWentBack, "10 5,7; 10 5,7; 2 5,6,7", false},
		{"it is below a risen HW that is printed", then(belowRisenHW, wait(530)), "10 5,7; 15 5,6,7", true},
		{"the program's HW has not risen", then(belowRisenHW, wait(530)), "10 5,7; 10 5,6,7", false},
		{
			"the HW rose again before it was printed",
			then(belowRisenHW, add(521, 5), fetch(522, 2, 20), wait(530)), "10 5,7; 20 5,6,7", false,
		},
	})
}

func TestWhenTheHWDecreases(t *testing.T) {
	level := then(nil, add(0, 8), fetch(10, 1, 8), fetch(20, 2, 8), wait(30))
	oneBack := then(level, fetch(40, 1, 3), wait(50))
	bothBack := then(level, fetch(40, 1, 3), fetch(45, 2, 1), wait(50))
	checkEffect(t, interval.lowersHW, []effectRow{
		{"it falls to the smallest LEO", oneBack, "8 5,6,7; 3 5,6,7", true},
		{"that follower is not in the ISR", oneBack, "8 5,6,7; 3 5,7", false},
		{"it falls to another value", oneBack, "8 5,6,7; 2 5,6,7", false},
		{"it was wrong before", oneBack, "9 5,6,7; 3 5,6,7", false},
		{"a member has a smaller LEO", bothBack, "8 5,6,7; 3 5,6,7", false},
		{"a follower outside the ISR has a smaller LEO", bothBack, "8 5,6,7; 3 5,6", true},
		{"it is reset to 0", then(level, fetch(40, 1, 0), wait(50)), "8 5,6,7; 0 5,6,7", false},
		{"it stays", then(level, wait(50)), "8 5,6,7; 8 5,6,7", false},
	})
}
