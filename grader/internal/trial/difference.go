package trial

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// Difference describes the first difference of a wrong answer. It returns nil for any other verdict, because a program
// that was stopped may have lost replies that were still in a buffer.
func (r *Run) Difference() *result.Difference {
	if r.Verdict != result.WrongAnswer || r.FirstDiff == nil {
		return nil
	}
	return r.DifferenceAt(r.FirstDiff.Line, r.FirstDiff.Line, "")
}

// DifferenceAt describes how the outputs differ, starting at r.Expected[expected] and r.Lines[printed]. It aligns the lines
// from there on, to tell a missing, extra or reordered line from a wrong value. It returns nil if the two starting lines are
// the same once they are normalized. If several fields are wrong, it describes the given one, which is named as in the dialect
// and may be "".
func (r *Run) DifferenceAt(expected, printed int, field string) *result.Difference {
	format := replyFormat{r.Trace.Model, r.Trace.Config.Brokers}
	want := format.outputLines(r.Expected[expected:], r.Expected[expected:])
	got := format.outputLines(r.withField(expected, printed, field), r.Lines[printed:])
	if len(want)+len(got) == 0 || len(want) > 0 && len(got) > 0 && want[0].text == got[0].text {
		return nil
	}
	d := &result.Difference{Kind: firstDifferenceKind(want, got)}
	command := r.CommandOf(expected)
	var what, when string
	switch d.Kind {
	case result.DifferenceMissing:
		what = format.nameOf(want[0]) + " is missing"
		d.Title = "the program leaves out " + format.kindOf(want[0])
		when = r.beforeOwnReply(expected, want)
		want, got = want[:1], r.substitute(command, want, got)
		for _, line := range got {
			what += ", and " + format.nameOf(line) + " is printed in its place"
		}
	case result.DifferenceExtra:
		what, command = "there is an extra line", r.commandOfExtra(expected, got[0])
		d.Title = "the program prints " + format.kindOf(got[0]) + " where none is due"
		if got[0].reply != nil {
			what = format.describeExtra(r.NormalizedLines[:printed], want, got)
		}
		want, got = nil, got[:1]
	case result.DifferenceOrder:
		what, d.Rule = "the lines are in the wrong order", r.Trace.Model.Grammar.Order
		d.Title = "the program prints lines in the wrong order"
		count := outOfOrder(want, got)
		want, got = want[:min(count, len(want))], got[:min(count, len(got))]
	default:
		what = format.describeValues(want[0], got[0], field)
		d.Title, d.Field = format.titleOfValues(want[0], got[0], field)
		want, got = want[:1], got[:1]
	}
	d.Step, d.Text = command+1, cmp.Or(when, r.when(command, slices.Concat(want, got)[0]))+what
	if d.Kind == result.DifferenceExtra && expected < len(r.Expected) {
		d.Text = cmp.Or(r.describeUnplaced(expected, command, got[0]), d.Text)
	}
	d.Expected, d.Actual = printedLines(want), printedLines(got)
	d.Before = r.rightLines(command, expected-1, printed-1, -1)
	slices.Reverse(d.Before)
	d.After = r.rightLines(command, expected+len(want), printed+len(got), +1)
	return d
}

// substitute returns the reply that the program has printed in place of the missing line want[0], if any. That is the
// first printed line, if it has a time at which the missing one could be printed, and is due nowhere later.
func (r *Run) substitute(command int, want, got []outputLine) []outputLine {
	if len(got) == 0 || got[0].reply == nil || command < 0 || hasCounterpart(got, want) {
		return nil
	}
	if time := got[0].time(); time < want[0].time() || time > r.Trace.Steps[command].Command.Time {
		return nil
	}
	return got[:1]
}

// describeUnplaced describes an extra line that does not show which command printed it. It returns "" for other lines.
func (r *Run) describeUnplaced(expected, command int, line outputLine) string {
	const what = "there is an extra line"
	switch {
	case line.reply == nil: // any command since the last reply may have printed it
		return "before the reply to " + r.commandName(command) + ", " + what
	case expected == 0 && line.time() == 0 && line.id == "": // the program may not have read a command yet
		return "before the first reply, " + what
	}
	return ""
}

// withField returns the normalized lines from the index printed on. If the first is a reply that cannot be read whole,
// it becomes the expected line with the printed value of the field, so that the difference is about that field.
func (r *Run) withField(expected, printed int, field string) []string {
	lines := r.NormalizedLines[printed:]
	if field == "" || r.Output == nil || printed >= len(r.Output.Replies) || r.Output.Replies[printed].IsComplete {
		return lines
	}
	model := r.Trace.Model
	right, _ := model.ReadReply(r.Expected[expected])
	for label, value := range FieldValues(r.Output.Replies[printed].Text) {
		if model.Word(label) == field {
			line := strings.Replace(right, " "+label+"="+FieldValues(right)[label], " "+label+"="+value, 1)
			return append([]string{model.InDialect(line)}, lines[1:]...)
		}
	}
	return lines
}

// rightLines returns up to three correctly printed lines of a command, as context for a difference. It starts at the given
// indices into the expected and the printed output, and moves backward (direction -1) or forward (+1) while the lines match.
func (r *Run) rightLines(command, expected, printed, direction int) []string {
	const maxLines = 3
	var lines []string
	for len(lines) < maxLines && min(expected, printed) >= 0 && expected < len(r.Expected) && printed < len(r.NormalizedLines) {
		if r.CommandOf(expected) != command || r.Expected[expected] != r.NormalizedLines[printed] {
			break
		}
		lines = append(lines, Shortened(r.Expected[expected]))
		expected, printed = expected+direction, printed+direction
	}
	return lines
}

func printedLines(lines []outputLine) []string {
	texts := []string{}
	for _, line := range lines {
		texts = append(texts, Shortened(line.printed))
	}
	return texts
}

// time returns the time of a reply, or -1 for another line.
func (l outputLine) time() int64 {
	if l.reply == nil {
		return -1
	}
	time, _ := strconv.ParseInt(l.reply.Values[0].Text, 10, 64) // cannot fail: the reply was parsed by the grammar
	return time
}

// commandOfExtra returns the index of the command to which a report attributes an extra line, which the program printed just
// before r.Expected[expected]. It considers the commands from that of the previous expected line to that of this one. Among
// them it picks the last command with the extra line's time, or else the first with a later time.
func (r *Run) commandOfExtra(expected int, line outputLine) int {
	first, last := 0, r.CommandOf(expected)
	if expected > 0 {
		first = r.CommandOf(expected - 1)
	}
	for line.reply != nil && last > first && r.Trace.Steps[last-1].Command.Time >= line.time() && r.Trace.Steps[last].Command.Time > line.time() {
		last--
	}
	return last
}

// when returns the words that begin the description of a difference, and say at which command the line belongs: "after
// COMMAND, " or "before COMMAND, ".
func (r *Run) when(command int, line outputLine) string {
	if command < 0 {
		return ""
	}
	this, name := r.Trace.Steps[command].Command, r.commandName(command)
	// A line with an earlier time than its command is about a deadline that expired before the command.
	if time := line.time(); time >= 0 && time < this.Time {
		return "before " + name + ", "
	}
	return "after " + name + ", "
}

// beforeOwnReply is like [Run.when] for a line that is due at the time of a command, but before that command's own
// reply. It returns "" for any other line. The argument want has the expected lines from the index expected on.
func (r *Run) beforeOwnReply(expected int, want []outputLine) string {
	command := r.CommandOf(expected)
	if command < 0 {
		return ""
	}
	this := r.Trace.Steps[command].Command
	verb := r.Trace.Model.Grammar.Verbs[this.Verb].Name
	own := slices.IndexFunc(want, func(line outputLine) bool { return line.name == verb })
	if own < 1 || r.CommandOf(expected+own) != command || want[0].time() != this.Time {
		return ""
	}
	return "before the reply to " + r.commandName(command) + ", "
}

// commandName returns the name of a command for use in a sentence. That is its verb, if no other command of the trace has the
// same verb. Otherwise it adds the time and, if that is still ambiguous, an ordinal, such as "the 2nd".
func (r *Run) commandName(command int) string {
	this := r.Trace.Steps[command].Command
	sameVerb, sameTime, position := 0, 0, 0
	for i, step := range r.Trace.Steps {
		if step.Command.Verb != this.Verb {
			continue
		}
		sameVerb++
		if step.Command.Time == this.Time {
			sameTime++
		}
		if i == command {
			position = sameTime
		}
	}
	name := r.Trace.Model.Word(r.Trace.Model.Grammar.Verbs[this.Verb].Name)
	switch {
	case sameTime > 1:
		return fmt.Sprintf("the %s %s at t=%d", ordinal(position), name, this.Time)
	case sameVerb > 1:
		return fmt.Sprintf("%s at t=%d", name, this.Time)
	}
	return name
}

func ordinal(n int) string {
	suffix := "th"
	if last := n % 10; 1 <= last && last <= 3 && n%100/10 != 1 {
		suffix = []string{"st", "nd", "rd"}[last-1]
	}
	return strconv.Itoa(n) + suffix
}

// describeExtra says what is wrong with the first printed line, a reply that is not expected at its place. The argument
// earlier has the normalized lines that the program printed before it.
func (f replyFormat) describeExtra(earlier []string, want, got []outputLine) string {
	line := got[0]
	if slices.Contains(earlier, line.text) {
		return f.nameOf(line) + " is repeated"
	}
	if line.id != "" && countLines(want, line.hasSubjectOf) == 1 && countLines(got, line.hasSubjectOf) == 1 && len(got) < maxAligned {
		if due := want[slices.IndexFunc(want, line.hasSubjectOf)].time(); due > line.time() {
			return fmt.Sprintf("%s should not be printed yet; it is due at t=%d", f.nameOf(line), due)
		}
	}
	return f.nameOf(line) + " should not be printed here"
}

// nameOf returns the name of an output line for use in a sentence, such as "the answer to" followed by a command. The name
// includes the request or broker that the line is about, if any.
func (f replyFormat) nameOf(line outputLine) string {
	if line.reply == nil {
		return "a line"
	}
	name := strings.TrimSpace(f.model.Word(line.name) + " " + shortValue(line.id))
	if slices.ContainsFunc(f.model.Grammar.Verbs, func(verb reference.Verb) bool { return verb.Name == line.name }) {
		return "the answer to " + name
	}
	return "the line " + strings.Replace(name, " ", "=", 1)
}

// kindOf is like [replyFormat.nameOf], without the request or broker.
func (f replyFormat) kindOf(line outputLine) string {
	line.id = ""
	return f.nameOf(line)
}

// KindOfReply returns the words for the kind of a reply in the handout's format, such as "the answer to" and a command.
func KindOfReply(model *reference.Model, reply string) string {
	var line outputLine
	if fitted, fits := model.Grammar.Fit(reply); fits {
		line = outputLine{reply: &fitted, name: model.Grammar.Replies[fitted.Shape].Name}
	}
	return replyFormat{model: model}.kindOf(line)
}

// titleOfValues returns the values of Title and Field for a line that was aligned with the expected one.
func (f replyFormat) titleOfValues(want, got outputLine, preferred string) (title, field string) {
	if field := f.wrongFieldOfMalformed(want, got); field != "" {
		return "the program prints a wrong " + f.model.Word(field), field
	}
	if want.reply == nil || got.reply == nil {
		return "the program prints " + f.kindOf(want) + " in the wrong form", ""
	}
	title = "the program gets " + f.kindOf(want) + " wrong"
	if want.reply.Shape != got.reply.Shape || len(wrongValues(want, got)) == 0 {
		return title, ""
	}
	value := want.reply.Values[f.valueToDescribe(want, got, preferred)]
	if value.Arg != nil && value.Arg.Label != "" {
		title = "the program prints a wrong " + f.model.Word(value.Name)
	}
	return title, value.Name
}

// wrongFieldOfMalformed returns the name of a wrong field in a line that is no reply, but has all fields of the
// expected one. It prefers any other field to the HW, and returns "" for other lines.
func (f replyFormat) wrongFieldOfMalformed(want, got outputLine) (name string) {
	if want.reply == nil || got.reply != nil {
		return ""
	}
	wrong := DifferingFields(want.text, got.text)
	for _, value := range want.reply.Values[1:] {
		if slices.Contains(wrong, f.model.Word(value.Name)) && (name == "" || name == reference.LabelHW) {
			name = value.Name
		}
	}
	return name
}

// valueToDescribe returns the position of the wrong value that says most about the fault. That is the field with the preferred
// name if it is wrong, and otherwise the one from which the others follow. A reply lists a cause before its effects, except
// that the HW comes before the lists from which it is computed, such as the ISR.
func (f replyFormat) valueToDescribe(want, got outputLine, preferred string) int {
	wrong, values := wrongValues(want, got), want.reply.Values
	cause := wrong[0]
	for _, i := range wrong {
		if preferred != "" && f.model.Word(values[i].Name) == preferred {
			return i
		}
		isList := values[i].Arg != nil && (values[i].Arg.Kind == reference.Brokers || values[i].Arg.Kind == reference.Custom)
		if isList && values[cause].Name == reference.LabelHW {
			cause = i
		}
	}
	return cause
}

// describeValues says how the printed line got differs from want, the expected line with which it was aligned.
func (f replyFormat) describeValues(want, got outputLine, preferred string) string {
	if field := f.wrongFieldOfMalformed(want, got); field != "" {
		return f.model.Word(field) + " is wrong in " + f.nameOf(want)
	}
	if want.reply == nil || got.reply == nil {
		return f.nameOf(want) + " has the wrong form"
	}
	if want.reply.Shape != got.reply.Shape || len(wrongValues(want, got)) == 0 {
		return f.nameOf(want) + " is wrong"
	}
	at := f.valueToDescribe(want, got, preferred)
	right, printed := want.reply.Values[at], got.reply.Values[at]
	field := f.model.Word(right.Name)
	switch {
	case right.Arg == nil:
		field = "the time"
	case right.Arg.Label == "":
		field = "a field"
	}
	if want.id != "" || right.Arg == nil || right.Arg.Label == "" {
		field += " in " + f.nameOf(want)
	}
	switch {
	case printed.Text == "":
		return fmt.Sprintf("%s is left blank; it should be %s", field, f.inDialect(right.Text))
	case f.inDialect(printed.Text) == f.inDialect(right.Text): // the values differ only in the part that shortValue cuts off
		return field + " has the wrong value"
	}
	return fmt.Sprintf("%s has the wrong value %s; it should be %s", field, f.inDialect(printed.Text), f.inDialect(right.Text))
}

// inDialect returns a value for use in a sentence: translated into the dialect and shortened, or described in words if it is
// empty.
func (f replyFormat) inDialect(value string) string {
	if value == "" {
		return "blank"
	}
	if value == "-" {
		return "- (empty)"
	}
	return shortValue(f.model.Word(value))
}

// shortValue truncates a long value, so that a sentence that quotes it stays short.
func shortValue(value string) string {
	const maxBytes = 40
	return textfmt.Cut(value, maxBytes, "…")
}
