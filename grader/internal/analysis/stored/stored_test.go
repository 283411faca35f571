package stored

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/limits"
	"isrgrade/cases/tracks"
)

func TestWideTracesHaveTheLongestLinesWithinTheLimits(t *testing.T) {
	// These lines have the greatest values of each handout's table of limits. The replies of failover have no greatest length.
	const time, offset, id, epoch = "t=1000000000000000000", "9223372036854775807", "2147483647", "1000000000"
	ids := func(n int) string { return id + strings.Repeat(","+id, n-1) }
	status := time + " LEO=" + offset + " HW=" + offset + " ISR="
	longest := map[string][2]string{
		"isr":      {"REPLICAS " + ids(10), status + ids(9) + " WRITES=NOT_ENOUGH_REPLICAS"},
		"produce":  {"REPLICAS " + ids(10), status + ids(9) + " WRITES=NOT_ENOUGH_REPLICAS"},
		"failover": {"REPLICAS " + ids(10), strings.Repeat("x", 1025)},
		"kafka": {
			time + " LEADER epoch " + epoch + " version " + epoch + " replicas " + ids(10) + " isr " + ids(10),
			status + ids(10) + " PENDING=-" + ids(9) + " VERSION=" + epoch + " WRITES=OK",
		},
	}
	for _, track := range tracks.All() {
		traces, err := Wide.Traces(&track)
		if err != nil || len(traces) == 0 {
			t.Fatalf("%s: %d traces, %v", track.ID, len(traces), err)
		}
		var lines [2][]string
		for _, trace := range traces {
			if exceeded := limits.Exceeded(track.ID, trace); exceeded != nil {
				t.Errorf("%s: %v", track.ID, exceeded)
			}
			lines[0] = append(lines[0], strings.Split(trace.String(), "\n")...)
			lines[1] = append(lines[1], slices.Concat(trace.Expected()...)...)
		}
		for i, want := range longest[track.ID] {
			if !slices.ContainsFunc(lines[i], func(line string) bool { return len(line) >= len(want) }) {
				t.Errorf("%s has no line as long as %s", track.ID, want)
			}
		}
	}
}
