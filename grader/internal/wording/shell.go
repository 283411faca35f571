package wording

import "strings"

// ShellWord quotes word so that the user's shell reads it as one literal argument. Reports suggest
// commands to copy into a shell, and those contain file names that a student chose, which must not be
// able to run code.
func ShellWord(word string) string {
	if usesPowerShell() {
		return powerShellWord(word)
	}
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./=:,+@%"
	if word != "" && strings.Trim(word, plain) == "" {
		return word
	}
	return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
}

// programWord quotes a program's path for the shell. It puts "./" before a leading dash, so that
// "isrgrade check" does not take the path for a flag.
func programWord(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return ShellWord(name)
}
