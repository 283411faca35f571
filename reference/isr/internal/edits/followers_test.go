package edits

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/reference/isr"
)

func appendAt(t, n int64) isr.Command { return isr.Command{Kind: isr.Append, Time: t, Records: n} }
func statusAt(t int64) isr.Command    { return isr.Command{Kind: isr.Status, Time: t} }

func fetchAt(t int64, broker int, offset int64) isr.Command {
	return isr.Command{Kind: isr.Fetch, Time: t, Follower: broker - 1, Offset: offset}
}

// checkReplies runs the commands on brokers 1 to n with LAG_MAX 10. It compares the HW and the ISR
// of each reply for each edit in want; the empty sentence stands for the lesson.
func checkReplies(t *testing.T, n int, commands []isr.Command, want map[string]string) {
	t.Helper()
	for does, lines := range want {
		rules := isr.CorrectRules()
		if does != "" {
			rules = editedRules(t, does)
		}
		var got []string
		for _, r := range rules.Run(&isr.Config{LagMax: 10, MinISR: 1, Replicas: []int64{1, 2, 3, 4, 5}[:n]}, commands) {
			got = append(got, fmt.Sprint(r.HW, r.ISR))
		}
		if strings.Join(got, ", ") != lines {
			t.Errorf("as if %q it prints %q; want %s", does, got, lines)
		}
	}
}

func shared(name string) string {
	return "all followers shared one " + name + ", as with a static or global variable"
}

// By the lesson, broker 2 is caught up as of t=2 and broker 3 as of t=6, each by the second branch.
func TestSharedFields(t *testing.T) {
	checkReplies(t, 3, []isr.Command{
		appendAt(1, 4), fetchAt(2, 2, 1), appendAt(3, 4), fetchAt(6, 3, 2), appendAt(7, 4), fetchAt(8, 2, 5), fetchAt(9, 3, 8),
		statusAt(12), statusAt(13), statusAt(17),
	}, map[string]string{
		"":                         "5 [1 2 3], 8 [1 3], 12 [1]",
		shared("LEO"):              "8 [1 2 3], 8 [1 3], 12 [1]",
		shared("lastCaughtUpTime"): "5 [1 2 3], 5 [1 2 3], 12 [1]",
		// Each is credited with the other's fetch: broker 2 with t=6, broker 3 with t=8.
		shared("lastFetchTime"): "5 [1 2 3], 5 [1 2 3], 8 [1 3]",
		// The offsets 2, 5 and 8 are compared with 4, 8 and 12, so nobody is ever caught up.
		shared("lastFetchLeaderLEO"):        "12 [1], 12 [1], 12 [1]",
		"all followers shared one object":   "12 [1], 12 [1], 12 [1]",
		shared("flag for being in the ISR"): "5 [1 2 3], 12 [1], 12 [1]",
	})
	checkReplies(t, 3, []isr.Command{appendAt(1, 4), statusAt(11), fetchAt(12, 2, 4), fetchAt(12, 3, 3), statusAt(12)}, map[string]string{
		"": "4 [1], 4 [1 2]",
		// Broker 3 comes back with broker 2. It is late, and takes broker 2 out again.
		shared("flag for being in the ISR"): "4 [1], 4 [1]",
	})
	checkReplies(t, 3, []isr.Command{appendAt(1, 4), fetchAt(5, 2, 4), statusAt(12)}, map[string]string{
		"":                                "4 [1 2]",
		shared("lastFetchLeaderLEO"):      "4 [1 2]",
		"all followers shared one object": "4 [1 2 3]",
	})
}

// Broker 2 leaves at t=11, and the HW jumps to 4. Its fetch at offset 0 is then too low to rejoin,
// unless the HW is still 0. Its next fetch shows that it was caught up at t=11, so it stays.
func TestARaisedHWIsNotStored(t *testing.T) {
	checkReplies(t, 2, []isr.Command{appendAt(1, 4), statusAt(11), fetchAt(11, 2, 0), appendAt(12, 2), fetchAt(13, 2, 4), statusAt(14)}, map[string]string{
		"":                       "4 [1], 6 [1]",
		"it never raised the HW": "0 [1], 0 [1 2]",
		"at STATUS it printed the raised HW but did not keep it": "4 [1], 4 [1 2]",
	})
}

const (
	inReplicas = " follower in REPLICAS"
	inISR      = " follower in the ISR"
	inJoined   = " follower in the ISR (where one that rejoins comes last)"
)

// withRejoin returns commands after which the ISR is 1, 3, 4, 2 in the order of joining, and broker
// 5 is outside. The log is empty, and all members are caught up at t=12.
func withRejoin(more ...isr.Command) []isr.Command {
	return append([]isr.Command{fetchAt(5, 3, 0), fetchAt(5, 4, 0), statusAt(11), fetchAt(12, 2, 0), fetchAt(12, 3, 0), fetchAt(12, 4, 0)}, more...)
}

// The LEOs of brokers 2, 3 and 4 are 2, 3 and 1 at the second STATUS, and 4, 5 and 6 at the third.
func TestPartialLoopsForTheHW(t *testing.T) {
	want := map[string]string{}
	for does, hws := range map[string][2]int{
		"looked only at the first" + inReplicas: {2, 4}, "looked only at the last" + inReplicas: {9, 9},
		"left out the first" + inReplicas: {1, 5}, "left out the last" + inReplicas: {1, 4},
		"looked only at the first" + inISR: {2, 4}, "looked only at the last" + inISR: {1, 6},
		"left out the first" + inISR: {1, 5}, "left out the last" + inISR: {2, 4},
		"looked only at the first" + inJoined: {3, 5}, "looked only at the last" + inJoined: {2, 4},
		"left out the first" + inJoined: {1, 4}, "left out the last" + inJoined: {1, 5},
	} {
		want["its loop for the HW "+does] = fmt.Sprintf("0 [1 3 4], %d [1 2 3 4], %d [1 2 3 4]", hws[0], hws[1])
	}
	checkReplies(t, 5, withRejoin(
		appendAt(13, 9), fetchAt(13, 2, 2), fetchAt(13, 3, 3), fetchAt(13, 4, 1), statusAt(13),
		fetchAt(14, 2, 4), fetchAt(14, 3, 5), fetchAt(14, 4, 6), statusAt(14),
	), want)
}

// At t=11 brokers 2 and 5 are late. At t=30 all followers are.
func TestPartialLoopsForRemoval(t *testing.T) {
	want := map[string]string{}
	for does, lines := range map[string]string{
		"looked only at the first" + inReplicas: "0 [1 3 4 5], 0 [1 3 4 5]",
		"looked only at the last" + inReplicas:  "0 [1 2 3 4], 0 [1 2 3 4]",
		"left out the first" + inReplicas:       "0 [1 2 3 4], 0 [1 2]",
		"left out the last" + inReplicas:        "0 [1 3 4 5], 0 [1 5]",
		"looked only at the first" + inISR:      "0 [1 3 4 5], 0 [1 3 4 5]",
		"looked only at the last" + inISR:       "0 [1 2 3 4], 0 [1 2 3]",
		"left out the first" + inISR:            "0 [1 2 3 4], 0 [1 2]",
		"left out the last" + inISR:             "0 [1 3 4 5], 0 [1 5]",
		"looked only at the first" + inJoined:   "0 [1 3 4 5], 0 [1 2 4 5]",
		"looked only at the last" + inJoined:    "0 [1 2 3 4], 0 [1 2 3]",
		"left out the first" + inJoined:         "0 [1 2 3 4], 0 [1 2]",
		"left out the last" + inJoined:          "0 [1 3 4 5], 0 [1 2]",
	} {
		want["its loop for removing late followers "+does] = lines
	}
	checkReplies(t, 5, withRejoin(statusAt(30)), want)
}
