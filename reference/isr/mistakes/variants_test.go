package mistakes_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/isr/mistakes"
)

// variantRows holds what each variant prints at its boundary values, worked out by hand from its
// description.
var variantRows = []struct {
	id      string
	variant int
	why     string
	lagMax  int64
	trace   string // "time APPEND records", "time broker offset" or "time STATUS", separated by commas
	want    string // HW and ISR of each STATUS
}{
	{"any-progress-counts", 1, "moving on to 3 credits the fetch of t=5, 10 ms before the first STATUS", 10,
		"0 APPEND 10, 5 6 0, 12 6 3, 15 STATUS, 16 STATUS", "3:5,6 10:5"},
	{"any-progress-counts", 1, "asking for 3 twice is no progress", 10, "0 APPEND 10, 5 6 3, 9 6 3, 11 STATUS", "10:5"},
	{"any-progress-counts", 2, "moving on to 1 of 1 credits t=5; asking for 1 once more does not credit t=10", 10,
		"0 APPEND 1, 5 6 1, 10 6 1, 15 STATUS, 16 STATUS", "1:5,6 1:5"},
	{"clock-starts-at-first-fetch", 1, "a follower that never fetched is not late; one that first fetched at t=60 is late 11 ms later", 10,
		"0 APPEND 5, 50 STATUS, 60 6 1, 70 STATUS, 71 STATUS", "0:5,6 1:5,6 5:5"},
	{"equality-to-stay", 1, "broker 6 leaves for one record, returns with it, and leaves 11 ms later though it has all", 10,
		"0 APPEND 1, 1 STATUS, 2 6 1, 12 STATUS, 13 STATUS", "1:5 1:5,6 1:5"},
	{"lag-in-records", 1, "9 records behind it stays, however late; 10 behind it leaves", 10,
		"0 APPEND 9, 50 STATUS, 50 APPEND 1, 50 STATUS", "0:5,6 10:5"},
	{"hw-of-majority", 1, "three of the four members have 5, whoever is outside", 10,
		"0 APPEND 9, 1 6 3, 1 7 5, 1 8 7, 2 STATUS, 11 STATUS", "5:5,6,7,8 9:5"},
	{"hw-off-by-one", 1, "the HW is printed less one, but never below 0", 10, "0 APPEND 4, 1 STATUS, 2 6 4, 3 STATUS", "0:5,6 3:5,6"},
	{"hw-not-on-shrink", 1, "the HW is raised before broker 6 leaves", 10, "0 APPEND 4, 11 STATUS, 12 STATUS", "0:5 4:5"},
	{"rejoin-in-check", 1, "broker 6 leaves for its lag and is back in the same check, as it has the HW", 10,
		"0 APPEND 1, 0 6 1, 1 APPEND 1, 11 STATUS", "1:5,6"},
	{"rejoin-in-check", 2, "broker 6 is outside until the next check, so that the HW passes it", 10,
		"0 APPEND 1, 11 STATUS, 12 6 1, 13 APPEND 1, 14 STATUS", "1:5 2:5,6"},
	{"rejoin-in-check", 3, "broker 6 is late and has the HW: one check removes it, the next lets it in", 10,
		"0 APPEND 1, 0 6 1, 11 STATUS, 12 STATUS, 13 STATUS", "1:5 1:5,6 1:5"},
	{"offset-is-last-held", 1, "asking for 2 counts as having 3 of 4", 100, "0 APPEND 4, 50 6 2, 50 STATUS, 120 STATUS", "3:5,6 4:5"},
	{"offset-is-last-held", 1, "asking for 3 counts as having all 4, so that it is caught up", 100, "0 APPEND 4, 50 6 3, 50 STATUS, 120 STATUS", "4:5,6 4:5,6"},
	{"offset-less-one", 1, "asking for 4 of 4 counts as having 3, so that it is not caught up", 100,
		"0 APPEND 4, 50 6 4, 50 STATUS, 101 STATUS", "3:5,6 4:5"},
	{"follower-leo-never-back", 1, "asking for 3 after 8 counts as 8 in the caught-up rule as well", 10,
		"0 APPEND 8, 5 6 8, 9 6 3, 19 STATUS, 20 STATUS", "8:5,6 8:5"},
	{"check-at-fetch-only", 1, "broker 7's fetch throws out 6 and itself, and lets itself in again", 10,
		"0 APPEND 1, 11 STATUS, 11 7 1, 11 STATUS", "0:5,6,7 1:5,7"},
	{"check-at-fetch-only", 2, "a fetch throws out the fetcher alone, if it is late after it", 10,
		"0 APPEND 1, 11 7 1, 11 STATUS, 12 6 0, 12 STATUS", "0:5,6,7 1:5,7"},
	{"check-on-every-command", 1, "the fetch of t=11 throws broker 6 out and leaves the HW at 0, so that 4 is enough to come back", 10,
		"0 APPEND 4, 5 6 0, 10 APPEND 2, 11 6 4, 11 STATUS", "4:5,6"},
	{"check-on-every-command", 1, "the APPEND of t=11 throws it out and then raises the HW to 6, for which 4 is not enough", 10,
		"0 APPEND 4, 5 6 0, 11 APPEND 2, 11 6 4, 11 STATUS", "6:5"},
	{"leader-removable", 1, "both leave at t=11, and nobody is left who could move the HW", 10,
		"0 APPEND 4, 5 6 1, 6 STATUS, 11 STATUS, 12 APPEND 1, 12 STATUS", "1:5,6 1: 1:"},
	{"leader-removable", 2, "both leave at t=11; the next APPEND brings the leader back, and with it the HW", 10,
		"0 APPEND 4, 5 6 1, 10 STATUS, 11 STATUS, 12 APPEND 1, 12 STATUS", "1:5,6 1: 5:5"},
	{"keeps-min-isr", 1, "two stay when 6 leaves, which is enough; one would stay when 7 leaves", 10,
		"0 APPEND 1, 5 7 1, 11 STATUS, 16 STATUS", "1:5,7 1:5,7"},
	{"lag-in-whole-seconds", 1, "from second 1 to second 2 is one second, and LAG_MAX is one; to second 3 is two", 1500,
		"0 APPEND 1, 1000 6 1, 2999 STATUS, 3000 STATUS", "1:5,6 1:5"},
	{"lag-in-whole-seconds", 2, "2000 ms are one whole second and a bit, 2001 are two", 1500,
		"0 APPEND 1, 1000 6 1, 3000 STATUS, 3001 STATUS", "1:5,6 1:5"},
	{"lag-in-time-and-records", 1, "10 records behind is not more than 10, 11 is", 10, "0 APPEND 10, 11 STATUS, 12 APPEND 1, 12 STATUS", "0:5,6 11:5"},
	{"lag-in-time-and-records", 2, "a fetch 10 records behind is not too far, one 11 behind is", 10,
		"0 APPEND 20, 1 6 10, 1 STATUS, 2 6 9, 2 STATUS", "10:5,6 20:5"},
	{"never-caught-up-exempt", 1, "a follower whose clock is still 0 never leaves, one that was caught up does", 10,
		"0 APPEND 1, 100 STATUS, 101 6 1, 111 STATUS, 112 STATUS", "0:5,6 1:5,6 1:5"},
}

func TestEachVariantPrintsItsExpectedOutput(t *testing.T) {
	var rows []tracktest.Row
	for _, row := range variantRows {
		rows = append(rows, tracktest.Row{
			Trace: expandTrace(row.lagMax, row.trace), Why: row.why,
			Variants: []tracktest.Variant{{ID: row.id, Variant: row.variant, Want: row.want}},
		})
	}
	status := regexp.MustCompile(`^t=\d+ LEO=\d+ HW=(\d+) ISR=(\S*) .*$`)
	tracktest.Rows(t, mistakes.Model(), rows, func(lines []string) string {
		for i := range lines {
			lines[i] = status.ReplaceAllString(lines[i], "$1:$2")
		}
		return strings.Join(lines, " ")
	})
}

// expandTrace expands an abbreviated trace. The header has MIN_ISR 2 and the brokers from 5 to the
// highest one named, at least 6.
func expandTrace(lagMax int64, short string) string {
	last, commands := "6", ""
	for command := range strings.SplitSeq(short, ", ") {
		words := strings.Fields(command)
		if words[1] != "APPEND" && words[1] != "STATUS" {
			last = max(last, words[1])
			words = []string{words[0], "FETCH", words[1], "offset", words[2]}
		}
		commands += "t=" + strings.Join(words, " ") + "\n"
	}
	brokers, _, _ := strings.Cut("5 6 7 8", last)
	return fmt.Sprintf("LAG_MAX %d\nMIN_ISR 2\nREPLICAS %s%s\n%s", lagMax, brokers, last, commands)
}
