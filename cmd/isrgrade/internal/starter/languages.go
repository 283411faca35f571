package starter

import (
	"fmt"
	"strings"
)

// language describes the syntax of a programming language, as far as is needed to generate the code with
// which a starter reads commands and prints replies.
type language struct {
	// passages are the parts of the starter's source that are replaced for a dialect. Each is written as {name of the
	// template, text with which the part begins, text with which it ends}.
	passages []passage

	escape     func(string) string // escapes text for use inside a string literal
	lengthTest string              // Sprintf format of the test for the number of words
	// keywordTest is the Sprintf format of the test for a keyword. Its arguments are the position of the word
	// and the keyword as a string literal.
	keywordTest string
	and         string // the operator that joins two tests

	formatQuote string // the quotation mark around a format string
	// formatEscapes alternates between a text that is special in a format string and the escaped form of
	// that text, as in "%", "%%".
	formatEscapes []string
	lineEnd       string           // ends a format string; empty if the print function adds a newline
	fields        map[string]field // keyed by the name of a value of the reply, such as "hw"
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
func (lang language) condition(l *lineKind) string {
	var tests []string
	if l.checkLength {
		tests = append(tests, fmt.Sprintf(lang.lengthTest, len(l.words)))
	}
	for _, i := range l.keywords {
		tests = append(tests, fmt.Sprintf(lang.keywordTest, i, lang.quote(l.words[i])))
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

// writesPassage returns the passage of a starter that holds the words printed for refused and accepted writes.
func writesPassage() passage { return passage{"writes", "NOT_ENOUGH_REPLICAS", `"OK"`} }

func python() language {
	return language{
		passages: []passage{{"print", `isr = ",".join`, `writes()}")`}, writesPassage(), {"read", "def main():", "leader.status(now)"}},
		escape:   escapeASCII, lengthTest: "len(words) == %d", keywordTest: "words[%d] == %s", and: " and ",
		formatQuote: `"`, formatEscapes: []string{"{", "{{", "}", "}}"},
		fields: map[string]field{
			"t": {verb: "{now}"}, "leo": {verb: "{self.leo}"}, "hw": {verb: "{self.hw}"},
			"isr": {verb: "{isr}"}, "writes": {verb: "{self.writes()}"},
		},
	}
}

func golang() language {
	return language{
		passages: []passage{{"imports", `"strings"`, ""}, {"print", `writes := "OK"`, "writes)"}, {"read", "func main()", endOfFile}},
		escape:   escapeASCII, lengthTest: "len(words) == %d", keywordTest: "words[%d] == %s", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: `\n`,
		fields: map[string]field{
			"t": {"%d", "now"}, "leo": {"%d", "l.leo"}, "hw": {"%d", "l.hw"}, "isr": {"%s", "members"}, "writes": {"%s", "writes"},
		},
	}
}

func java() language {
	return language{
		passages: []passage{{"print", "Collectors.joining", "writes());"}, writesPassage(), {"read", "public static void main", endOfFile}},
		escape:   escapeASCII, lengthTest: "words.length == %d", keywordTest: "words[%d].equals(%s)", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: "%n",
		fields: map[string]field{
			"t": {"%d", "now"}, "leo": {"%d", "leo"}, "hw": {"%d", "hw"}, "isr": {"%s", "members"}, "writes": {"%s", "writes()"},
		},
	}
}

func javaScript() language {
	return language{
		passages: []passage{
			{"numbers", "Times and offsets go up", "do not take them."}, {"print", `join(",")`, "`);"},
			writesPassage(), {"read", "function run(", endOfFile},
		},
		escape: escapeASCII, lengthTest: "words.length === %d", keywordTest: "words[%d] === %s", and: " && ",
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
		passages: []passage{{"print", `printf("t=`, `"OK");`}, {"read", "static void read_header", endOfFile}},
		escape:   escapeC, lengthTest: "word_count == %d", keywordTest: "strcmp(words[%d], %s) == 0", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"%", "%%"}, lineEnd: `\n`,
		fields: map[string]field{
			"t": {int64Verb, "now"}, "leo": {int64Verb, "replicas[0].leo"}, "hw": {int64Verb, "hw"}, "writes": {"%s", "writes"},
		},
	}
}

func cpp() language {
	return language{
		passages: []passage{{"print", `std::cout << "t="`, `'\n';`}, writesPassage(), {"read", "int main()", endOfFile}},
		escape:   escapeC, lengthTest: "words.size() == %d", keywordTest: "words[%d] == %s", and: " && ",
		formatQuote: `"`, lineEnd: `\n`,
		fields: map[string]field{
			"t": {verb: `" << now << "`}, "leo": {verb: `" << leo << "`}, "hw": {verb: `" << hw << "`},
			"writes": {verb: `" << writes() << "`},
		},
	}
}

func rust() language {
	return language{
		passages: []passage{{"print", `join(",")`, "writes());"}, writesPassage(), {"read", "fn main()", endOfFile}},
		escape:   escapeASCII, lengthTest: "words.len() == %d", keywordTest: "words[%d] == %s", and: " && ",
		formatQuote: `"`, formatEscapes: []string{"{", "{{", "}", "}}"},
		fields: map[string]field{
			"t": {"{}", "now"}, "leo": {"{}", "self.leo"}, "hw": {"{}", "self.hw"}, "isr": {"{}", "isr"}, "writes": {"{}", "self.writes()"},
		},
	}
}
