package dialect

import (
	"regexp"
	"slices"
	"strings"
)

// examplePrefix is the phrase with which messages introduce a sample command. Such a command is quoted
// without its leading "t=" field.
const examplePrefix = "as in "

// Prose translates a message into the dialect. Messages are written for the format of the exercise's
// handout, and may quote whole lines, fields with their values, and the names of commands and header
// lines. Prose replaces these quotations and leaves the rest of the text unchanged.
func (d *Dialect) Prose(text string) string {
	return d.quotePattern.ReplaceAllStringFunc(text, d.translateQuote)
}

// compileQuotePattern compiles the pattern with which [Dialect.Prose] finds quotations. The pattern
// tries whole lines first, then fields, then single names, so that the longest quotation wins.
func (d *Dialect) compileQuotePattern() {
	var lines, fields, names []string
	for _, kind := range slices.Concat(d.Replies, d.Commands, d.Header) {
		lines = append(lines, kind.handout.regexpSource())
		names = append(names, kind.Name)
	}
	for _, kind := range d.Commands {
		lines = append(lines, examplePrefix+strings.TrimPrefix(kind.handout.regexpSource(), `t=(-?\d+) `))
	}
	for _, reply := range d.Replies {
		for i, value := range reply.handout.Values[1:] { // the first value is the time
			label := reply.handout.label(i + 1)
			fields = append(fields, label+"=(?:"+value.regexpSource()+")")
			// The label of a numeric field, such as HW, is also an ordinary Kafka term. It is therefore translated only
			// together with a value, and not by itself.
			if value.Words == nil {
				continue
			}
			names = append(names, label)
			for word := range value.Words {
				// Translate a reply's word by itself only if it has an underscore. NOT_ENOUGH_REPLICAS is surely a
				// quotation, but OK may be plain English.
				if strings.Contains(word, "_") {
					names = append(names, word+" ") // the word is translated only if a space follows it
				}
			}
		}
	}
	d.quotePattern = regexp.MustCompile(`\b(?:` + strings.Join(slices.Concat(lines, fields, names), "|") + `)\b`)
}

// translateQuote translates one match of d.quotePattern: a sample command, a whole line, a name, or a
// field such as "HW=4".
func (d *Dialect) translateQuote(quote string) string {
	if command, found := strings.CutPrefix(quote, examplePrefix); found {
		return examplePrefix + d.WriteLine("t=0 "+command)
	}
	if line, ok := toDialect(slices.Concat(d.Replies, d.Commands, d.Header), quote); ok && !strings.HasSuffix(quote, " ") {
		return line
	}
	label, text, isField := strings.Cut(quote, "=")
	if !isField {
		name := strings.TrimSuffix(quote, " ")
		return d.translateName(name) + quote[len(name):] // keeps any trailing space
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

// translateName translates a keyword or the value of a field. It puts a translated keyword in
// backquotes, because a keyword such as "show" would otherwise read as part of the sentence.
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
