package wording

import "strings"

// ShellWord quotes word so that the user's shell reads it as one literal argument. Students
// choose the file names that appear in commands for copying.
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

// programWord quotes a program's name so that check cannot take it for a flag.
func programWord(name string) string {
	if strings.HasPrefix(name, "-") {
		name = "./" + name
	}
	return ShellWord(name)
}
