package hints

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/tolerant"
	"isrgrade/reference"
)

// The checks in this file put the faults of output that package tolerant has found into words; see [check]. None of
// them quotes the output of a hidden case, which could leak its input.

// debugPrint detects a line that is not meant as a reply. The run must have enough replies without it.
func debugPrint(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.ExtraLine)
	found = found && r.HasAllReplies()
	if r.Hidden {
		return "some lines on standard output are not replies", found
	}
	return "the program prints " + quotedLine(fault.Text) + " on standard output, which is not a reply", found
}

func quotedLine(line string) string {
	if line == "" {
		return "an empty line"
	}
	return "`" + trial.Shortened(line) + "`"
}

// debugAdvice returns the advice on debug prints, given the runs without their faults of output.
func debugAdvice(runs []trial.Run) string {
	const advice = "Remove debug prints, or send them to standard error"
	switch {
	case slices.ContainsFunc(runs, trial.IsFailure):
		return advice + ". The program also fails without them; the diagnosis looks only at its other lines"
	case slices.ContainsFunc(runs, func(r trial.Run) bool { return r.IsRewritten() }):
		return advice
	}
	return advice + ". Its other lines are right"
}

func printsPrompt(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.Prompt)
	if r.Hidden {
		return `the program prints text before a reply on the same line (a prompt, as in input("> ")?); ` +
			"standard output is for replies alone", found
	}
	const text = `the program prints %q on standard output before it reads or answers, as the prompt of input("…") ` +
		"or a print without a line end does; that counts as output. Read without a prompt, and send debug text to " +
		"standard error"
	return fmt.Sprintf(text, fault.Text), found
}

func repliesOnStderr(r *trial.Run) (string, bool) {
	return "the program prints its replies on standard error, which is not graded", r.Output.Has(tolerant.WrongStream)
}

func repliesUnasked(r *trial.Run) (string, bool) {
	status := r.Trace.Model.Word(tolerant.StateCommand(&r.Trace.Model.Grammar))
	return "the program prints its state after every command; it must do so only for " + status,
		r.Output.Has(tolerant.UnaskedReply)
}

// repliesToSilentCommand detects a surplus reply at a time when no command asks for one, as from a program that also
// prints its state after one other kind of command. A surplus first or last reply has a hint of its own.
func repliesToSilentCommand(r *trial.Run) (string, bool) {
	if r.Output == nil || !r.HasFixedReplyCount() || len(r.Output.Replies) <= max(len(r.Expected), 2) {
		return "", false
	}
	asks := map[string]bool{} // by the time of each command
	for _, step := range r.Trace.Steps {
		time := strconv.FormatInt(step.Command.Time, 10)
		asks[time] = asks[time] || r.Trace.Model.Grammar.Verbs[step.Command.Verb].Speaks
	}
	isUnasked := func(reply tolerant.Reply) bool {
		time, _ := reply.Value("t")
		isAsked, hasCommand := asks[time]
		return reply.IsComplete && hasCommand && !isAsked
	}
	problem := "the program prints too many replies; it must print " + requiredOutput(r)
	return problem, slices.ContainsFunc(r.Output.Replies[1:len(r.Output.Replies)-1], isUnasked)
}

// allOnOneLine detects a program that prints no newline at all, unless another run has several lines.
func allOnOneLine(r *trial.Run) (string, bool) {
	return "all replies are on one line", r.Output.Has(tolerant.MissingNewline)
}

func noLineEnds(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.MissingNewline)
	switch {
	case !found:
		return "", false
	case r.Hidden:
		return "several replies are on one line", true
	}
	return "no newline follows the reply " + quotedLine(fault.Text) + ", so several replies are on one line", true
}

// formatFault returns the fault of the first reply that could be read, but has the wrong format.
func formatFault(r *trial.Run) (tolerant.Fault, bool) {
	return r.Output.First(tolerant.Separator, tolerant.LetterCase, tolerant.Spelling)
}

func wrongFormat(r *trial.Run) (string, bool) {
	const rule = "names, upper and lower case, blanks and punctuation must be exactly as in the exercise"
	fault, found := formatFault(r)
	switch {
	case !found:
		return "", false
	case r.Hidden:
		return "a reply has the wrong format: " + rule, true
	case fault.Field != "":
		return malformedField(fault.Field, fault.Want), true
	case fault.Line < len(r.Expected) && fault.Want == r.Expected[fault.Line]:
		return "on this line the values are right, the format is not: " + rule, true
	}
	return "the reply " + quotedLine(fault.Text) + " has the wrong format: " + rule, true
}

func malformedField(printed, wellFormed string) string {
	return quotedLine(printed) + " is malformed; a well-formed field looks like " + quotedLine(wellFormed)
}

func emptyEntry(r *trial.Run) (string, bool) {
	fault, _ := r.Output.First(tolerant.Separator, tolerant.UnreadableValue)
	label, list, _ := strings.Cut(fault.Field, "=")
	if !slices.Contains(strings.Split(list, ","), "") || !strings.Contains(list, ",") || !isList(r, label) {
		return "", false
	}
	if r.Hidden {
		return "a list has an empty entry", true
	}
	return quotedLine(fault.Field) + " has an empty entry", true
}

func isList(r *trial.Run, label string) bool {
	model := r.Trace.Model
	isField := func(field reference.Arg) bool { return field.Kind.IsList() && model.Word(field.Label) == label }
	return slices.ContainsFunc(model.Grammar.Replies, func(shape reference.Shape) bool {
		return slices.ContainsFunc(shape.Fields, isField)
	})
}

// incompleteReply returns a fault of the given kind that leaves a reply incomplete. It ignores a last line that was cut
// off when the program crashed or was stopped.
func incompleteReply(r *trial.Run, kind tolerant.Kind) (tolerant.Fault, bool) {
	fault, found := r.Output.First(kind)
	isCut := r.EndedBadly() && fault.Line >= len(r.Lines)-1 && slices.Contains(r.Leniencies, trial.NoLastNewline)
	return fault, found && !isCut
}

// nonValue matches what languages print for a value that is missing or is not a number.
var nonValue = regexp.MustCompile(`\b(NaN|nan|Infinity|inf|undefined|null|None|nil)\b`)

func notAValue(r *trial.Run) (string, bool) {
	fault, found := incompleteReply(r, tolerant.UnreadableValue)
	value := nonValue.FindString(cmp.Or(fault.Field, fault.Text))
	if !found || value == "" {
		return "", false
	}
	if r.Hidden {
		return "a reply has NaN, undefined, null or the like in place of a value", true
	}
	text := "the reply " + quotedLine(fault.Text) + " has `" + value + "` in place of a value"
	if fault.Stray != "" {
		text += ", and " + quotedLine(fault.Stray) + " is on the line before it. Is the value printed instead of returned?"
	}
	return text, true
}

func missingField(r *trial.Run) (string, bool) {
	fault, found := incompleteReply(r, tolerant.MissingField)
	if r.Hidden {
		return "a field is missing in a line", found
	}
	are := "is"
	if len(fault.Labels) > 1 {
		are = "are"
	}
	const text = "%s= %s missing from the line; print every field, in the order that the exercise specifies"
	return fmt.Sprintf(text, strings.Join(fault.Labels, "= and "), are), found
}

func unreadableValue(r *trial.Run) (string, bool) {
	fault, found := incompleteReply(r, tolerant.UnreadableValue)
	if !found || r.Hidden {
		return "a line is not a well-formed reply", found
	}
	for _, right := range slices.Concat(r.Expected[min(fault.Line, len(r.Expected)):], r.Expected) {
		for _, label := range fault.Labels {
			if value, has := trial.FieldValues(right)[label]; has {
				return malformedField(fault.Field, label+"="+value), true
			}
		}
	}
	return "the reply " + quotedLine(fault.Text) + " is malformed; compare it with the expected line", true
}

// lineInPlaceOfReply detects a line that is no reply, in a run that lacks replies.
func lineInPlaceOfReply(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.ExtraLine)
	found = found && r.Verdict == result.WrongAnswer
	if r.Hidden {
		return "a line is not a well-formed reply", found
	}
	return quotedLine(fault.Text) + " is not a reply", found
}

// explainsOtherLines reports whether a run gets a more specific hint than that of [lineInPlaceOfReply].
func explainsOtherLines(r *trial.Run) bool {
	_, isDebugPrint := debugPrint(r)
	return isDebugPrint || r.Output.Has(tolerant.MissingField, tolerant.UnreadableValue)
}
