package starter

import (
	"slices"
	"strings"

	"isrgrade/cases/dialect"
)

// outputSyntax describes how a starter prints its reply to a STATUS command. The code templates use it.
type outputSyntax struct {
	Reply string // arguments of the language's print function
	// BeforeISR and AfterISR are the print arguments for the text before and after the ISR (the list of
	// in-sync replicas), for languages that print that list in a loop. BeforeISR is empty if the reply
	// begins with the ISR.
	BeforeISR, AfterISR string
	Separator           string // the text between two members of the ISR
	Accepted, Refused   string // the words that say whether writes are accepted
}

// newOutputSyntax translates the template of the reply in a dialect. In
// the template, fixed texts (Literals) and values alternate.
func (lang language) newOutputSyntax(reply *dialect.Template) outputSyntax {
	index := func(name string) int {
		return slices.IndexFunc(reply.Values, func(v dialect.Value) bool { return v.Name == name })
	}
	isrAt, words := index("isr"), reply.Values[index("writes")].Words // words maps the handout's words to the dialect's
	return outputSyntax{
		Reply:     lang.printArguments(reply.Literals, reply.Values, lang.lineEnd),
		BeforeISR: lang.printArguments(reply.Literals[:isrAt+1], reply.Values[:isrAt], ""),
		AfterISR:  lang.printArguments(reply.Literals[isrAt+1:], reply.Values[isrAt+1:], lang.lineEnd),
		Separator: reply.Values[isrAt].Separator,
		Accepted:  words["OK"],
		Refused:   words["NOT_ENOUGH_REPLICAS"],
	}
}

// printArguments returns the source code of the arguments of a print call: a format string in which
// literals and values alternate, followed by the expressions for the values.
func (lang language) printArguments(literals []string, values []dialect.Value, end string) string {
	escape := func(text string) string { return strings.NewReplacer(lang.formatEscapes...).Replace(lang.escape(text)) }
	format, arguments := escape(literals[0]), ""
	for i, value := range values {
		field := lang.fields[value.Name]
		format += field.verb + escape(literals[i+1])
		if field.argument != "" {
			arguments += ", " + field.argument
		}
	}
	if format += end; format == "" {
		return ""
	}
	format = lang.formatQuote + format + lang.formatQuote
	// In the generated C and C++, the code that prints a value can close and reopen the string literal, as in "a" << x <<
	// "b". That can leave an empty literal at either end, so remove it.
	format = strings.TrimPrefix(format, `"" << `)
	format = strings.TrimSuffix(format, ` << ""`)
	return strings.TrimSuffix(format, ` ""`) + arguments
}
