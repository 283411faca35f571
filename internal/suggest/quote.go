package suggest

import (
	"os"
	"runtime"
	"strings"

	"isrgrade/internal/textfmt"
)

// ShellWord quotes word so that the user's shell reads it as one literal argument. Reports suggest
// commands to copy into a shell, and those contain file names that a student chose, which must not be
// able to run code.
func ShellWord(word string) string {
	if UsesPowerShell() {
		return PowerShellWord(word)
	}
	return textfmt.POSIXWord(word)
}

// UsesPowerShell reports whether the commands in a report should use PowerShell's syntax. They should on
// Windows, except in Git Bash, which is recognized by its variable MSYSTEM.
func UsesPowerShell() bool { return runtime.GOOS == "windows" && os.Getenv("MSYSTEM") == "" }

// Then joins two commands so that the user's shell runs the second only if the first succeeds.
func Then(first, second string) string {
	if UsesPowerShell() {
		return PowerShellThen(first, second)
	}
	return first + " && " + second
}

// PowerShellThen is [Then] for Windows PowerShell 5, which has no &&.
func PowerShellThen(first, second string) string { return first + "; if ($?) { " + second + " }" }

// PowerShellWord quotes a word, if necessary, so that PowerShell passes it to a program unchanged.
func PowerShellWord(word string) string {
	const plain = `abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./\=:+`
	// PowerShell would split an unquoted word such as -a.b into two arguments.
	split := strings.HasPrefix(word, "-") && strings.ContainsAny(word, ".:")
	if word != "" && strings.Trim(word, plain) == "" && !split {
		return word
	}
	return PowerShellString(word)
}

// PowerShellString returns text in single quotes. It doubles typographic single quotes as well as ASCII
// ones, because PowerShell ends a string at either kind.
func PowerShellString(text string) string {
	doubled := strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")
	return "'" + doubled.Replace(text) + "'"
}

// ShellWords quotes each word for a shell.
func ShellWords(words []string) []string {
	quoted := make([]string, len(words))
	for i, word := range words {
		quoted[i] = ShellWord(word)
	}
	return quoted
}
