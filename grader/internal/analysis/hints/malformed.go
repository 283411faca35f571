package hints

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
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
		return "the program prints text before a reply on the same line", found
	}
	return fmt.Sprintf("the program prints %q on standard output without a line end", fault.Text), found
}

const promptAdvice = "Debug text and prompts count as output. " +
	"Send debug text to standard error, and read without a prompt"

func repliesOnStderr(r *trial.Run) (string, bool) {
	return "the program prints its replies on standard error, which is not graded", r.Output.Has(tolerant.WrongStream)
}

func repliesUnasked(r *trial.Run) (string, bool) {
	return "the program prints its state after every command", r.Output.Has(tolerant.UnaskedReply)
}

func onlyAtStatus(r *trial.Run) string {
	return "it must do so only for " + r.Trace.Model.Word(tolerant.StateCommand(&r.Trace.Model.Grammar))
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
	return "the program prints too many replies", slices.ContainsFunc(r.Output.Replies[1:len(r.Output.Replies)-1],
		isUnasked)
}

// allOnOneLine detects a program that prints no newline at all, unless another run has several lines.
func allOnOneLine(r *trial.Run) (string, bool) {
	return "the program prints all replies on one line", r.Output.Has(tolerant.MissingNewline)
}

// replyInsideReply detects a reply that another one interrupts, and whose rest follows on a later line. The other
// checks would take its parts for several faults.
func replyInsideReply(r *trial.Run) (string, bool) {
	const problem, maxGap = "the program prints one reply in the middle of another", 20
	if r.Output == nil {
		return "", false
	}
	model := r.Trace.Model
	isReply := func(text string) bool {
		handout, _ := model.ReadReply(strings.TrimRight(text, " \r"))
		_, fits := model.Grammar.Fit(handout)
		return fits
	}
	for i, line := range r.Lines {
		inner := strings.LastIndex(line, model.Word("t")+"=")
		if inner <= 0 || !isReply(line[inner:]) {
			continue
		}
		completes := func(rest string) bool { return rest != "" && isReply(line[:inner]+rest) }
		if slices.ContainsFunc(r.Lines[i+1:min(len(r.Lines), i+maxGap)], completes) {
			return problem, true
		}
	}
	return "", false
}

func noLineEnds(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.MissingNewline)
	switch {
	case !found:
		return "", false
	case r.Hidden:
		return "the program prints several replies on one line", true
	}
	return "the program prints no newline after the reply " + quotedLine(fault.Text), true
}

// formatFault returns the fault of the first reply that could be read, but has the wrong format.
func formatFault(r *trial.Run) (tolerant.Fault, bool) {
	return r.Output.First(tolerant.Separator, tolerant.LetterCase, tolerant.IsRewrite)
}

func formatAdvice(r *trial.Run) string {
	if fault, _ := formatFault(r); !r.Hidden && fault.Field == "" && strings.Contains(fault.Text, `\n`) {
		return "A reply is one line. The last word of an input line keeps its line end, " +
			"unless you remove that, or split the line at all white space"
	}
	return "Names, upper and lower case, blanks and punctuation must be exactly as in the exercise"
}

func wrongFormat(r *trial.Run) (string, bool) {
	fault, found := formatFault(r)
	switch {
	case !found:
		return "", false
	case r.Hidden:
		return "the program prints a reply in the wrong format", true
	}
	printed, right := differingWords(cmp.Or(fault.Field, fault.Text), fault.Want)
	// The value may be wrong as well as its form. The example then expects another value than that in right.
	if d := r.FirstDiff; d != nil && d.Line == fault.Line && !strings.Contains(" "+d.Expected+" ", " "+right+" ") {
		return "the program prints " + quotedLine(printed) + " in the wrong format", true
	}
	return "the program prints " + quotedLine(printed) + " instead of " + quotedLine(right), true
}

// differingWords returns two texts without the words with which both begin and end. It keeps at least one word of each.
func differingWords(a, b string) (string, string) {
	left, right := strings.Split(a, " "), strings.Split(b, " ")
	for len(left) > 1 && len(right) > 1 && left[0] == right[0] && left[1] != "" {
		left, right = left[1:], right[1:]
	}
	for len(left) > 1 && len(right) > 1 && left[len(left)-1] == right[len(right)-1] && left[len(left)-2] != "" {
		left, right = left[:len(left)-1], right[:len(right)-1]
	}
	return strings.Join(left, " "), strings.Join(right, " ")
}

func emptyEntry(r *trial.Run) (string, bool) {
	fault, _ := r.Output.First(tolerant.Separator, tolerant.UnreadableValue)
	label, list, _ := strings.Cut(fault.Field, "=")
	if !slices.Contains(strings.Split(list, ","), "") || !strings.Contains(list, ",") || !isList(r, label) {
		return "", false
	}
	if r.Hidden {
		return "the program prints a list with an empty entry", true
	}
	return "the program prints " + quotedLine(fault.Field) + ", which has an empty entry", true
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
		return "the program prints NaN, undefined, null or the like in place of a value", true
	}
	return "the program prints `" + value + "` in place of a value", true
}

func strayValueAdvice(r *trial.Run) string {
	fault, _ := r.Output.First(tolerant.UnreadableValue)
	if fault.Stray == "" || r.Hidden {
		return ""
	}
	return "The line before it is " + quotedLine(fault.Stray) + ". Is the value printed instead of returned?"
}

func missingField(r *trial.Run) (string, bool) {
	fault, found := incompleteReply(r, tolerant.MissingField)
	if r.Hidden {
		return "the program leaves a field out of a reply", found
	}
	return "the program leaves " + strings.Join(fault.Labels, "= and ") + "= out of a reply", found
}

func unreadableValue(r *trial.Run) (string, bool) {
	fault, found := incompleteReply(r, tolerant.UnreadableValue)
	if !found || r.Hidden {
		return notWellFormed, found
	}
	return "the program prints " + quotedLine(cmp.Or(fault.Field, fault.Text)) + ", which is malformed", true
}

const notWellFormed = "the program prints a line that is not a well-formed reply"

func wellFormedAdvice(r *trial.Run) string {
	if r.Hidden {
		return ""
	}
	fault, _ := r.Output.First(tolerant.UnreadableValue)
	for _, right := range slices.Concat(r.Expected[min(fault.Line, len(r.Expected)):], r.Expected) {
		for _, label := range fault.Labels {
			if value, has := trial.FieldValues(right)[label]; has {
				return "a well-formed field looks like " + quotedLine(label+"="+value)
			}
		}
	}
	return "compare it with the expected line"
}

// lineInPlaceOfReply detects a line that is no reply, in a run that lacks replies.
func lineInPlaceOfReply(r *trial.Run) (string, bool) {
	fault, found := r.Output.First(tolerant.ExtraLine)
	found = found && r.Verdict == result.WrongAnswer
	if r.Hidden {
		return notWellFormed, found
	}
	return "the program prints " + quotedLine(fault.Text) + ", which is not a reply", found
}

// explainsOtherLines reports whether a run gets a more specific hint than that of [lineInPlaceOfReply].
func explainsOtherLines(r *trial.Run) bool {
	_, isDebugPrint := debugPrint(r)
	return isDebugPrint || r.Output.Has(tolerant.MissingField, tolerant.UnreadableValue)
}
