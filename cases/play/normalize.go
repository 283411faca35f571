package play

import (
	"slices"
	"strconv"
	"strings"

	"isrgrade/reference"
)

// A word is a field or a keyword in an answer to the quiz.
type word struct {
	typed string
	// normal is the form in which words are compared. It is "" for the time of the command, which may be omitted.
	normal string
}

// normalize returns the lines of an answer in the form in which answers are compared.
func (item *quizItem) normalize(lines []string) string { return normalText(item.read(lines)) }

// read splits the lines of an answer into words, and drops the lines that say nothing. A line may begin with ">", as
// the replies in the handouts do.
func (item *quizItem) read(lines []string) [][]word {
	now := "T=" + strconv.FormatInt(item.trace.Steps[item.step].Command.Time, 10)
	var kept [][]word
	for _, line := range lines {
		var words []word
		for i, typed := range splitFields(strings.TrimPrefix(strings.TrimSpace(line), ">")) {
			normal := normalWord(&item.trace.Model.Grammar, strings.ReplaceAll(typed, " ", ""))
			if i == 0 && normal == now {
				normal = ""
			}
			words = append(words, word{typed, normal})
		}
		if text := normalLine(words); text != "" && text != "-" { // "-" stands for no output
			kept = append(kept, words)
		}
	}
	return kept
}

// splitFields splits a line at its spaces, except those that a person may type inside a field, as in "ISR= 5, 6".
func splitFields(line string) []string {
	var fields []string
	for next := range strings.FieldsSeq(line) {
		if last := len(fields) - 1; last >= 0 && continuesField(fields[last], next) {
			fields[last] += " " + next
		} else {
			fields = append(fields, next)
		}
	}
	return fields
}

// continuesField reports whether next, which follows field after a space, is a part of that field. Neither is empty.
func continuesField(field, next string) bool {
	const punctuation = "=,;:"
	if strings.ContainsAny(next[:1], punctuation) {
		return true
	}
	// In "ISR= WRITES=OK", the ISR is empty, and another field follows.
	return strings.ContainsAny(field[len(field)-1:], punctuation) && !strings.Contains(next, "=")
}

// normalWord returns a word without spaces in the form in which words are compared. Like the grader, it ignores the
// order within a list of brokers. Because a person types the word, it also ignores case, except in the names of
// records: "key" and "Key" are different records.
func normalWord(grammar *reference.Grammar, text string) string {
	label, value, isField := strings.Cut(text, "=")
	label = strings.ToUpper(label)
	if !isField {
		return label
	}
	switch field := replyField(grammar, label); field.Kind {
	case reference.Name, reference.Names:
	case reference.Custom:
		// A well-formed value may hold names, as a log does. Any other may be a fixed word in capitals, such as NONE.
		if !field.Form.Fits(value) {
			value = strings.ToLower(value)
		}
	case reference.Brokers:
		value = strings.Join(slices.Sorted(strings.SplitSeq(value, ",")), ",")
	default:
		value = strings.ToUpper(value)
	}
	return label + "=" + value
}

// replyField returns the first field of any reply that has the label, or the zero value if none has it.
func replyField(grammar *reference.Grammar, label string) reference.Arg {
	for _, shape := range grammar.Replies {
		for _, field := range shape.Fields {
			if field.Label == label {
				return field
			}
		}
	}
	return reference.Arg{}
}

func normalWords(words []word) []string {
	var all []string
	for _, w := range words {
		if w.normal != "" {
			all = append(all, w.normal)
		}
	}
	return all
}

func normalLine(words []word) string { return strings.Join(normalWords(words), " ") }

func normalText(lines [][]word) string {
	texts := make([]string, len(lines))
	for i, words := range lines {
		texts[i] = normalLine(words)
	}
	return strings.Join(texts, "\n")
}

// spacedFields returns the fields of an answer that have a space inside.
func spacedFields(lines [][]word) []string {
	fields := []string{}
	for _, w := range slices.Concat(lines...) {
		if strings.Contains(w.typed, " ") {
			fields = append(fields, w.typed)
		}
	}
	return fields
}
