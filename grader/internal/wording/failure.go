package wording

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// FailureTitle summarizes a failed case in one line: its verdict, followed by the sentence that describes the difference. If
// the case has no such sentence (c.Difference is nil), the title names the output line and the field instead, as in "wrong
// answer, line 1, ISR".
func FailureTitle(c result.CaseResult) string {
	title := VerdictText(c.Verdict)
	if c.Difference != nil {
		return title + ": " + c.Difference.Text
	}
	if c.Line > 0 {
		title += ", line " + strconv.Itoa(c.Line)
	}
	if c.Field != "" {
		title += ", " + c.Field
	}
	return title
}

// ReplayCommand returns the "isrgrade check" command that runs one failed case again.
func ReplayCommand(result result.Result, evidence *result.Evidence) string {
	// evidence.Replayed holds the flags that select the case. They already include --track, so remove that flag from the
	// rest.
	rest := strings.TrimPrefix(checkArguments(result), TrackFlag(result))
	return suggest.Command("check %s %s", suggest.Quoted(evidence.Replayed), suggest.Quoted(rest))
}

// VerboseCommand returns the command that shows the example of every finding.
func VerboseCommand(result result.Result) string {
	return suggest.Command("check --verbose %s", suggest.Quoted(checkArguments(result)))
}

const check = "isrgrade check "

// checkArguments returns the flags and the program of the command that produced the result.
func checkArguments(result result.Result) string {
	if rest, found := strings.CutPrefix(result.Command, check); found {
		return rest
	}
	return DialectFlag(result) + programWord(studentsPath(result))
}

// archivePrefix matches the beginning of a path up to the last archive in it.
var archivePrefix = regexp.MustCompile(`(?i)^.*\.(?:zip|tar|tgz|gz|bz2|xz)/`)

// studentsPath returns the path of the graded program on the student's own machine, for a command that the student can run.
// It prefers result.GradedFile to result.Program, which is a path that a learning platform or the instructor chose.
func studentsPath(result result.Result) string {
	if result.GradedFile == "" {
		return result.Program
	}
	file := archivePrefix.ReplaceAllString(result.GradedFile, "")
	// For a project, GradedFile names the build file, such as Makefile or Cargo.toml. The command check needs the project's
	// folder instead.
	if slices.Contains([]string{"", ".txt", ".toml", ".mod", ".json", ".xml", ".gradle", ".kts", ".yaml", ".yml"}, path.Ext(file)) {
		return path.Dir(file)
	}
	return file
}

// TrackFlag returns "--track ID " if the command that produced the result begins with "isrgrade check --track ID", and
// otherwise "".
func TrackFlag(result result.Result) string {
	words := "--track " + result.Track + " "
	if strings.HasPrefix(result.Command, "isrgrade check "+words) {
		return words
	}
	return ""
}
