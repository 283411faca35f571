package isr

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/cases/tolerant"
)

// The labels of a reply's fields, in the handout's format.
const labelTime, labelLEO, labelHW, labelISR, labelWrites = "t", "LEO", "HW", "ISR", "WRITES"

// reply holds the values that were read from one line of a program's output. A value that is missing or cannot be parsed is
// left out: it has no entry in numbers, hasISR is false, or writable is nil.
type reply struct {
	line     int // the index of the line in the program's output
	numbers  map[string]int64
	isr      []int64
	hasISR   bool
	writable *bool
}

// readReplies returns the replies among the lines that a program printed for a trace, even badly formatted ones.
func readReplies(trace *cases.Trace, lines []string) []reply {
	wanted := len(slices.Concat(trace.Expected()...))
	output := tolerant.Read(trace, wanted, tolerant.Printed{Stdout: []byte(strings.Join(lines, "\n"))})
	if output == nil {
		return nil
	}
	var replies []reply
	for _, read := range output.Replies {
		replies = append(replies, newReply(read))
	}
	return replies
}

func newReply(read tolerant.Reply) reply {
	r := reply{line: read.Line, numbers: map[string]int64{}}
	for _, label := range []string{labelTime, labelLEO, labelHW} {
		value, _ := read.Value(label)
		if number, err := strconv.ParseInt(value, 10, 64); err == nil {
			r.numbers[label] = number
		}
	}
	var list string
	list, r.hasISR = read.Value(labelISR)
	for _, text := range strings.FieldsFunc(list, func(c rune) bool { return c == ',' }) {
		id, err := strconv.ParseInt(text, 10, 64)
		r.isr = append(r.isr, id)
		r.hasISR = r.hasISR && err == nil
	}
	if word, found := read.Value(labelWrites); found {
		r.writable = new(word == "OK")
	}
	return r
}

// differs reports whether two replies have different values for the field with the given label. The order of the ids in the
// ISR is ignored.
func (r reply) differs(other reply, label string) bool {
	switch label {
	case labelISR:
		return !slices.Equal(slices.Sorted(slices.Values(r.isr)), slices.Sorted(slices.Values(other.isr)))
	case labelWrites:
		return *r.writable != *other.writable
	}
	return r.numbers[label] != other.numbers[label]
}
