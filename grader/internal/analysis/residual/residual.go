// Package residual describes what is wrong with a program beyond its named mistakes.
package residual

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/reference"
)

// Description summarizes what the divergences of several runs have in common. See [Divergence].
type Description struct {
	Cases     int    // the number of runs with a divergence
	Field     string // the output field that is wrong most often
	Times     int    // the number of runs in which Field is wrong
	Direction string // "too high", "too low", "too many" or "too few", if all wrong lines agree
}

// Divergence is the first line of a run's output that differs from what the diagnosed mistakes predict.
type Divergence struct {
	Line   int      // the index of the line in the output
	Fields []string // the names of the fields that differ
	// lines holds that line, and the later wrong lines that answer the same commands as predicted.
	lines   []wrongLine
	grammar *reference.Grammar
}

// wrongLine holds the predicted and the printed fields of one line.
type wrongLine struct{ wanted, got map[string]string }

// Describe summarizes divergences. If the list wanted is not nil, the description is about one of the
// fields in that list, and its Times is 0 if none of those fields is wrong.
func Describe(all []Divergence, wanted []string) Description {
	r := Description{Cases: len(all)}
	count := map[string]int{}
	for _, one := range all {
		for _, field := range one.Fields {
			if count[field]++; count[field] > r.Times && (wanted == nil || slices.Contains(wanted, field)) {
				r.Field, r.Times = field, count[field]
			}
		}
	}
	if r.Times == 0 {
		return r
	}
	var lines []wrongLine
	for _, one := range all {
		lines = append(lines, slices.DeleteFunc(slices.Clone(one.lines), func(l wrongLine) bool { return l.wanted[r.Field] == l.got[r.Field] })...)
	}
	all = slices.DeleteFunc(all, func(one Divergence) bool { return !one.isWrongIn(r.Field) })
	r.Times = len(all)
	if len(lines) > 0 {
		r.Direction = shared(lines, func(l wrongLine) string { return l.direction(r.Field, isQuantity(all[0].grammar, r.Field)) })
	}
	return r
}

// isWrongIn reports whether the field differs. A reply to another command has a wrong time too.
func (p Divergence) isWrongIn(field string) bool {
	return slices.Contains(p.Fields, field) || field == timeOfReply && slices.Contains(p.Fields, answeredCommand)
}

// FirstDivergence returns the first line of a run that differs from the predicted lines in the argument
// wanted, if there is one.
func FirstDivergence(run *trial.Run, wanted []string) (Divergence, bool) {
	got, aligned := handoutLines(run)
	at := 0
	for at < len(wanted) && at < len(got) && wanted[at] == got[at] {
		at++
	}
	if !aligned || at >= len(wanted) || at >= len(got) {
		return Divergence{}, false
	}
	differing := differingFields(wanted[at], got[at])
	if slices.Equal(slices.Sorted(slices.Values(wanted)), slices.Sorted(slices.Values(got))) {
		differing = []string{orderOfReplies}
	}
	first := Divergence{Line: at, Fields: differing, grammar: &run.Trace.Model.Grammar}
	for i := at; i < min(len(wanted), len(got)); i++ {
		line := wrongLine{trial.FieldValues(wanted[i]), trial.FieldValues(got[i])}
		if i > at && (!slices.Equal(trial.FieldNames(wanted[i]), trial.FieldNames(got[i])) || len(wanted) != len(got)) {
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
	if len(r.Replies) >= len(r.Canonical) {
		return r.Replies, true
	}
	model := r.Trace.Model
	for i, line := range r.Canonical {
		if i >= len(r.Expected) || !slices.Equal(trial.FieldNames(line), trial.FieldNames(r.Expected[i])) {
			return nil, false
		}
		right, _ := model.ReadReply(r.Expected[i])
		got, want, words := trial.FieldValues(line), trial.FieldValues(r.Expected[i]), strings.Fields(right)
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
func differingFields(wanted, got string) []string {
	if !slices.Equal(trial.FieldNames(wanted), trial.FieldNames(got)) {
		return []string{kindOfReply}
	}
	var differing []string
	values := trial.FieldValues(got)
	for word := range strings.FieldsSeq(wanted) {
		if name, value, named := strings.Cut(word, "="); named && values[name] != value {
			differing = append(differing, name)
		}
	}
	switch {
	case len(differing) == 0:
		return []string{kindOfReply}
	case len(differing) > 1 && differing[0] == timeOfReply:
		return []string{answeredCommand}
	default:
		return differing
	}
}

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

// direction describes how the field's value differs from the wanted one.
func (l wrongLine) direction(field string, quantity bool) string {
	wanted, got := l.wanted[field], l.got[field]
	if a, b, numbers := twoNumbers(wanted, got); quantity && numbers && a < b {
		return "too high"
	} else if quantity && numbers && a > b {
		return "too low"
	}
	more, fewer := strings.Count(got, ","), strings.Count(wanted, ",")
	switch {
	case more > fewer:
		return "too many"
	case more < fewer:
		return "too few"
	default:
		return ""
	}
}

func twoNumbers(a, b string) (first, second int64, ok bool) {
	_, errA := fmt.Sscanf(a+" ", "%d ", &first)
	_, errB := fmt.Sscanf(b+" ", "%d ", &second)
	return first, second, errA == nil && errB == nil && !strings.Contains(a+b, ",")
}

// The function shared applies the given function to each element. It returns the result if it is always
// the same, and "" otherwise.
func shared[T any](all []T, of func(T) string) string {
	first := of(all[0])
	if slices.ContainsFunc(all, func(one T) bool { return of(one) != first }) {
		return ""
	}
	return first
}
