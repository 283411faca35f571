package wording

import (
	"strings"

	"isrgrade/internal/suggest"
)

// powerShellLine joins words into a PowerShell command. If the first word is quoted, the command needs
// the call operator &, or PowerShell would treat the word as a string.
func powerShellLine(words []string) string {
	line := joinQuoted(words, suggest.PowerShellWord, " ")
	if strings.HasPrefix(line, "'") {
		return "& " + line
	}
	return line
}

// powerShellPaste is the PowerShell form of [PasteCommand]. It avoids printf and the operators && and <,
// which PowerShell 5 lacks.
func powerShellPaste(compile, run, input []string) string {
	lines := joinQuoted(input, suggest.PowerShellString, ",")
	if len(run) == 0 {
		return lines + "  # pipe this into your program"
	}
	return powerShellPipe(compile, run, lines)
}

func powerShellPipe(compile, run []string, source string) string {
	command := source + " | " + powerShellLine(run)
	if len(compile) > 0 {
		command = suggest.PowerShellThen(powerShellLine(compile), command)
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
