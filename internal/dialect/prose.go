package dialect

import (
	"regexp"
	"slices"
	"strings"
)

// example precedes a command that a message quotes without its time.
const example = "as in "

// Prose translates the parts of a sentence that quote the handout's format: whole lines, fields
// with their values, and the names of commands and header lines.
func (d *Dialect) Prose(text string) string {
	return d.quotes.ReplaceAllStringFunc(text, d.translateQuote)
}

// findQuotes compiles the pattern for Prose. Longer kinds of quotation come first.
func (d *Dialect) findQuotes() {
	var lines, fields, names []string
	for _, kind := range slices.Concat(d.Replies, d.Commands, d.Header) {
		lines = append(lines, kind.handout.expression())
		names = append(names, kind.Name)
	}
	for _, kind := range d.Commands {
		lines = append(lines, example+strings.TrimPrefix(kind.handout.expression(), `t=(-?\d+) `))
	}
	for _, reply := range d.Replies {
		for i, value := range reply.handout.Values[1:] {
			label := reply.handout.label(i + 1)
			fields = append(fields, label+"=(?:"+value.expression()+")")
			if value.Words != nil { // the other labels are also the lesson's terms
				names = append(names, label)
				for word := range value.Words {
					if strings.Contains(word, "_") { // not English; the space excludes quotations that end with it
						names = append(names, word+" ")
					}
				}
			}
		}
	}
	d.quotes = regexp.MustCompile(`\b(?:` + strings.Join(slices.Concat(lines, fields, names), "|") + `)\b`)
}

func (d *Dialect) translateQuote(quote string) string {
	if command, found := strings.CutPrefix(quote, example); found {
		return example + d.WriteLine("t=0 "+command)
	}
	if line, ok := write(slices.Concat(d.Replies, d.Commands, d.Header), quote); ok && !strings.HasSuffix(quote, " ") {
		return line
	}
	label, text, isField := strings.Cut(quote, "=")
	if !isField {
		name := strings.TrimSuffix(quote, " ")
		return d.translateName(name) + quote[len(name):]
	}
	for _, reply := range d.Replies {
		for i, value := range reply.handout.Values {
			if reply.handout.label(i) == label {
				return d.Word(label) + "=" + value.translate(text, reply.Values[reply.index(value.Name)])
			}
		}
	}
	return quote
}

// translateName translates a keyword or a field's value. Backquotes distinguish a keyword such as
// "show" from the rest of the sentence.
func (d *Dialect) translateName(name string) string {
	for _, reply := range d.Replies {
		for i, value := range reply.Values {
			if word, found := value.Words[name]; found {
				return reply.label(i) + "=" + word
			}
		}
	}
	if word := d.Word(name); word != name {
		return "`" + word + "`"
	}
	return name
}
