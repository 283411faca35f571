// Package residual describes what is wrong with a program beyond its named mistakes.
package residual

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// Divergence is the first line of a run's output that differs from what the diagnosed mistakes predict.
type Divergence struct {
	Line   int      // the index of the line in the output
	Fields []string // the names of the fields that differ
	// lines holds the line at Line and those after it, for as long as each printed line corresponds to the predicted one.
	lines   []wrongLine
	grammar *reference.Grammar
	printed map[string]string // the fields of the line at Line
	after   string            // the command before the one that this line answers
}

// wrongLine holds the predicted and the printed fields of one line.
type wrongLine struct{ predicted, printed map[string]string }

// Describe summarizes what the divergences of several runs have in common. If fields is not nil, the description is
// about one of those fields. It returns nil if no such field is wrong.
func Describe(all []Divergence, fields []string) *result.Residual {
	summary := &result.Residual{Cases: len(all)}
	count := map[string]int{}
	for _, d := range all {
		for _, field := range d.Fields {
			if count[field]++; count[field] > summary.Times && (fields == nil || slices.Contains(fields, field)) {
				summary.Field, summary.Times = field, count[field]
			}
		}
	}
	if summary.Times == 0 {
		return nil
	}
	var lines []wrongLine
	for _, d := range all {
		lines = append(lines, slices.DeleteFunc(slices.Clone(d.lines), func(l wrongLine) bool { return l.predicted[summary.Field] == l.printed[summary.Field] })...)
	}
	all = slices.DeleteFunc(all, func(d Divergence) bool { return !d.isWrongIn(summary.Field) })
	summary.Times = len(all)
	summary.After = commonValue(all, func(d Divergence) string { return d.after })
	summary.Always = alwaysEqual(all, summary.Field)
	if len(lines) > 0 {
		summary.Direction = commonValue(lines, func(l wrongLine) string { return l.direction(summary.Field, isQuantity(all[0].grammar, summary.Field)) })
	}
	return summary
}

// alwaysEqual returns another field that is printed with the same value as field in all divergences, or "".
func alwaysEqual(all []Divergence, field string) string {
	for _, name := range slices.Sorted(maps.Keys(all[0].printed)) {
		differs := func(d Divergence) bool { return d.printed[name] != d.printed[field] }
		if name != field && !slices.ContainsFunc(all, differs) {
			return name
		}
	}
	return ""
}

// noCommand is Residual.After if the wrong line answers the first command.
const noCommand = "nothing"

// commandBefore returns the name of the command that precedes the one with the given index.
func commandBefore(trace *cases.Trace, at int) string {
	if at == 0 {
		return noCommand
	}
	return trace.Model.Grammar.Verbs[trace.Steps[at-1].Command.Verb].Name
}

// isWrongIn reports whether the given field is wrong in the divergence's line. If the line answers another command than
// expected, its time field counts as wrong.
func (d Divergence) isWrongIn(field string) bool {
	return slices.Contains(d.Fields, field) || field == timeOfReply && slices.Contains(d.Fields, answeredCommand)
}

// FirstDivergence returns the first line of a run that differs from the predicted lines, if there is one.
func FirstDivergence(run *trial.Run, predicted []string) (Divergence, bool) {
	printed, aligned := handoutLines(run)
	at := 0
	for at < len(predicted) && at < len(printed) && predicted[at] == printed[at] {
		at++
	}
	if !aligned || at >= len(predicted) || at >= len(printed) {
		return Divergence{}, false
	}
	differing := differingFields(predicted[at], printed[at])
	// differingFields sees only NAME=VALUE fields. If the wrong value is printed without a name, take the name of its field
	// from the run's own comparison.
	if diff := run.FirstDiff; differing[0] == kindOfReply && diff != nil && diff.Line == at && diff.IsInField() {
		differing = []string{diff.Field}
	}
	if slices.Equal(slices.Sorted(slices.Values(predicted)), slices.Sorted(slices.Values(printed))) {
		differing = []string{orderOfReplies}
	}
	first := Divergence{Line: at, Fields: differing, grammar: &run.Trace.Model.Grammar}
	first.printed = trial.FieldValues(printed[at])
	first.after = commandBefore(run.Trace, run.CommandOf(at))
	for i := at; i < min(len(predicted), len(printed)); i++ {
		line := wrongLine{trial.FieldValues(predicted[i]), trial.FieldValues(printed[i])}
		if i > at && (!slices.Equal(trial.FieldNames(predicted[i]), trial.FieldNames(printed[i])) || len(predicted) != len(printed)) {
			break // the lines no longer correspond
		}
		first.lines = append(first.lines, line)
	}
	return first, true
}

// handoutLines returns the program's output, translated into the default format, which is that of the
// exercise's handout. A malformed line counts as a reply if it has the right field names, for example with
// the value None. If there is any other line, the lines can no longer be matched with commands, and the
// boolean result is false.
func handoutLines(r *trial.Run) (lines []string, aligned bool) {
	if len(r.Replies) >= len(r.NormalizedLines) { // every line is a well-formed reply
		return r.Replies, true
	}
	model := r.Trace.Model
	for i, line := range r.NormalizedLines {
		if i >= len(r.Expected) || !slices.Equal(trial.FieldNames(line), trial.FieldNames(r.Expected[i])) {
			return nil, false
		}
		// Translate the expected reply, and put the printed values into it. Word gives a field's printed name.
		expected, _ := model.ReadReply(r.Expected[i])
		got, want, words := trial.FieldValues(line), trial.FieldValues(r.Expected[i]), strings.Fields(expected)
		for k, word := range words {
			if name, _, _ := strings.Cut(word, "="); got[model.Word(name)] != want[model.Word(name)] {
				words[k] = name + "=" + got[model.Word(name)]
			}
		}
		lines = append(lines, strings.Join(words, " "))
	}
	return lines, true
}

// differingFields returns the fields in which two replies differ, or one of the pseudo-fields below.
func differingFields(predicted, printed string) []string {
	differing := trial.DifferingFields(predicted, printed)
	switch {
	case len(differing) == 0:
		return []string{kindOfReply}
	case len(differing) > 1 && differing[0] == timeOfReply:
		return []string{answeredCommand}
	default:
		return differing
	}
}

// timeOfReply is the name of the first field of every reply.
const timeOfReply = "t"

// Pseudo-fields, for differences that are not in a named field.
const (
	kindOfReply     = "the kind of reply"            // another reply or keyword was expected
	answeredCommand = "the command that is answered" // an earlier reply is extra or missing
	orderOfReplies  = "the order of the replies"     // the right replies in the wrong order
)

// isQuantity reports whether a field holds an amount, rather than ids or a list.
func isQuantity(grammar *reference.Grammar, field string) bool {
	amounts := []reference.Kind{reference.Millis, reference.Count, reference.Offset, reference.Epoch}
	return field == timeOfReply || slices.ContainsFunc(grammar.Replies, func(shape reference.Shape) bool {
		return slices.ContainsFunc(shape.Fields, func(arg reference.Arg) bool { return arg.Label == field && slices.Contains(amounts, arg.Kind) })
	})
}

// direction describes how the field's printed value differs from the predicted one. Lists are compared by
// length.
func (l wrongLine) direction(field string, quantity bool) string {
	predicted, printed := l.predicted[field], l.printed[field]
	predictedNumber, predictedErr := strconv.ParseInt(predicted, 10, 64)
	printedNumber, printedErr := strconv.ParseInt(printed, 10, 64)
	areNumbers := predictedErr == nil && printedErr == nil
	extraElements := strings.Count(printed, ",") - strings.Count(predicted, ",")
	switch {
	case quantity && areNumbers && printedNumber > predictedNumber:
		return "too high"
	case quantity && areNumbers && printedNumber < predictedNumber:
		return "too low"
	case extraElements > 0:
		return "too many"
	case extraElements < 0:
		return "too few"
	default:
		return ""
	}
}

// commonValue returns the value of the elements if they all have the same one, and "" otherwise.
func commonValue[T any](all []T, value func(T) string) string {
	first := value(all[0])
	if slices.ContainsFunc(all, func(element T) bool { return value(element) != first }) {
		return ""
	}
	return first
}
