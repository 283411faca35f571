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

// reply holds the values of a printed line, by label. A value that is not clear is absent.
type reply struct {
	line     int // its index in the output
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

// readReplies returns the lines that are meant as replies.
func readReplies(model *reference.Model, lines []string) []reply {
	var replies []reply
	for i, line := range lines {
		values := fieldsOf(line, model.Word)
		if handout, ok := model.ReadReply(strings.TrimSpace(line)); ok { // a dialect's replies need not have labels
			values = fieldsOf(handout, func(label string) string { return label })
		}
		if len(values) >= 4 { // of five
			replies = append(replies, newReply(i, values, model))
		}
	}
	return replies
}

// fieldsOf returns the text after each label in a line. The argument word gives a label's name in the line.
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

// differs reports whether a field of two replies differs. The order of the ISR does not count.
func (r reply) differs(other reply, label string) bool {
	switch label {
	case labelISR:
		return !slices.Equal(slices.Sorted(slices.Values(r.isr)), slices.Sorted(slices.Values(other.isr)))
	case labelWrites:
		return *r.writable != *other.writable
	}
	return r.numbers[label] != other.numbers[label]
}
