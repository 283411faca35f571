package wording

import (
	"os"
	"runtime"
	"strings"
)

// usesPowerShell reports whether the commands in a report should use PowerShell's syntax. They should on
// Windows, except in Git Bash, which is recognized by its variable MSYSTEM.
func usesPowerShell() bool { return runtime.GOOS == "windows" && os.Getenv("MSYSTEM") == "" }

// powerShellWord quotes a word, if necessary, so that PowerShell passes it to a program unchanged.
func powerShellWord(word string) string {
	const plain = `abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./\=:+`
	// PowerShell would split an unquoted word such as -a.b into two arguments.
	split := strings.HasPrefix(word, "-") && strings.ContainsAny(word, ".:")
	if word != "" && strings.Trim(word, plain) == "" && !split {
		return word
	}
	return powerShellString(word)
}

// powerShellString returns text in single quotes. It doubles typographic single quotes as well as ASCII
// ones, because PowerShell ends a string at either kind.
func powerShellString(text string) string {
	doubled := strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")
	return "'" + doubled.Replace(text) + "'"
}

// powerShellLine joins words into a PowerShell command. If the first word is quoted, the command needs
// the call operator &, or PowerShell would treat the word as a string.
func powerShellLine(words []string) string {
	line := joinQuoted(words, powerShellWord, " ")
	if strings.HasPrefix(line, "'") {
		return "& " + line
	}
	return line
}

// powerShellPaste is the PowerShell form of [PasteCommand]. It avoids printf and the operators && and <,
// which PowerShell 5 lacks.
func powerShellPaste(compile, run, input []string) string {
	lines := joinQuoted(input, powerShellString, ",")
	if len(run) == 0 {
		return lines + " | Set-Content trace.txt  # then pipe Get-Content trace.txt into your program"
	}
	return powerShellPipe(compile, run, lines)
}

func powerShellPipe(compile, run []string, source string) string {
	command := source + " | " + powerShellLine(run)
	if len(compile) > 0 {
		command = powerShellLine(compile) + "; if ($?) { " + command + " }"
	}
	return command
}

func joinQuoted(words []string, quote func(string) string, separator string) string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = quote(word)
	}
	return strings.Join(quoted, separator)
}
