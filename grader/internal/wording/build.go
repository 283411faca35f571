package wording

import (
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/result"
)

var (
	// linkerError matches the error messages of linkers, which often lack the word "error". It matches anywhere in a line,
	// because Rust's compiler quotes the linker in an indented note.
	linkerError = regexp.MustCompile(`(?i)multiple definition of|undefined (reference to|symbol)|duplicate symbol|cannot find -l`)
	// noCause matches the lines of a build's output that do not say why the build failed: quoted source, context such as "In
	// function 'main':", warnings, notes, and lines that only say that a step failed.
	noCause = regexp.MustCompile(`(?i)^\s|^\d+ \||^# |:$|(^|: )(warning|note)\b|ld returned \d+ exit|linker command failed|linking with .* failed|` +
		`\*\*\* \[.*\] Error|aborting due to|could not compile|had compilation errors`)

	// continuedError matches an error whose cause follows on an indented line, as Cargo prints some.
	continuedError = regexp.MustCompile(`(?m)^(error: .*:)\r?\n[ \t]+`)

	errorMessage = regexp.MustCompile(`(?i)error(\[\w+\]| \w+\d)?[:\]]|syntax error`)
	filePosition = regexp.MustCompile(`^\S+:\d+:| line \d+`)
	toolMessage  = regexp.MustCompile(`^\S+: `) // a message that begins with a tool's name, such as "make: ..."

	buildTool     = regexp.MustCompile(`^\S*(make|cargo|\bgo)(\.exe)?( |$)`)
	compilerError = regexp.MustCompile(`(?m)^.+\.\w+:\d+(:\d+)?: (fatal )?error|^\S+\.go:\d+:\d+: |^ *--> .+\.rs:`)
)

// BuildProblem completes a sentence about a program that was not built. It says "does not compile" only if a compiler
// has failed.
func BuildProblem(build *result.Build) string {
	switch {
	case build.Command == result.FindingProgram:
		return "was not found"
	case build.Command == result.OpeningUpload:
		return "could not be opened"
	case buildTool.MatchString(build.Command) && !hasCompilerError(build.Output):
		return "does not build"
	}
	return "does not compile"
}

func hasCompilerError(output string) bool {
	return compilerError.MatchString(output) || linkerError.MatchString(output)
}

// BuildNote explains a failed build in one line, quoting the compiler if it printed anything.
func BuildNote(build *result.Build) string {
	if strings.TrimSpace(build.Output) == "" {
		return JoinNonEmpty(BuildProblem(build)+": "+build.Reason, build.Note)
	}
	return BuildProblem(build) + ": " + Clip(strings.TrimSpace(causeIn(build.Output)), MaxExcerpt)
}

// causeIn returns the line of a build's output that best says why it failed. It prefers a compiler's error,
// then a linker's, then any line with a position, and then a message from a tool.
func causeIn(output string) string {
	output = continuedError.ReplaceAllString(output, "$1 ")
	lines := slices.DeleteFunc(strings.Split(output, "\n"), func(line string) bool { return strings.TrimSpace(line) == "" })
	useful := slices.DeleteFunc(slices.Clone(lines), noCause.MatchString)
	if at := slices.IndexFunc(useful, errorMessage.MatchString); at >= 0 {
		return useful[at]
	}
	for _, line := range lines {
		if at := linkerError.FindStringIndex(line); at != nil && at[0] > MaxExcerpt/2 {
			// The line begins with long file names. Drop them, or the caller would cut off the cause when it shortens the
			// line.
			return line[at[0]:]
		} else if at != nil {
			return line
		}
	}
	for _, cause := range []*regexp.Regexp{filePosition, toolMessage} {
		if at := slices.IndexFunc(useful, cause.MatchString); at >= 0 {
			return useful[at]
		}
	}
	return append(useful, lines...)[0]
}
