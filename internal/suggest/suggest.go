// Package suggest builds the command lines that messages suggest, quoted for the user's shell.
//
// The tests in cmd/isrgrade/e2e try every suggestion that a script prints, and fail if no script reaches one.
package suggest

import (
	"encoding/json"
	"fmt"
	"os"
	"runtime"
	"strings"
)

// Command returns a command line of isrgrade that works as it stands. The format begins after the word "isrgrade".
// Each word "%s" in it stands for an argument: a string becomes one quoted word, and a []string any number of them.
func Command(format string, args ...any) string { return build(true, format, args) }

// Example is like [Command], for a line in which the user must put the real names, or that needs another step first.
func Example(format string, args ...any) string { return build(false, format, args) }

// Quoted is an argument of [Command] whose words are already quoted.
type Quoted string

func build(isComplete bool, format string, args []any) string {
	var line strings.Builder
	line.WriteString("isrgrade")
	for field := range strings.FieldsSeq(format) {
		if field == "%s" {
			field, args = quote(args[0]), args[1:]
		}
		if field != "" {
			line.WriteString(" " + field)
		}
	}
	log(line.String(), isComplete)
	return line.String()
}

func quote(arg any) string {
	switch arg := arg.(type) {
	case Quoted:
		return string(arg)
	case []string:
		return strings.Join(ShellWords(arg), " ")
	default:
		return ShellWord(fmt.Sprint(arg))
	}
}

// logVariable names an environment variable with a file to which each suggestion is appended as a [Suggestion]. Only
// the tests set it, with the linker's flag -X.
var logVariable string

// A Suggestion is a suggested command, with the place in the source that made it.
type Suggestion struct {
	Text, Place string
	IsComplete  bool
}

func log(text string, isComplete bool) {
	if logVariable == "" {
		return
	}
	file, err := os.OpenFile(os.Getenv(logVariable), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return
	}
	defer file.Close()
	_, source, line, _ := runtime.Caller(3) // the caller of Command or Example
	_ = json.NewEncoder(file).Encode(Suggestion{text, fmt.Sprint(source, ":", line), isComplete})
}
