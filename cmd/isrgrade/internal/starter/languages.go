package starter

import (
	"fmt"
	"strings"
)

// language holds the syntax that the templates of a language need.
type language struct {
	parts []part

	escape  func(string) string // of text inside a string literal
	length  string              // format of the test for the number of words
	keyword string              // format of the test for a word, from its position and its literal
	and     string

	formatQuote   string   // around a format string
	formatEscapes []string // old and new text, for what is special in a format string
	lineEnd       string   // empty if the print function adds it
	fields        map[string]field
}

// field is a value of the reply: its place in the format string, and its argument if any.
type field struct{ verb, argument string }

// languages returns the languages by file extension.
func languages() map[string]language {
	return map[string]language{
		".py": python(), ".go": golang(), ".java": java(), ".js": javaScript(), ".c": c(), ".cpp": cpp(), ".rs": rust(),
	}
}

func (lang language) quote(text string) string { return `"` + lang.escape(text) + `"` }

// condition returns an expression that tests whether the variable words is a line of this kind.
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

// escapeASCII is enough for printable ASCII, and a dialect has nothing else.
func escapeASCII(text string) string {
	return strings.NewReplacer(`\`, `\\`, `"`, `\"`).Replace(text)
}

// escapeC also breaks up trigraphs, and comment marks because a comment quotes a literal.
func escapeC(text string) string {
	text = strings.NewReplacer("*/", `*\057`, "/*", `/\052`).Replace(escapeASCII(text))
	if strings.Contains(text, "??") {
		return strings.ReplaceAll(text, "?", `\?`)
	}
	return text
}

// writesPart is the starter's placeholder for the check whether writes are accepted.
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
