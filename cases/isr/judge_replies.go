package isr

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/internal/tolerant"
	"isrgrade/reference"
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

// readReplies parses the lines of a program's output that look like replies to STATUS, even badly formatted ones. It skips
// all other lines, such as debugging output.
func readReplies(model *reference.Model, lines []string) []reply {
	var replies []reply
	for i, line := range lines {
		if strings.Count(line, model.Word(labelHW)+"=") > 1 && strings.Count(line, model.Word(labelISR)+"=") > 1 {
			break // the line has several replies, so neither it nor a later one can be matched with its command
		}
		if read := tolerant.Read(model, line); read.Labels >= 4 { // a reply has five fields, of which one may be missing
			replies = append(replies, newReply(i, read.Values))
		}
	}
	return replies
}

func newReply(line int, values map[string]string) reply {
	r := reply{line: line, numbers: map[string]int64{}}
	for _, label := range []string{labelTime, labelLEO, labelHW} {
		if number, err := strconv.ParseInt(values[label], 10, 64); err == nil {
			r.numbers[label] = number
		}
	}
	_, r.hasISR = values[labelISR]
	for _, text := range strings.FieldsFunc(values[labelISR], func(c rune) bool { return c == ',' }) {
		id, err := strconv.ParseInt(text, 10, 64)
		r.isr = append(r.isr, id)
		r.hasISR = r.hasISR && err == nil
	}
	if word, found := values[labelWrites]; found {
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
