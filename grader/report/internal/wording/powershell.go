package wording

import (
	"os"
	"runtime"
	"strings"
)

// usesPowerShell reports whether printed commands are for PowerShell. Git Bash sets MSYSTEM.
func usesPowerShell() bool { return runtime.GOOS == "windows" && os.Getenv("MSYSTEM") == "" }

// powerShellWord writes a word so that PowerShell passes it on unchanged.
func powerShellWord(word string) string {
	const plain = `abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./\=:+`
	split := strings.HasPrefix(word, "-") && strings.ContainsAny(word, ".:") // -a.b would be two words
	if word != "" && strings.Trim(word, plain) == "" && !split {
		return word
	}
	return powerShellString(word)
}

// powerShellString quotes text. PowerShell also ends a string at a typographic quote.
func powerShellString(text string) string {
	doubled := strings.NewReplacer("'", "''", "‘", "‘‘", "’", "’’", "‚", "‚‚", "‛", "‛‛")
	return "'" + doubled.Replace(text) + "'"
}

// powerShellLine writes a command. A quoted first word needs the call operator.
func powerShellLine(words []string) string {
	line := joinQuoted(words, powerShellWord, " ")
	if strings.HasPrefix(line, "'") {
		return "& " + line
	}
	return line
}

// powerShellPaste is PasteCommand for PowerShell, whose version 5 has no printf, && or <.
func powerShellPaste(compile, run, input []string) string {
	lines := joinQuoted(input, powerShellString, ",")
	if len(run) == 0 {
		return lines + " | Set-Content trace.txt  # then pipe Get-Content trace.txt into your program"
	}
	command := lines + " | " + powerShellLine(run)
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
