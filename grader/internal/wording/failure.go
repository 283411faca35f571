package wording

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/result"
)

// FailureTitle summarizes a failed case: its verdict and what differs. If the
// outputs were not aligned, it has the form "wrong answer, line 1, ISR".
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
	rest := strings.TrimPrefix(checkArguments(result), TrackFlag(result)) // evidence.Replayed, the flags that select the case, includes it
	return check + evidence.Replayed + " " + rest
}

// VerboseCommand returns the command that shows the example of every finding.
func VerboseCommand(result result.Result) string {
	return check + "--verbose " + checkArguments(result)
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

// studentsPath returns the path of the graded program on the student's machine. The result's Program is of no use there, since
// a learning platform or the instructor has named it.
func studentsPath(result result.Result) string {
	if result.GradedFile == "" {
		return result.Program
	}
	file := archivePrefix.ReplaceAllString(result.GradedFile, "")
	// A project is graded under the name of its manifest, such as Makefile or Cargo.toml, but check takes its folder.
	if slices.Contains([]string{"", ".txt", ".toml", ".mod", ".json", ".xml", ".gradle", ".kts", ".yaml", ".yml"}, path.Ext(file)) {
		return path.Dir(file)
	}
	return file
}

// TrackFlag returns "--track ID " if the command that produced the result had that flag first, and
// otherwise "".
func TrackFlag(result result.Result) string {
	words := "--track " + result.Track + " "
	if strings.HasPrefix(result.Command, "isrgrade check "+words) {
		return words
	}
	return ""
}
