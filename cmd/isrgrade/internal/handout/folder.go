package handout

import (
	"fmt"
	"path"
	"regexp"
	"strings"
)

var (
	starterLine = regexp.MustCompile(`(?m)^    isrgrade starter .*\n`)
	// exampleProgram matches the name by which a handout calls the student's program, and the spaces before a comment on it.
	exampleProgram = regexp.MustCompile(`\b(?:leader|partition|main)\.py(?:  +)?`)
	fileToProgram  = regexp.MustCompile("`python3 \\w+\\.py (< [^`]*)`")
)

// ForFolder adapts the commands of a handout to a students' folder, whose README has already said to begin with the starter
// in the given file.
func ForFolder(markdown []byte, file string) []byte {
	text := starterLine.ReplaceAllString(string(markdown), "")
	text = fileToProgram.ReplaceAllString(text, commandsFor(file))
	return []byte(exampleProgram.ReplaceAllStringFunc(text, func(name string) string {
		if strings.HasSuffix(name, " ") {
			return fmt.Sprintf("%-*s", len(name), file+"  ")
		}
		return file
	}))
}

// commandsFor returns the text that says how to run a starter with the redirection $1.
func commandsFor(file string) string {
	extension := path.Ext(file)
	if compiler, found := map[string]string{".c": "cc", ".cpp": "c++ -std=c++20", ".rs": "rustc --edition 2021"}[extension]; found {
		return "`" + compiler + " -o leader " + file + "`, and then `./leader $1`"
	}
	interpreter := map[string]string{".py": "python3", ".js": "node", ".java": "java", ".go": "go run"}[extension]
	return "`" + interpreter + " " + file + " $1`"
}
