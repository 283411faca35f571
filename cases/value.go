package cases

import (
	"bytes"
	"math"
	"slices"
	"strconv"
	"strings"

	"isrgrade/internal/textfmt"
	"isrgrade/reference"
)

// numberForm describes a valid number in error messages.
const numberForm = "from 0 to 2^63-1, digits alone, no leading zero"

// parseNumber reads a number as traces write it: digits alone, no sign, no leading
// zero, at most 2^63-1.
func parseNumber(word []byte) (int64, bool) {
	if len(word) == 0 || len(word) > 1 && word[0] == '0' || len(word) > len("9223372036854775807") {
		return 0, false
	}
	n := uint64(0)
	for _, c := range word {
		if c < '0' || c > '9' {
			return 0, false
		}
		n = n*10 + uint64(c-'0')
	}
	return int64(n), n <= math.MaxInt64
}

// parseArg parses one argument of a command, or records a problem.
func (r *Reader) parseArg(verb *reference.Verb, arg *reference.Arg, word []byte) (int64, bool) {
	if r.syntaxOnly && (arg.Kind == reference.Broker || arg.Kind == reference.Brokers) {
		return 0, true // after an earlier error, the header's list of brokers may be incomplete
	}
	switch arg.Kind {
	case reference.Broker:
		return r.parseBroker(verb, arg, word)
	case reference.Brokers:
		return r.parseBrokers(verb, arg, word)
	default:
		value, ok := r.parseScalar(arg, word)
		if !ok {
			r.failUnparsed(adviceFor(arg, verb.Example), "%s %q", errorSubject(verb, arg), word)
		}
		return value, ok
	}
}

// errorSubject returns the start of an error message about an argument.
func errorSubject(verb *reference.Verb, arg *reference.Arg) string {
	if arg.Label == "" {
		return verb.Name + " is given"
	}
	return "the value of " + arg.Label + " is"
}

// parseScalar parses an argument that is a choice, a name or a number.
func (r *Reader) parseScalar(arg *reference.Arg, word []byte) (int64, bool) {
	switch arg.Kind {
	case reference.Choice:
		i := slices.IndexFunc(arg.Words, func(choice string) bool { return isKeyword(word, choice) })
		return int64(i), i >= 0
	case reference.Name:
		return r.parseName(word)
	default:
		n, ok := parseNumber(word)
		return n, ok && n >= arg.Min
	}
}

// parseName parses a word of letters and digits, and returns its number in the trace's name table.
func (r *Reader) parseName(word []byte) (int64, bool) {
	if !reference.IsName(string(word)) {
		return 0, false
	}
	// After an invalid header, the reader goes on only to find further errors, and has no table in which to store the name.
	if r.config.Names == nil {
		return 0, true
	}
	return r.config.Names.Add(string(word)), true
}

// parseBroker reads a broker's id, and returns its index in the header's list of brokers.
func (r *Reader) parseBroker(verb *reference.Verb, arg *reference.Arg, word []byte) (int64, bool) {
	id, ok := parseNumber(word)
	if !ok {
		r.failUnparsed(adviceFor(arg, verb.Example), "%q is not a broker id", word)
		return 0, false
	}
	index := slices.Index(r.config.Brokers, id)
	if index < 0 {
		r.failUnparsed(adviceFor(arg, verb.Example), "broker %d is not in %s", id, r.brokerLineName())
		return 0, false
	}
	return int64(index), true
}

// brokerLineName returns the name of the header line that lists the brokers.
func (r *Reader) brokerLineName() string {
	for _, line := range r.model.Grammar.Header {
		if line.Args[0].Kind == reference.Brokers {
			return line.Name
		}
	}
	return "the header"
}

// parseBrokers reads a list of ids such as "5,6,7", and returns their indices packed into one number.
func (r *Reader) parseBrokers(verb *reference.Verb, arg *reference.Arg, word []byte) (int64, bool) {
	var indices []int
	for id := range bytes.SplitSeq(word, []byte(",")) {
		index, ok := r.parseBroker(verb, arg, id)
		if !ok {
			return 0, false
		}
		if slices.Contains(indices, int(index)) {
			r.failUnparsed(adviceFor(arg, verb.Example), "broker %s is listed twice", id)
			return 0, false
		}
		indices = append(indices, int(index))
	}
	return reference.PackBrokers(indices...), true
}

// adviceFor returns the part of an error message that tells the user how to correct an invalid
// argument.
func adviceFor(arg *reference.Arg, example string) string {
	if arg.Want != "" { // the grammar gives specific advice for this argument
		return arg.Want
	}
	asInExample := `, as in "` + example + `"`
	switch arg.Kind {
	case reference.Choice:
		return "give " + textfmt.JoinOr(arg.Words) + asInExample
	case reference.Name:
		return "give a word of letters and digits" + asInExample
	case reference.Broker:
		return "give the id of a broker that the header lists" + asInExample
	case reference.Brokers:
		return "list ids of brokers, each once" + asInExample
	default:
		form := strings.Replace(numberForm, "from 0", "from "+strconv.FormatInt(arg.Min, 10), 1)
		return "give a number " + form + asInExample
	}
}
