package cases

import (
	"bytes"
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// readCommand reads "t=100 VERB ...".
func (r *Reader) readCommand(line []byte) {
	words := r.split(trimAroundSeparators(line))
	// Removing the space after "=" has joined "t= VERB" into one word. Split the original line, so that the error is about
	// the missing time.
	if len(words) < 2 {
		words = r.split(line)
	}
	label, timeText, found := bytes.Cut(words[0], []byte("="))
	if !found || !isKeyword(label, "t") || len(words) < 2 {
		r.failCommand(line)
		return
	}
	time, ok := parseNumber(timeText)
	if !ok {
		r.failUnparsed("give milliseconds "+numberForm+", as in t=130", "the time is %q", timeText)
		return
	}
	if time < r.now {
		r.failUnparsed("t must not decrease", "t=%d comes after t=%d", time, r.now)
		return
	}
	r.now = time
	r.command = reference.Command{Time: time}
	if r.readVerb(&r.command, line, words[1:]) && r.validate(&r.command) {
		r.finishStep()
		r.pending = true
		*r.next = Step{Comments: r.takeComments(), Command: r.command, Line: r.line}
	}
}

// split splits a line at its spaces. The result is valid until the next call.
func (r *Reader) split(line []byte) [][]byte {
	r.words = r.words[:0]
	for word := range bytes.FieldsSeq(line) {
		r.words = append(r.words, word)
	}
	return r.words
}

// isKeyword reports whether word is the keyword, in any letter case.
func isKeyword(word []byte, keyword string) bool { return strings.EqualFold(string(word), keyword) }

// failCommand records that the line is not a command. Later lines are then checked for syntax only.
func (r *Reader) failCommand(line []byte) {
	r.syntaxOnly = true
	if len(r.model.Grammar.Verbs) > maxExamples {
		r.fail(r.exampleFor(line)+"; "+noteAdvice, "%q is not a command", excerpt(line))
		return
	}
	var examples []string
	for _, verb := range r.model.Grammar.Verbs {
		examples = append(examples, `"`+verb.Example+`"`)
	}
	r.fail("write "+textfmt.JoinOr(examples)+"; "+noteAdvice, "%q is not a command", excerpt(line))
}

// maxExamples is the maximum number of example commands that an error shows.
const maxExamples = 3

// exampleFor returns an example of the command that the line mentions, or else a list of
// all commands.
func (r *Reader) exampleFor(line []byte) string {
	var names []string
	for _, verb := range r.model.Grammar.Verbs {
		if bytes.Contains(bytes.ToUpper(line), []byte(" "+verb.Name)) {
			return `write "` + verb.Example + `"`
		}
		names = append(names, verb.Name)
	}
	return "the commands are " + strings.Join(names, ", ") + ", as in " + `"` + r.model.Grammar.Verbs[0].Example + `"`
}

func (r *Reader) readVerb(command *reference.Command, line []byte, words [][]byte) bool {
	for i := range r.model.Grammar.Verbs {
		if verb := &r.model.Grammar.Verbs[i]; isKeyword(words[0], verb.Name) {
			command.Verb = i
			return r.readArgs(command, verb, line, words[1:])
		}
	}
	r.failCommand(line)
	return false
}

func (r *Reader) readArgs(command *reference.Command, verb *reference.Verb, line []byte, words [][]byte) bool {
	for i := range verb.Args {
		arg := &verb.Args[i]
		if arg.Optional && len(words) == 0 {
			command.Args[i] = reference.Missing
			continue
		}
		word, rest, ok := takeWord(arg, reference.SeparatorAfter(verb.Args[i:]), words)
		if !ok {
			r.failCommand(line)
			return false
		}
		if command.Args[i], ok = r.parseArg(verb, arg, word); !ok {
			return false
		}
		words = rest
	}
	if len(words) > 0 {
		r.failCommand(line)
		return false
	}
	return true
}

// takeWord takes the text of one argument from the front of words, and also returns the remaining
// words. It skips the argument's label, such as "offset" in "offset 3". If separator is not empty,
// the argument ends there, and the rest of the word is left for the next argument.
func takeWord(arg *reference.Arg, separator string, words [][]byte) (word []byte, rest [][]byte, ok bool) {
	if arg.Label != "" {
		if len(words) == 0 || !isKeyword(words[0], arg.Label) {
			return nil, nil, false
		}
		words = words[1:]
	}
	if len(words) == 0 {
		return nil, nil, false
	}
	if separator == "" {
		return words[0], words[1:], true
	}
	first, second, found := bytes.Cut(words[0], []byte(separator))
	// Overwriting the caller's slice is safe, because no word is read twice.
	words[0] = second
	return first, words, found
}

// validate reports whether the command may come next in the trace.
func (r *Reader) validate(command *reference.Command) bool {
	if r.syntaxOnly {
		return true
	}
	if problem := r.validator.Check(command); problem != nil {
		r.failUnparsed(problem.Want, "%s", problem.What)
		return false
	}
	r.validator.Take(command) // the validator records the command, because the validity of later ones depends on it
	return true
}

// Try returns why a command could not follow the trace, or nil if it could. Call it after Next has returned false
// without an error. It leaves the reader at the end of the trace, so that trying many commands is cheap.
func (r *Reader) Try(command string) *SyntaxError {
	trial := *r
	trial.validator = checkOnly{r.validator}
	trial.readLine([]byte(command))
	if len(trial.problems) == 0 {
		return nil
	}
	return trial.problems[0]
}

// checkOnly is a validator that does not record the commands that it accepts.
type checkOnly struct{ reference.Validator }

func (checkOnly) Take(*reference.Command) {}
