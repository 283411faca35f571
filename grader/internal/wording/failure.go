package wording

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/intake/archive"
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

// ReplayCommand returns the "isrgrade check" command that runs one failed case again, or "" if there is none. A hidden
// case needs options.Command, because a plain check on the student's machine does not have it.
func ReplayCommand(r result.Result, c result.CaseResult, options Options) string {
	if c.Evidence == nil || c.Evidence.Replayed == "" || c.Hidden && options.Command == nil {
		return ""
	}
	args := dialectFlag(r) + programWord(studentsPath(r))
	if options.Command != nil {
		args = strings.Join(options.Command.Args, " ") // the flags that select the case already include the track
	}
	return suggest.Command("check %s %s", suggest.Quoted(c.Evidence.Replayed), suggest.Quoted(args))
}

// insideArchives returns the part of a path that follows the last archive in it.
func insideArchives(file string) string {
	elements := strings.Split(file, "/")
	for i, element := range slices.Backward(elements[:len(elements)-1]) {
		if archive.Extension(element) != "" {
			return path.Join(elements[i+1:]...)
		}
	}
	return file
}

// studentsPath returns the path of the graded program on the student's own machine, for a command that the student can run.
// It prefers result.GradedFile to result.Program, which is a path that a learning platform or the instructor chose.
func studentsPath(result result.Result) string {
	if result.GradedFile == "" {
		return result.Program
	}
	file := insideArchives(result.GradedFile)
	// For a project, GradedFile names the build file, such as Makefile or Cargo.toml. The command check needs the project's
	// folder instead.
	if slices.Contains([]string{"", ".txt", ".toml", ".mod", ".json", ".xml", ".gradle", ".kts", ".yaml", ".yml"}, path.Ext(file)) {
		return path.Dir(file)
	}
	return file
}
