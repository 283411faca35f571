package submission

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/runner/source/scan"
	"isrgrade/runner/source/sourceline"
	"isrgrade/runner/toolchain"
)

// This file recognizes habits from Windows and from contests with which a program in C or C++ builds, but fails.

var (
	// windowsFormat captures a format such as %I64d, and its last letter.
	windowsFormat = regexp.MustCompile(`(%[-+0-9.]*I64([diuxX]))`)
	// redirection captures the name of a function that sends standard output to a file.
	redirection = regexp.MustCompile(`\b(freopen)\s*\(.*\bstdout\s*\)`)
	// harmlessLine matches a line on which such a habit cannot change the replies.
	harmlessLine = regexp.MustCompile(`\bstderr\s*,|"/dev/stdout"|\bfreopen\s*\(\s*(?:NULL|nullptr)\b`)
)

// explainHabitOfC returns the cause if a program that has failed has such a habit. Otherwise it returns nil.
func explainHabitOfC(program grader.Program, graded result.Result) *result.Hint {
	if !printsAnything(graded) {
		if place, match := findCompiled(program, redirection); match != nil {
			return &result.Hint{
				Kind:    "redirects-output",
				Title:   "the program redirects its output to a file",
				Problem: place + " calls freopen for stdout",
				Advice: "Remove each freopen of stdin and stdout: " +
					"the grader uses no files, and does not define ONLINE_JUDGE",
			}
		}
	}
	place, match := findCompiled(program, windowsFormat)
	if match == nil || runtime.GOOS == "windows" {
		return nil
	}
	return &result.Hint{
		Kind:    "windows-format",
		Title:   "the program uses a format that only Windows has",
		Problem: place + " has " + match[1],
		Advice:  "Write %ll" + match[2] + " instead, there and in every other format",
	}
}

// findCompiled returns the first match of a pattern in a program's sources of C and C++, and its file and line. The
// pattern's first group must be in the executable too, so that a line under #ifdef or in an unused file does not count.
func findCompiled(program grader.Program, pattern *regexp.Regexp) (place string, match []string) {
	if program.Folder == "" || program.Launch.Interpreter != "" {
		return "", nil
	}
	executable := sourceFile{text: readStart(program.Spec.Argv[0])}
	names := toolchain.Sources(program.Folder, program.Language, nil)
	for _, name := range names[:min(len(names), maxSourceFiles)] {
		for i, line := range linesWithoutComments(program.Folder, name) {
			match = pattern.FindStringSubmatch(line)
			if match != nil && !harmlessLine.MatchString(line) && executable.mentions(match[1]) {
				return fmt.Sprintf("%s:%d", name, i+1), match
			}
		}
	}
	return "", nil
}

// linesWithoutComments reads a source of C or C++. Its lines keep their numbers.
func linesWithoutComments(folder, name string) []string {
	source := strings.Join(sourceline.ReadLines(folder, name), "")
	syntax := scan.Syntax{Comments: scan.CComments(), Literals: scan.C}
	code := syntax.Map(source, func(kind scan.Kind, text string) string {
		if kind == scan.Comment {
			return strings.Repeat("\n", strings.Count(text, "\n"))
		}
		return text
	})
	return strings.Split(code, "\n")
}
