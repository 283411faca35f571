package wording

import (
	"strconv"
	"strings"

	"isrgrade/grader/result"
)

// FailureTitle summarizes a failed case: "wrong answer, line 1, ISR".
func FailureTitle(c result.CaseResult) string {
	title := VerdictText(c.Verdict)
	if c.Line > 0 {
		title += ", line " + strconv.Itoa(c.Line)
	}
	if c.Field != "" {
		title += ", " + c.Field
	}
	return title
}

// ReplayCommand returns the "isrgrade check" command that runs one failed case again. It puts the flags
// that select the case before the program.
func ReplayCommand(result result.Result, evidence *result.Evidence) string {
	const check = "isrgrade check "
	rest, found := strings.CutPrefix(result.Command, check)
	if !found {
		rest = DialectFlag(result) + programWord(result.Program)
	}
	rest = strings.TrimPrefix(rest, TrackFlag(result)) // evidence.Replayed, the flags that select the case, includes it
	return check + evidence.Replayed + " " + rest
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
