package lang

// SilenceCause is a usual reason why a program prints nothing. It applies to a source that matches the
// regular expression IfMatches, and does not match UnlessMatches, which is optional.
type SilenceCause struct{ IfMatches, UnlessMatches, Text string }

// callOfMain matches a call of main at the start of a statement or as an argument, but not its definition.
const callOfMain = `(?m)(?:^|[:;({=]|\bawait)\s*main\s*\(|[(,]\s*main\s*[,)]`

func pythonSilenceCauses() []SilenceCause {
	return []SilenceCause{
		{`(?m)^def main\(`, callOfMain, "main is defined but never called; call it as main(), with the parentheses"},
		{`__name__\s*==`, `__name__\s*==\s*['"]__main__['"]`, `__name__ is compared with something other than "__main__"`},
	}
}

func nodeSilenceCauses() []SilenceCause {
	return []SilenceCause{{`\bfunction main\s*\(`, callOfMain + `|\((?:async )?function main`, "main is defined but never called; call it as main(), with the parentheses"}}
}

func goSilenceCauses() []SilenceCause {
	return []SilenceCause{{`bufio\.NewWriter`, `\.Flush\(`, "the bufio.Writer is never flushed; call its Flush before main returns"}}
}

func freopenCause() SilenceCause {
	return SilenceCause{IfMatches: `\bfreopen\s*\([^;]*\bstd(?:in|out)\b`, Text: "freopen replaces standard input or output with a file; remove it"}
}

func cSilenceCauses() []SilenceCause {
	return []SilenceCause{freopenCause(), {IfMatches: `==\s*"[A-Z]`, Text: "== on strings compares their addresses; use strcmp"}}
}

func javaSilenceCauses() []SilenceCause {
	const reader = `new (?:Scanner|BufferedReader)\s*\(`
	return []SilenceCause{
		{IfMatches: `==\s*"[A-Z]|[A-Z]"\s*==`, Text: "== on strings compares the objects, not their text; use equals"},
		{
			IfMatches: `\b(?:(?:while|for)\s*\([^{]*|do\s*)\{[^{}]*` + reader + `|` + reader + `[^;]*\)\.(?:next|readLine)`,
			Text:      "a new Scanner or reader is made for each line, and the first one buffers the input of the others; make one, before the loop",
		},
		{`new (?:PrintWriter|BufferedWriter)\b`, `\.(?:flush|close)\(|\btry\s*\(|PrintWriter\(.*\btrue\)`, "the writer is never flushed; call its flush before main returns"},
	}
}
