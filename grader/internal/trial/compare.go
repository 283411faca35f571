package trial

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/lists"
	"isrgrade/reference"
)

// A Leniency is a deviation from the exact output format that is accepted but reported.
type Leniency string

const (
	crlfLineEnds   Leniency = `lines end with \r\n; \n alone is exact`
	trailingBlanks Leniency = "lines end with blanks"
	NoLastNewline  Leniency = "the last line has no newline"
)

// otherOrder returns the leniency for a list of brokers in the wrong order.
func otherOrder(field, order string) Leniency {
	return Leniency("the " + field + " is not in " + order)
}

// Difference is the first wrong line of output, found by comparing the lines position by position. In contrast,
// [Run.Difference] first aligns the outputs, and so recognizes a missing or extra line in the middle.
type Difference struct {
	Line     int    // index in the output, from 0
	Expected string // "" when the line is extra
	// Actual is the line as the program printed it, without normalization. It is "" if the line is missing.
	Actual string
	Field  string // the name of a reply's field, "t" for its time, or one of the constants below
}

// IsInField reports whether the expected and the actual line are the same kind of reply, and differ in the value of a field.
func (d *Difference) IsInField() bool {
	return !slices.Contains([]string{FieldFormat, FieldOtherReply, FieldMissing, fieldExtra, fieldLineEnd}, d.Field)
}

// Values of Difference.Field for differences that are not in a field.
const (
	FieldFormat     = "format"
	FieldOtherReply = "another reply"
	FieldMissing    = "missing line"
	fieldExtra      = "extra line"
	fieldLineEnd    = "line end"
)

// Comparison is the result of comparing a program's output with the expected output.
type Comparison struct {
	FirstDiff  *Difference // nil when every line is right
	Leniencies []Leniency
	// orderExamples holds, for each leniency about the order of a list, the index of the first line that needed it.
	orderExamples   map[Leniency]int
	Lines           []string // the output lines as printed, without \n
	NormalizedLines []string // Lines, normalized to remove every leniency
	// Replies holds the NormalizedLines that are valid replies. They are translated from the dialect (the
	// format in use) into the handout's format, and a broker that occurs twice in a list is kept only once.
	Replies            []string
	FieldWithDuplicate string // the name of the first field that lists a broker twice, or ""

	isCut bool // the output has more lines than Lines; see [maxLines]
}

// replyFormat is the format of a trace's replies.
type replyFormat struct {
	model   *reference.Model
	brokers []int64 // in the header's order
}

// Compare compares a program's output for a trace with the expected lines. If strict is true, every
// [Leniency] counts as a difference.
func Compare(trace *cases.Trace, expected []string, output []byte, strict bool) Comparison {
	if dialect := trace.Model.Dialect; dialect != nil {
		output = dialect.TrimOutput(output)
	}
	return replyFormat{trace.Model, trace.Config.Brokers}.compare(expected, output, strict)
}

func (f replyFormat) compare(expected []string, output []byte, strict bool) Comparison {
	var result Comparison
	result.Lines = splitLines(output, maxLines(len(expected)), maxLineBytes(expected))
	result.isCut = bytes.Count(bytes.TrimSuffix(output, []byte("\n")), []byte("\n")) >= maxLines(len(expected))
	result.NormalizedLines = make([]string, len(result.Lines))
	for i, line := range result.Lines {
		// Most lines are exactly right, and need no normalization.
		if i < len(expected) && line == expected[i] {
			result.NormalizedLines[i] = line
			reply, _ := f.model.ReadReply(line)
			result.Replies = append(result.Replies, reply)
			continue
		}
		normalized, parsed, used := f.normalizeLine(line)
		result.NormalizedLines[i] = normalized
		result.Leniencies = lists.AppendNew(result.Leniencies, used...)
		result.addOrderExamples(i, used)
		if parsed != nil {
			result.NormalizedLines[i] = f.model.InDialect(normalized)
			reply, duplicateField := withoutDuplicates(normalized, parsed)
			result.Replies = append(result.Replies, reply)
			result.FieldWithDuplicate = cmp.Or(result.FieldWithDuplicate, f.model.Word(duplicateField)) // the field's name in the dialect
		}
	}
	if len(output) > 0 && !bytes.HasSuffix(output, []byte("\n")) {
		result.Leniencies = lists.AppendNew(result.Leniencies, NoLastNewline)
	}
	if strict {
		result.FirstDiff = f.firstDifference(expected, result.Lines, result.Lines)
		if result.FirstDiff == nil && slices.Contains(result.Leniencies, NoLastNewline) {
			last := len(expected) - 1
			result.FirstDiff = &Difference{last, expected[last], result.Lines[last], fieldLineEnd}
		}
		return result
	}
	result.FirstDiff = f.firstDifference(expected, result.NormalizedLines, result.Lines)
	return result
}

// addOrderExamples records a line as the example for each of the given leniencies that concerns the order of a list
// and has no example yet.
func (c *Comparison) addOrderExamples(line int, used []Leniency) {
	for _, leniency := range used {
		if _, known := c.orderExamples[leniency]; known || leniency == crlfLineEnds || leniency == trailingBlanks {
			continue
		}
		if c.orderExamples == nil {
			c.orderExamples = map[Leniency]int{}
		}
		c.orderExamples[leniency] = line
	}
}

// DescribeLeniency returns the text of one of the run's leniencies. For a list that is out of order it
// shows the line, unless the case is hidden.
func (r *Run) DescribeLeniency(leniency Leniency) string {
	line, known := r.orderExamples[leniency]
	if !known || r.Hidden {
		return string(leniency)
	}
	return fmt.Sprintf("%s: `%s` should be `%s`", leniency, Shortened(strings.TrimSpace(r.Lines[line])), Shortened(r.NormalizedLines[line]))
}

// maxLines limits the lines that are compared, so that a flood of output cannot exhaust memory or
// time. It allows for many debug prints per reply.
func maxLines(expected int) int {
	const perReply, extra = 20, 200
	return perReply*expected + extra
}

// maxLineBytes limits the length of a compared line. A line that reaches the limit is longer than any
// expected line, so the rest of it need not be read.
func maxLineBytes(expected []string) int {
	limit := 4096
	for _, line := range expected {
		limit = max(limit, 2*len(line))
	}
	return limit
}

// splitLines returns up to count lines without \n, each truncated to width bytes.
func splitLines(output []byte, count, width int) []string {
	var lines []string
	for line := range bytes.Lines(output) {
		if len(lines) == count {
			break
		}
		line = bytes.TrimSuffix(line, []byte("\n"))
		lines = append(lines, string(line[:min(len(line), width)]))
	}
	return lines
}

// firstDifference returns the first difference between the expected lines and the compared lines, or nil.
// The compared lines may be normalized, so the result quotes the corresponding printed line instead.
func (f replyFormat) firstDifference(expected, compared, printed []string) *Difference {
	for i := range max(len(expected), len(compared)) {
		switch {
		case i >= len(compared):
			return &Difference{i, expected[i], "", FieldMissing}
		case i >= len(expected):
			return &Difference{i, "", printed[i], fieldExtra}
		case expected[i] != compared[i]:
			return &Difference{i, expected[i], printed[i], f.wrongField(expected[i], compared[i])}
		}
	}
	return nil
}

// wrongField returns the name of the first field that differs, or FieldOtherReply or FieldFormat.
func (f replyFormat) wrongField(expected, actual string) string {
	_, got, isReply := f.parse(actual)
	_, want, _ := f.parse(expected)
	switch {
	case !isReply:
		return FieldFormat
	case got.Shape != want.Shape: // another kind of reply
		return FieldOtherReply
	}
	for i := range want.Values {
		if want.Values[i].Text != got.Values[i].Text {
			return want.Values[i].Name
		}
	}
	return FieldFormat
}

// parse translates a line of output from the track's dialect into the default format, which is that of the
// exercise's handout, and parses it as a reply.
func (f replyFormat) parse(line string) (handout string, parsed reference.Fitted, isReply bool) {
	if handout, isReply = f.model.ReadReply(line); isReply {
		parsed, isReply = f.model.Grammar.Fit(handout)
	}
	return handout, parsed, isReply
}

// normalizeLine normalizes a line and returns the leniencies that it needed. A reply is also
// translated into the handout's format and parsed; for any other line parsed is nil.
func (f replyFormat) normalizeLine(line string) (normalized string, parsed *reference.Fitted, used []Leniency) {
	normalized, found := strings.CutSuffix(line, "\r")
	if found {
		used = append(used, crlfLineEnds)
	}
	if trimmed := strings.TrimRight(normalized, " \t"); trimmed != normalized {
		normalized = trimmed
		used = append(used, trailingBlanks)
	}
	handout, reply, isReply := f.parse(normalized)
	if !isReply {
		return normalized, nil, used
	}
	normalized, unordered := f.sortLists(handout, reply.Values)
	return normalized, &reply, append(used, unordered...)
}

// sortLists sorts the broker lists of a reply into the required order. It returns the rewritten line, and
// updates the parsed values in place. A list with a duplicate or unknown broker is left as it is.
func (f replyFormat) sortLists(line string, values []reference.FittedValue) (inOrder string, used []Leniency) {
	inOrder = line
	for i, value := range values {
		if value.Arg == nil || value.Arg.Kind != reference.Brokers {
			continue
		}
		if sorted := f.sortList(value.Text, value.Arg); sorted != value.Text {
			inOrder = strings.Replace(inOrder, " "+value.Name+"="+value.Text, " "+value.Name+"="+sorted, 1)
			values[i].Text = sorted
			used = append(used, otherOrder(value.Name, f.orderOf(value.Arg)))
		}
	}
	return inOrder, used
}

// sortList returns a list of brokers in the order that the field requires.
func (f replyFormat) sortList(list string, field *reference.Arg) string {
	brokers := f.brokers
	if field.Ascending {
		brokers = slices.Sorted(slices.Values(brokers))
	}
	ids := strings.Split(list, ",")
	inOrder := make([]string, 0, len(ids))
	for _, broker := range brokers {
		if id := strconv.FormatInt(broker, 10); slices.Contains(ids, id) {
			inOrder = append(inOrder, id)
		}
	}
	if len(inOrder) != len(ids) {
		return list
	}
	return strings.Join(inOrder, ",")
}

// orderOf names the order of a list of brokers: by id, or as in the header line that
// lists all brokers.
func (f replyFormat) orderOf(field *reference.Arg) string {
	if field.Ascending {
		return "ascending order"
	}
	for _, line := range f.model.Grammar.Header {
		if slices.ContainsFunc(line.Args, func(a reference.Arg) bool { return a.Kind == reference.Brokers }) {
			return "the order of " + f.model.Word(line.Name)
		}
	}
	return "the order of the header"
}
