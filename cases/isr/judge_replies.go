package isr

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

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

var (
	labelPattern  = regexp.MustCompile(`([A-Za-z_]+)\s*[=:]`)
	numberPattern = regexp.MustCompile(`^(-?\d+)(?:\.0+|n)?$`)
	listPattern   = regexp.MustCompile(`^(?:set)?[-\d\s,;'"\[\](){}]*$`)
	idPattern     = regexp.MustCompile(`-?\d+`)
)

// readReplies parses the lines of a program's output that look like replies to STATUS, even badly formatted ones. It skips
// all other lines, such as debugging output.
func readReplies(model *reference.Model, lines []string) []reply {
	var replies []reply
	for i, line := range lines {
		if strings.Count(line, model.Word(labelHW)+"=") > 1 && strings.Count(line, model.Word(labelISR)+"=") > 1 {
			break // the line has several replies, so neither it nor a later one can be matched with its command
		}
		values := fieldsOf(line, model.Word)
		// A dialect may print values without labels, so a line that is valid in the dialect is read from its translation to
		// the handout's format.
		if handout, ok := model.ReadReply(strings.TrimSpace(line)); ok {
			values = fieldsOf(handout, func(label string) string { return label })
		}
		if len(values) >= 4 { // a reply has five fields, of which one may be missing
			replies = append(replies, newReply(i, values, model))
		}
	}
	return replies
}

// fieldsOf splits a line such as "t=5 LEO=2" into the text of each field, keyed by the field's label in the handout. word
// translates such a label to the one that the line uses, which may be a dialect's.
func fieldsOf(line string, word func(string) string) map[string]string {
	values, matches := map[string]string{}, labelPattern.FindAllStringSubmatchIndex(line, -1)
	for i, match := range matches {
		end := len(line)
		if i+1 < len(matches) {
			end = matches[i+1][0]
		}
		for _, label := range []string{labelTime, labelLEO, labelHW, labelISR, labelWrites} {
			if strings.EqualFold(line[match[2]:match[3]], word(label)) {
				values[label] = strings.Trim(line[match[1]:end], " \t\r,;")
			}
		}
	}
	return values
}

func newReply(line int, values map[string]string, model *reference.Model) reply {
	r := reply{line: line, numbers: map[string]int64{}}
	for _, label := range []string{labelTime, labelLEO, labelHW} {
		if match := numberPattern.FindStringSubmatch(values[label]); match != nil {
			if number, err := strconv.ParseInt(match[1], 10, 64); err == nil {
				r.numbers[label] = number
			}
		}
	}
	list, found := values[labelISR]
	r.hasISR = found && listPattern.MatchString(list)
	for _, text := range idPattern.FindAllString(list, -1) {
		id, err := strconv.ParseInt(text, 10, 64)
		r.isr, r.hasISR = append(r.isr, id), r.hasISR && err == nil
	}
	inDialect := func(word string) string {
		return strings.ToLower(fieldsOf(model.InDialect("t=0 LEO=0 HW=0 ISR=1 WRITES="+word), model.Word)[labelWrites])
	}
	switch word := strings.ToLower(values[labelWrites]); {
	case word == "":
	case slices.Contains([]string{"ok", "yes", "true", "1", inDialect("OK")}, word):
		r.writable = new(true)
	case slices.Contains([]string{"not_enough_replicas", "no", "false", "0", inDialect("NOT_ENOUGH_REPLICAS")}, word):
		r.writable = new(false)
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
