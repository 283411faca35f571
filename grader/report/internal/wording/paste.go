package wording

import (
	"strings"

	"isrgrade/grader"
	"isrgrade/reference"
)

// InDialect says that a result was graded in another dialect than the handout's.
func InDialect(result grader.Result) bool {
	return result.Dialect != "" && result.Dialect != reference.Handout
}

// DialectFlag are what a command line needs to mean the dialect of the result.
func DialectFlag(result grader.Result) string {
	switch {
	case !InDialect(result):
		return ""
	case result.DialectFlag != "":
		return "--dialect " + ShellWord(result.DialectFlag) + " "
	case result.DialectFile != "":
		return "--dialect " + ShellWord(result.Dialect+".yaml") + " "
	default:
		return "--dialect " + ShellWord(result.Dialect) + " "
	}
}

// PasteCommand gives a shell command that feeds the lines to the program or, if it is not
// known how to run that, saves them. It is "" in the handout's dialect.
func PasteCommand(result grader.Result, input []string) string {
	if !InDialect(result) || len(input) == 0 {
		return ""
	}
	if usesPowerShell() {
		return powerShellPaste(result.Compile, result.Run, input)
	}
	format := strings.NewReplacer(`\`, `\\`, `%`, `%%`).Replace(strings.Join(input, "\n") + "\n")
	command := "printf " + ShellWord(strings.ReplaceAll(format, "\n", `\n`))
	if strings.HasPrefix(format, "-") {
		command = strings.Replace(command, "printf", "printf --", 1)
	}
	if len(result.Run) == 0 {
		return command + " > trace.txt  # then run your program with < trace.txt"
	}
	if command += " | " + shellLine(result.Run); len(result.Compile) > 0 {
		command = shellLine(result.Compile) + " && " + command
	}
	return command
}

func shellLine(words []string) string { return joinQuoted(words, ShellWord, " ") }

// InputOf gives the lines of a counterexample that a program reads.
func InputOf(c grader.Counterexample) []string {
	var input []string
	for line := range strings.Lines(c.Trace) {
		if !strings.HasPrefix(line, ">") && !strings.HasPrefix(line, "#") {
			input = append(input, strings.TrimSuffix(line, "\n"))
		}
	}
	return input
}
