package wording

import (
	"strings"

	"isrgrade/internal/suggest"
)

// programWord quotes a program's path for the shell. It puts "./" before a leading dash, so that
// "isrgrade check" does not take the path for a flag.
func programWord(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return suggest.ShellWord(name)
}
