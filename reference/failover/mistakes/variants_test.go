package mistakes_test

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/failover/mistakes"
)

// variantRow holds what the variants of a mistake print for a trace with REPLICAS 5 6, worked out
// by hand from the handout and each variant's change. Variant 0 is the main form.
type variantRow struct {
	minISR   int
	elr      string
	trace    string // commands separated by ", "; CRASH and RESTART lose nothing
	id       string
	variants []string // lines separated by ", ", without their constant parts
	why      string
}

func variantRows() []variantRow {
	return []variantRow{
		{1, "off", "CRASH 5, START 5, CRASH 6, ELECT unclean, STATUS", "unclean-keeps-isr", []string{
			"LEADER=5 EPOCH=3 ISR=6, 5 UP HW=0 LOG=-, 6 DOWN HW=0 LOG=-",
			"LEADER=5 EPOCH=3 ISR=5,6, 5 UP HW=0 LOG=-, 6 DOWN HW=0 LOG=-",
		}, "the ISR stays as it was, or the new leader joins it"},
		{1, "off", "CRASH 5, START 5, STATUS", "first-takes-back", []string{
			"LEADER=5 EPOCH=2 ISR=5, 5 UP HW=0 LOG=-, 6 UP HW=0 LOG=-",
			"LEADER=5 EPOCH=2 ISR=6, 5 UP HW=0 LOG=-, 6 UP HW=0 LOG=-",
		}, "the first replica leads with a new ISR, or with the current one"},
		{1, "off", "PRODUCE m1, CRASH 6", "hw-not-on-shrink", []string{"", ""}, "a member's crash does not move the HW"},
		{1, "on", "PRODUCE m1, RESTART 6", "hw-not-on-shrink", []string{"", "P=m1 NONE 0"}, "a member's restart moves the HW only in variant 1"},
		{1, "off", "CRASH 5, CRASH 6, START 5, STATUS", "rejoin-on-start", []string{
			"LEADER=5 EPOCH=3 ISR=5,6, 5 UP HW=0 LOG=-, 6 DOWN HW=0 LOG=-",
			"LEADER=- EPOCH=2 ISR=5,6, 5 UP HW=0 LOG=-, 6 DOWN HW=0 LOG=-",
		}, "a starting broker joins the ISR before the election, or after it"},
		{1, "off", "PRODUCE m1, FETCH 6, FETCH 6, FETCH 6, RESTART 6, STATUS", "hw-lost-on-start", []string{
			"P=m1 NONE 0, LEADER=5 EPOCH=0 ISR=5,6, 5 UP HW=1 LOG=0:m1, 6 UP HW=0 LOG=0:m1",
			"P=m1 NONE 0, LEADER=5 EPOCH=0 ISR=5,6, 5 UP HW=1 LOG=0:m1, 6 UP HW=1 LOG=0:m1",
		}, "a RESTART forgets the HW as a START does, or not"},
		{1, "off", "PRODUCE m1, FETCH 6, FETCH 6, FETCH 6, CRASH 6, START 6, STATUS", "hw-lost-on-start", []string{
			"P=m1 NONE 0, LEADER=5 EPOCH=0 ISR=5, 5 UP HW=1 LOG=0:m1, 6 UP HW=0 LOG=0:m1",
			"P=m1 NONE 0, LEADER=5 EPOCH=0 ISR=5, 5 UP HW=1 LOG=0:m1, 6 UP HW=0 LOG=0:m1",
		}, "a START forgets the HW in both variants"},
		{2, "off", "PRODUCE m1, CRASH 6, CRASH 5, START 5, STATUS", "truncate-to-hw", []string{
			"LEADER=5 EPOCH=2 ISR=5, 5 UP HW=0 LOG=-, 6 DOWN HW=0 LOG=-",
			"LEADER=5 EPOCH=2 ISR=5, 5 UP HW=0 LOG=0:m1, 6 DOWN HW=0 LOG=-",
		}, "a broker that starts and becomes leader truncates only in variant 0"},
		{1, "off", "PRODUCE m1, CRASH 5, START 5, STATUS", "truncate-to-hw", []string{
			"LEADER=6 EPOCH=1 ISR=6, 5 UP HW=0 LOG=-, 6 UP HW=0 LOG=-",
			"LEADER=6 EPOCH=1 ISR=6, 5 UP HW=0 LOG=-, 6 UP HW=0 LOG=-",
		}, "a broker that starts as a follower truncates in both variants"},
		{1, "off", "PRODUCE m1, CRASH 5, PRODUCE m2, START 5, FETCH 5, PRODUCE m3, FETCH 5, STATUS", "no-truncation", []string{
			"P=m2 NONE 0, LEADER=6 EPOCH=1 ISR=5,6, 5 UP HW=1 LOG=0:m1;1:m3, 6 UP HW=1 LOG=1:m2,m3",
			"P=m2 NONE 0, P=m3 NONE 1, LEADER=6 EPOCH=1 ISR=6, 5 UP HW=0 LOG=0:m1, 6 UP HW=2 LOG=1:m2,m3",
		}, "the logs are never compared, so that 5 joins with a record of its own and m3 waits for it, or a divergence ends the fetch and nothing is cut"},
	}
}

func TestEachVariantPrintsItsExpectedOutput(t *testing.T) {
	var rows []tracktest.Row
	for _, row := range variantRows() {
		text := fmt.Sprintf("MIN_ISR %d\nREPLICAS 5 6\nELR %s\n", row.minISR, row.elr)
		for command := range strings.SplitSeq(row.trace, ", ") {
			if strings.HasPrefix(command, "CRASH") || strings.HasPrefix(command, "RESTART") {
				command += " lost 0"
			}
			text += "t=0 " + command + "\n"
		}
		testRow := tracktest.Row{Trace: text, Why: row.why}
		for variant, want := range row.variants {
			testRow.Variants = append(testRow.Variants, tracktest.Variant{ID: row.id, Variant: variant, Want: want})
		}
		rows = append(rows, testRow)
	}
	abbreviate := strings.NewReplacer("t=0 ", "", " ELR=- LAST=- LOST=-", "", "BROKER=", "", "STATE=", "", "PRODUCE=", "P=", "ERROR=", "", "OFFSET=", "")
	tracktest.Rows(t, mistakes.Model(), rows, func(lines []string) string { return abbreviate.Replace(strings.Join(lines, ", ")) })
}
