package hints

import (
	"regexp"

	"isrgrade/grader/internal/trial"
)

// This file finds out from a program's sources why it prints nothing.

var fieldName = regexp.MustCompile(`\b[A-Z]{2,}=`)

// printsNothing detects a silent program for which no other detector knows the cause. The word "yet" is only for a
// program whose code does not have a reply.
func (s source) printsNothing(r *trial.Run) (string, bool) {
	if !isSilent(r) {
		return "", false
	}
	causes := []check{repliesOnStderr, s.opensSecondReader, s.waitsForClose, s.awaitsQuestion, s.neverCallsMain}
	for _, cause := range causes {
		if _, found := cause(r); found {
			return "", false
		}
	}
	if place := s.comparisonOfIdentity(r); place != "" {
		return "the program prints nothing, and compares a command word with == or != at " + place, true
	}
	if len(r.Expected) > 0 && s.hasFieldOf(r.Expected[0]) {
		return "the program prints nothing", true
	}
	return "the program prints nothing yet", true
}

// comparisonOfIdentity returns the file and line at which a Java program compares a word with a command that has a
// reply, and does not use equals. It returns "" if there is none.
func (s source) comparisonOfIdentity(r *trial.Run) string {
	if r.Trace == nil {
		return ""
	}
	for _, verb := range r.Trace.Model.Grammar.Verbs {
		word := `"` + regexp.QuoteMeta(r.Trace.Model.Word(verb.Name)) + `"`
		compared := regexp.MustCompile(`(?m)^[^/*\n]*(?:[=!]=\s*` + word + `|` + word + `\s*[=!]=)`)
		if place := s.find(compared, ".java"); verb.Speaks && place != "" {
			return place
		}
	}
	return ""
}

func (s source) silenceAdvice(r *trial.Run) string {
	if s.comparisonOfIdentity(r) != "" {
		return "In Java, == is true only for the same object, and not for another string with the same text. " +
			"Use equals, there and for every other word"
	}
	return firstReplyAdvice(r)
}

// hasFieldOf reports whether the first named field of a reply is in a string, on a line that is not a comment.
func (s source) hasFieldOf(reply string) bool {
	field := fieldName.FindString(reply)
	inString := regexp.MustCompile(`(?m)^[ \t]*(?:[^#/*\s][^#\n]*)?["'\x60].*` + field)
	isInOtherLanguage := s.contains(inString, ".py", ".c", ".cpp", ".go", ".java", ".rs")
	return field != "" && (isInOtherLanguage || s.javaScriptContains(inString))
}

// callArguments matches the arguments of a call, with parentheses nested up to three deep.
const callArguments = `\((?:[^()]|\((?:[^()]|\([^()]*\))*\))*\)`

// closeListener matches a listener for the event "close" of stdin itself, also at the end of a chain of calls.
var closeListener = regexp.MustCompile(
	`(?m)^[^/\n]*\bstdin(?:\s*\.\w+` + callArguments + `)*\s*\.(?:on|once|addListener)\(\s*["'\x60]close\b`)

func (s source) javaScriptContains(pattern *regexp.Regexp) bool {
	return s.contains(pattern, ".js", ".cjs", ".mjs", ".ts", ".cts", ".mts")
}

// waitsForClose detects a Node.js program that prints nothing because it waits for the event "close" of standard input.
// Node.js emits that event for a pipe, but not for a file, which is what the program gets.
func (s source) waitsForClose(r *trial.Run) (string, bool) {
	const text = `the program prints nothing, and listens for "close" on process.stdin`
	return text, isSilent(r) && s.javaScriptContains(closeListener)
}

const closeAdvice = "Node.js emits that event for a pipe, but not for a file, which is what the program gets here. " +
	`Listen for "end" instead`

// awaitedQuestion matches a call of question whose answer comes through a promise. A callback loses no line.
var awaitedQuestion = regexp.MustCompile(`(?m)^[^/\n]*(?:\bawait\s+\w+|\bnew Promise\b.*\n?.*)\.question\(`)

// awaitsQuestion detects a Node.js program that prints nothing, and reads with question().
func (s source) awaitsQuestion(r *trial.Run) (string, bool) {
	const unsettledAwait = 13 // Node.js exits with this code if the top level still waits.
	isWaiting := r.Outcome.ExitCode == unsettledAwait && r.Outcome.StdoutBytes == 0
	const text = "the program reads with question(), which loses lines"
	return text, (isSilent(r) || isWaiting) && s.javaScriptContains(awaitedQuestion)
}

const questionAdvice = "Typed lines arrive one by one, but here they arrive together, and Node.js drops those for " +
	"which no question waits. Read them with `for await (const line of rl)`"

var (
	definedMain = regexp.MustCompile(`(?m)^(?:export )?(?:async )?(?:def|function) main\(`)
	// usedMain matches a call of main, or main as an argument. A definition has a word and a space before the name.
	usedMain = regexp.MustCompile(
		`(?m)^(?:[ \t]*|[^#/\n]*(?:[^\w\s#/]|\b(?:await|return|void|else))[ \t]*)main[ \t]*[(),]`)
)

// neverCallsMain detects a script that prints nothing, and defines a function main that nothing calls.
func (s source) neverCallsMain(r *trial.Run) (string, bool) {
	has := func(pattern *regexp.Regexp) bool { return s.contains(pattern, ".py") || s.javaScriptContains(pattern) }
	return "the program defines main, but never calls it", isSilent(r) && has(definedMain) && !has(usedMain)
}
