package starter

import (
	"fmt"
	"strings"
)

// language describes the syntax of a programming language, as far as is needed to generate the code with
// which a starter reads commands and prints replies.
type language struct {
	parts []part

	escape func(string) string // escapes text for use inside a string literal
	length string              // Sprintf format of the test for the number of words
	// keyword is the Sprintf format of the test for a keyword. Its arguments are the position of the word
	// and the keyword as a string literal.
	keyword string
	and     string

	formatQuote string // the quotation mark around a format string
	// formatEscapes alternates between a text that is special in a format string and the escaped form of
	// that text, as in "%", "%%".
	formatEscapes []string
	lineEnd       string // ends a format string; empty if the print function adds a newline
	fields        map[string]field
}

// field describes how to print one value of the reply. The verb is the value's placeholder in the format
// string. The argument is the expression to pass to the print function, or "" if the verb includes it.
type field struct{ verb, argument string }

// languages returns the languages by file extension.
func languages() map[string]language {
	return map[string]language{
		".py": python(), ".go": golang(), ".java": java(), ".js": javaScript(), ".c": c(), ".cpp": cpp(), ".rs": rust(),
	}
}

func (lang language) quote(text string) string { return `"` + lang.escape(text) + `"` }

// condition returns an expression for the generated code. It tests whether the input line, which that
// code holds in a variable named "words", is of the kind l.
func (lang language) condition(l *line) string {
	var tests []string
	if l.checkLength {
		tests = append(tests, fmt.Sprintf(lang.length, len(l.words)))
	}
	for _, i := range l.keywords {
		tests = append(tests, fmt.Sprintf(lang.keyword, i, lang.quote(l.words[i])))
	}
	return strings.Join(tests, lang.and)
}

// escapeASCII escapes backslashes and quotes. That is enough because a dialect (the description of an
// input and output format) contains only printable ASCII.
func escapeASCII(text string) string {
	return strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text)
}

// escapeC is like escapeASCII, but also breaks up C's trigraphs and the comment delimiters /* and */.
// The delimiters matter because the generated code also quotes string literals inside comments.
func escapeC(text string) string {
	text = strings.NewReplacer("*/", `*\057`, "/*", `/\052`).Replace(escapeASCII(text))
	if strings.Contains(text, "??") {
		return strings.ReplaceAll(text, "?", `\?`)
	}
	return text
}

// writesPart returns the passage of a starter that holds the two words for refused and accepted writes.
func writesPart() part { return part{"writes", "NOT_ENOUGH_REPLICAS", `"OK"`} }

func python() language {
	return language{
		parts:  []part{{"print", `isr = ",".join`, `writes()}")`}, writesPart(), {"read", "def main():", "leader.status(now)"}},
		escape: escapeASCII, length: "len(words) == %d", keyword: "words[%d] == %s", and: " and ",
		formatQuote: `"`, formatEscapes: []string{"{", "{{", "}", "}}"},
		fields: map[string]field{
			"t": {verb: "{now}"}, "leo": {verb: "{self.leo}"}, "hw": {verb: "{self.hw}"},
			"isr": {verb: "{isr}"}, "writes": {verb: "{self.writes()}"},
		},
	}
}

func golang() language {
	return language{
		parts:  []part{{"imports", `"strings"`, ""}, {"print", `writes := "OK"`, "writes)"}, {"read", "func main()", endOfFile}},
		escape: escapeASCII, length: "len(words) == %d", keyword: "words[%d] == %s", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: `\n`,
		fields: map[string]field{
			"t": {"%d", "now"}, "leo": {"%d", "l.leo"}, "hw": {"%d", "l.hw"}, "isr": {"%s", "members"}, "writes": {"%s", "writes"},
		},
	}
}

func java() language {
	return language{
		parts:  []part{{"print", "Collectors.joining", "writes());"}, writesPart(), {"read", "public static void main", endOfFile}},
		escape: escapeASCII, length: "words.length == %d", keyword: "words[%d].equals(%s)", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: "%n",
		fields: map[string]field{
			"t": {"%d", "now"}, "leo": {"%d", "leo"}, "hw": {"%d", "hw"}, "isr": {"%s", "members"}, "writes": {"%s", "writes()"},
		},
	}
}

func javaScript() language {
	return language{
		parts: []part{
			{"numbers", "Times and offsets go up", "do not take them."}, {"print", `join(",")`, "`);"},
			writesPart(), {"read", "function run(", endOfFile},
		},
		escape: escapeASCII, length: "words.length === %d", keyword: "words[%d] === %s", and: " && ",
		formatQuote: "`", formatEscapes: []string{"`", "\\`", "${", `\${`},
		fields: map[string]field{
			"t": {verb: "${now}"}, "leo": {verb: "${this.leo}"}, "hw": {verb: "${this.hw}"},
			"isr": {verb: "${isr}"}, "writes": {verb: "${this.writes()}"},
		},
	}
}

func c() language {
	const int64Verb = `%" PRId64 "`
	return language{
		parts:  []part{{"print", `printf("t=`, `"OK");`}, {"read", "static void read_header", endOfFile}},
		escape: escapeC, length: "word_count == %d", keyword: "strcmp(words[%d], %s) == 0", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: `\n`,
		fields: map[string]field{
			"t": {int64Verb, "now"}, "leo": {int64Verb, "replicas[0].leo"}, "hw": {int64Verb, "hw"}, "writes": {"%s", "writes"},
		},
	}
}

func cpp() language {
	return language{
		parts:  []part{{"print", `std::cout << "t="`, `'\n';`}, writesPart(), {"read", "int main()", endOfFile}},
		escape: escapeC, length: "words.size() == %d", keyword: "words[%d] == %s", and: " && ",
		formatQuote: `"`, lineEnd: `\n`,
		fields: map[string]field{
			"t": {verb: `" << now << "`}, "leo": {verb: `" << leo << "`}, "hw": {verb: `" << hw << "`},
			"writes": {verb: `" << writes() << "`},
		},
	}
}

func rust() language {
	return language{
		parts:  []part{{"print", `join(",")`, "writes());"}, writesPart(), {"read", "fn main()", endOfFile}},
		escape: escapeASCII, length: "words.len() == %d", keyword: "words[%d] == %s", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"{", "{{", "}", "}}"},
		fields: map[string]field{
			"t": {"{}", "now"}, "leo": {"{}", "self.leo"}, "hw": {"{}", "self.hw"}, "isr": {"{}", "isr"}, "writes": {"{}", "self.writes()"},
		},
	}
}
