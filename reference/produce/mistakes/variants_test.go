package mistakes_test

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/cases/tracktest"
	"isrgrade/reference/produce/mistakes"
)

// variantCase is what each variant of a mistake prints for a trace; variant 0 is the main form.
type variantCase struct {
	minISR   int
	replicas string
	trace    string // commands separated by ", "; see expandTrace
	variants []variantOutput
	why      string
}

// variantOutput holds the lines that one variant prints, separated by ", ".
type variantOutput struct {
	id      string
	variant int
	want    string
}

const (
	two, three, four = "5 6", "5 6 7", "5 6 7 8"
	// notOK is what STATUS says of writes below MIN_ISR.
	notOK = "WRITES=NOT_ENOUGH_REPLICAS"
)

// expandTrace expands an abbreviated trace. "0 all 1 x2 100" is request 1, which produces two
// records with acks all and timeout 100. "0 consume 1 min 2 100" is a consumer that waits 100 ms at
// offset 0. "10 6 1" is a fetch by broker 6 at offset 1.
func expandTrace(minISR int, replicas, commands string) string {
	text := fmt.Sprintf("LAG_MAX 500\nMIN_ISR %d\nREPLICAS %s\n", minISR, replicas)
	for command := range strings.SplitSeq(commands, ", ") {
		w := strings.Fields(command)
		switch w[1] {
		case "all", "acks0", "acks1":
			text += fmt.Sprintf("t=%s PRODUCE %s acks %s records %s timeout %s\n", w[0], w[2], strings.TrimPrefix(w[1], "acks"), w[3][1:], w[4])
		case "consume":
			text += fmt.Sprintf("t=%s CONSUME %s offset 0 min %s wait %s\n", w[0], w[2], w[4], w[5])
		case "APPEND":
			text += fmt.Sprintf("t=%s APPEND %s\n", w[0], w[2])
		case "STATUS", "RESIGN":
			text += fmt.Sprintf("t=%s %s\n", w[0], w[1])
		default:
			text += fmt.Sprintf("t=%s FETCH %s offset %s\n", w[0], w[1], w[2])
		}
	}
	return text
}

// abbreviate removes the constant parts of a line: "10 P1 NONE 0" answers PRODUCE=1, and "10 C1 2"
// answers a consumer with two records.
func abbreviate(line string) string {
	for _, name := range []string{"t=", "ERROR=", "OFFSET=", "RECORDS=", "LEO=", "HW=", "ISR="} {
		line = strings.ReplaceAll(line, name, "")
	}
	line = strings.NewReplacer("PRODUCE=", "P", "CONSUME=", "C", "WRITES=OK", "OK", "NOT_LEADER_OR_FOLLOWER", "NOT_LEADER",
		notOK, "NOT_OK", "REQUEST_TIMED_OUT", "LATE", "NOT_ENOUGH_REPLICAS_AFTER_APPEND", "AFTER", "NOT_ENOUGH_REPLICAS", "REFUSED").Replace(line)
	return strings.Replace(line, "NONE 0 ", "", 1) // consumers always ask for offset 0
}

// Each row is worked out by hand from the exercise's rules and the variant's change. A variant that
// checks waiting requests only when the HW rose differs from the main form at a command that does
// not raise it. One that also affects consumers differs when a consumer waits.
func TestEachVariantPrintsItsExpectedOutput(t *testing.T) {
	var rows []tracktest.Row
	for _, row := range variantRows() {
		testRow := tracktest.Row{Trace: expandTrace(row.minISR, row.replicas, row.trace), Why: row.why}
		for _, output := range row.variants {
			testRow.Variants = append(testRow.Variants, tracktest.Variant{
				ID: output.id, Variant: output.variant, Want: output.want,
			})
		}
		rows = append(rows, testRow)
	}
	tracktest.Rows(t, mistakes.Model(), rows, func(lines []string) string {
		for i := range lines {
			lines[i] = abbreviate(lines[i])
		}
		return strings.Join(lines, ", ")
	})
}
