package mistakes_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/kafka/mistakes"
)

// variantRow holds what the variants of a mistake print for a trace, worked out by hand from the
// handout and each variant's change. Variant 0 is the main form.
type variantRow struct {
	log, trace string // log is "length HW"; commands are separated by "; "
	id         string
	variants   map[int]string // lines separated by "; ", without their times
	why        string
}

const (
	elected         = "t=1000 LEADER epoch 3 version 8 replicas 5,6,7 isr 5,6,7; "
	shrinkRequested = elected + "t=1501 CHECK; "
	shrinkRequest   = "ALTER_PARTITION VERSION=8 ISR=5; "
	status          = "; t=1501 STATUS"
)

func variantRows() []variantRow {
	pending := shrinkRequest + "LEO=0 HW=0 ISR=5,6,7 PENDING=-6,7 VERSION=8 WRITES=OK"
	undone := shrinkRequest + "LEO=0 HW=0 ISR=5,6,7 PENDING=none VERSION=8 WRITES=OK"
	overtaken := "t=1501 LEADER epoch 3 version 9 replicas 5,6,7 isr 5,6; "
	rows := []variantRow{
		{"0 0", shrinkRequested + "t=1501 ANSWER OPERATION_NOT_ATTEMPTED" + status, "refusal-keeps-pending",
			map[int]string{0: undone, 1: pending}, "only variant 1 also mishandles this refusal"},
		{"0 0", shrinkRequested + "t=1501 ANSWER INELIGIBLE_REPLICA" + status, "refusal-keeps-pending",
			map[int]string{0: pending, 1: pending}, "the refusal itself"},
		{"0 0", shrinkRequested + overtaken + "t=1501 ANSWER OK" + status, "late-answer-counts",
			map[int]string{0: shrinkRequest + "LEO=0 HW=0 ISR=5 PENDING=none VERSION=10 WRITES=OK", 1: shrinkRequest + "LEO=0 HW=0 ISR=5 PENDING=none VERSION=10 WRITES=OK"},
			"OK counts, also if LEADER came in between"},
		{"0 0", shrinkRequested + overtaken + "t=1501 ANSWER UNKNOWN_SERVER_ERROR" + status, "late-answer-counts",
			map[int]string{1: shrinkRequest + "LEO=0 HW=0 ISR=5,6 PENDING=none VERSION=9 WRITES=OK"}, "another answer does not count"},
		{"6 6", elected + "t=1100 APPEND 2 acks 1; t=1510 FETCH 7@70 offset 6 epoch 3 last 2", "diverging-end-is-leo",
			map[int]string{0: "APPEND 6-7 OK; FETCH 7 OK HW=6", 1: "APPEND 6-7 OK; FETCH 7 DIVERGING EPOCH=0 END=8"},
			"epoch 2 is not there: it is treated as known, or epoch 0 is found and ends at the LEO"},
	}
	all, without := "LEO=0 HW=0 ISR=5,6,7 PENDING=none VERSION=8 WRITES=OK", "LEO=0 HW=0 ISR=5,7 PENDING=none VERSION=8 WRITES=OK"
	rows = append(rows,
		variantRow{"0 0", elected + "t=1100 BROKER 6@60 FENCED; t=1100 STATUS", "fenced-leaves-at-once",
			map[int]string{0: without, 1: without}, "a fenced member leaves"},
		variantRow{"0 0", elected + "t=1100 BROKER 6@60 SHUTTING_DOWN; t=1100 STATUS", "fenced-leaves-at-once",
			map[int]string{0: all, 1: without}, "whether one that shuts down leaves too"},
	)
	for _, name := range []string{"INVALID_UPDATE_VERSION", "FENCED_LEADER_EPOCH"} {
		rows = append(rows, variantRow{"0 0", shrinkRequested + "t=1501 ANSWER " + name + status, "bad-version-reverts",
			map[int]string{0: undone, 1: undone}, name + " is an answer that the entry names"})
	}
	for _, name := range []string{"UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID", "INVALID_REQUEST", "NEW_LEADER_ELECTED"} {
		rows = append(rows, variantRow{"0 0", shrinkRequested + "t=1501 ANSWER " + name + status, "bad-version-reverts",
			map[int]string{0: pending, 1: undone}, name + " also means that the leader is behind"})
	}
	return slices.Concat(rows, lagRows(), brokerRows())
}

// lagRows cover the wrong lag tests, which apply either everywhere or only in CHECK. In the second
// case the correct test decides whether a follower outside the ISR holds back the HW.
func lagRows() []variantRow {
	const (
		alone = "t=1000 LEADER epoch 3 version 8 replicas 5,6 isr 5; t=1000 APPEND 1 acks 1; t=1000 FETCH 6@60 offset 0 epoch 3; "
		first = "APPEND 0-0 OK; FETCH 6 OK HW=1"
		again = "t=1000 APPEND 1 acks 1; t=1000 FETCH 6@60 offset 1 epoch 3; "
		twice = first + "; APPEND 1-1 OK; FETCH 6 OK HW=2"
	)
	leaves := strings.TrimSuffix(shrinkRequest, "; ")
	return []variantRow{
		{"0 0", elected + "t=1500 CHECK", "lag-inclusive", map[int]string{0: leaves, 1: leaves}, "just LAG_MAX ago is too late in CHECK"},
		{"0 0", elected + "t=1499 CHECK", "lag-inclusive", map[int]string{0: "", 1: ""}, "one ms less is in time"},
		{"0 0", alone + again + "t=1500 APPEND 1 acks all", "lag-inclusive", map[int]string{0: twice + "; APPEND 2-2 OK", 1: twice},
			"an outsider that was caught up just LAG_MAX ago holds the HW outside CHECK"},
		{"0 0", elected + "t=1005 CHECK", "lag-from-last-fetch", map[int]string{0: leaves, 1: leaves, 2: ""}, "no member has fetched, which CHECK treats as late, or as a fetch at the start"},
		{"0 0", alone + "t=1501 APPEND 1 acks 1; t=1501 APPEND 1 acks all", "lag-from-last-fetch",
			map[int]string{2: first + "; APPEND 1-1 OK; APPEND 2-2 OK"}, "an outsider that fetched too long ago does not hold the HW"},
		{"0 0", elected + "t=1100 FETCH 6@60 offset 0 epoch 3; t=1100 FETCH 7@70 offset 0 epoch 3; t=1601 CHECK", "lag-from-last-fetch",
			map[int]string{0: "FETCH 6 OK HW=0; FETCH 7 OK HW=0", 2: "FETCH 6 OK HW=0; FETCH 7 OK HW=0; " + leaves}, "a silent follower that has every record is late only in variant 2"},
		{"0 0", alone + "t=1100 APPEND 1 acks all", "lag-from-last-fetch", map[int]string{0: first, 1: first + "; APPEND 1-1 OK"},
			"an outsider that fetched just now and was never caught up does not hold the HW outside CHECK"},
	}
}

// brokerRows cover fetches with an older, equal or newer broker epoch, from a live and from a
// fenced broker.
func brokerRows() []variantRow {
	const served, refused = "FETCH 6 OK HW=0", "FETCH 6 NOT_LEADER_OR_FOLLOWER"
	var rows []variantRow
	for _, row := range []struct {
		fetch  string
		fenced bool
		newer  [2]string // what the two variants of new-incarnation-refused print
		fences [2]string // what the two variants of fenced-fetch-refused print
	}{
		{"61", false, [2]string{refused, refused}, [2]string{served, served}},
		{"60", false, [2]string{served, served}, [2]string{served, served}},
		{"59", false, [2]string{refused, refused}, [2]string{refused, refused}},
		{"61", true, [2]string{refused, served}, [2]string{refused, served}},
		{"60", true, [2]string{served, served}, [2]string{refused, served}},
		{"59", true, [2]string{served, served}, [2]string{refused, refused}},
	} {
		trace, why := elected, "a broker of epoch 60 fetches as "+row.fetch
		if row.fenced {
			trace, why = elected+"t=1100 BROKER 6@60 FENCED; ", why+" while it is fenced"
		}
		trace += "t=1200 FETCH 6@" + row.fetch + " offset 0 epoch 3"
		rows = append(rows,
			variantRow{"0 0", trace, "new-incarnation-refused", map[int]string{0: row.newer[0], 1: row.newer[1]}, why},
			variantRow{"0 0", trace, "fenced-fetch-refused", map[int]string{0: row.fences[0], 1: row.fences[1]}, why},
		)
	}
	return rows
}

func TestEachVariantPrintsItsExpectedOutput(t *testing.T) {
	var rows []tracktest.Row
	for _, row := range variantRows() {
		length, hw, _ := strings.Cut(row.log, " ")
		header := fmt.Sprintf("LAG_MAX 500\nMIN_ISR 1\nBROKERS 5@50 6@60 7@70\nLOG %s HW %s\n", length, hw)
		testRow := tracktest.Row{Trace: header + strings.ReplaceAll(row.trace, "; ", "\n") + "\n", Why: row.why}
		for variant, want := range row.variants {
			testRow.Variants = append(testRow.Variants, tracktest.Variant{ID: row.id, Variant: variant, Want: want})
		}
		rows = append(rows, testRow)
	}
	tracktest.Rows(t, mistakes.Model(), rows, func(lines []string) string {
		for i := range lines {
			_, lines[i], _ = strings.Cut(lines[i], " ")
		}
		return strings.Join(lines, "; ")
	})
}
