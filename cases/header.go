package cases

import (
	"bytes"
	"slices"
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// readHeader reads the next line of the header.
func (r *Reader) readHeader(line []byte) {
	want := &r.model.Grammar.Header[r.headersRead]
	word, rest, _ := bytes.Cut(line, []byte(" "))
	if !isKeyword(word, want.Name) {
		r.fail(r.headerAdvice(), "found %q where the header line %s belongs", excerpt(line), want.Name)
		r.lacksHeader = true
		r.headersRead, r.stopped = len(r.model.Grammar.Header), true
		return
	}
	r.headersRead++
	r.intro = append(r.intro, r.takeComments()...)
	problemsBefore := len(r.problems)
	r.readHeaderArgs(want, trimAroundSeparators(bytes.TrimSpace(rest)))
	r.syntaxOnly = r.syntaxOnly || len(r.problems) > problemsBefore
	if r.headersRead == len(r.model.Grammar.Header) && !r.syntaxOnly {
		r.beginValidator()
	}
}

func (r *Reader) headerAdvice() string {
	var names []string
	for _, line := range r.model.Grammar.Header {
		names = append(names, line.Name)
	}
	return "start with " + textfmt.JoinAnd(names) + ", in this order"
}

// noteAdvice is for text that may be a note, as the lesson has beside its commands. Only the author knows if it is one.
const noteAdvice = "put # before a note"

// HeaderAdvice returns lines with a whole header, ready to paste, if [Reader.Header] has missed a line, and otherwise
// "". The rest of such a file is not read, so the advice also covers the likeliest next error.
func (r *Reader) HeaderAdvice() string {
	if !r.lacksHeader {
		return ""
	}
	lines := []string{"Begin the trace with this header, with your own values, and " + noteAdvice + ":"}
	for _, line := range r.model.Grammar.Header {
		lines = append(lines, r.model.InDialect(line.Example))
	}
	return strings.Join(lines, "\n")
}

// beginValidator passes the complete header to the input validator, which checks the commands against it.
func (r *Reader) beginValidator() {
	if slices.ContainsFunc(r.model.Grammar.Verbs, hasNames) {
		r.config.Names = &reference.NameTable{}
	}
	if problem := r.validator.Begin(&r.config); problem != nil {
		r.failUnparsed(problem.Want, "%s", problem.What)
	}
}

// hasNames reports whether a command has an argument that is a name, such as the record m1.
func hasNames(verb reference.Verb) bool {
	return slices.ContainsFunc(verb.Args, func(arg reference.Arg) bool { return arg.Kind == reference.Name })
}

// readHeaderArgs reads the text after a header line's name.
func (r *Reader) readHeaderArgs(want *reference.HeaderLine, rest []byte) {
	if want.Args[0].Kind == reference.Brokers {
		r.readBrokers(want, rest)
		return
	}
	words := bytes.Fields(rest)
	for i := range want.Args {
		arg := &want.Args[i]
		const noSeparator = ""
		word, laterWords, ok := takeWord(arg, noSeparator, words)
		if !ok {
			r.failHeader(want, arg, rest)
			return
		}
		value, ok := r.parseScalar(arg, word)
		if !ok {
			r.failHeader(want, arg, rest)
			return
		}
		r.config.Numbers = append(r.config.Numbers, value)
		words = laterWords
	}
	if len(words) > 0 {
		advice := adviceFor(&want.Args[len(want.Args)-1], want.Example)
		r.fail(advice+"; "+noteAdvice, "%s is %q", want.Name, rest)
	}
}

func (r *Reader) failHeader(want *reference.HeaderLine, arg *reference.Arg, rest []byte) {
	r.fail(adviceFor(arg, want.Example), "%s is %q", want.Name, rest)
}

// readBrokers reads the header's list of broker ids. In some tracks each id is followed by a second
// number, as in 5@50, where 50 is the broker's epoch.
func (r *Reader) readBrokers(want *reference.HeaderLine, rest []byte) {
	advice := adviceFor(&want.Args[0], want.Example)
	if len(rest) == 0 {
		r.fail(advice, "%s lists no broker", want.Name)
	}
	for word := range bytes.FieldsSeq(rest) {
		if len(want.Args) > 1 {
			separator, minEpoch := want.Args[1].Joint, want.Args[1].Min
			idText, epochText, joined := bytes.Cut(word, []byte(separator))
			epoch, ok := parseNumber(epochText)
			if !joined || !ok || epoch < minEpoch {
				r.fail(advice, "%q is not a broker id with its number", word)
				return
			}
			word = idText
			r.config.Lives = append(r.config.Lives, epoch) // Lives holds the broker epochs
		}
		id, ok := parseNumber(word)
		if !ok {
			r.fail(advice+"; "+noteAdvice, "%q is not a broker id", word)
			return
		}
		if slices.Contains(r.config.Brokers, id) {
			r.fail(advice, "broker %d is listed twice", id)
			return
		}
		r.config.Brokers = append(r.config.Brokers, id)
	}
}
