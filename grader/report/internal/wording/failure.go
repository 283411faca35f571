package wording

import (
	"strconv"
	"strings"

	"isrgrade/grader"
)

// FailureTitle says in a few words how a case failed: "wrong answer, line 1, ISR".
func FailureTitle(one grader.CaseResult) string {
	title := VerdictText(one.Verdict)
	if one.Line > 0 {
		title += ", line " + strconv.Itoa(one.Line)
	}
	if one.Field != "" {
		title += ", " + one.Field
	}
	return title
}

// ReplayCommand is the command that runs just this case of this program again.
// Flags stand before the program, as check wants them.
func ReplayCommand(result grader.Result, evidence *grader.Evidence) string {
	const check = "isrgrade check "
	rest, found := strings.CutPrefix(result.Command, check)
	if !found {
		rest = DialectFlag(result) + programWord(result.Program)
	}
	rest = strings.TrimPrefix(rest, TrackFlag(result)) // the evidence's words have it
	return check + evidence.Replayed + " " + rest
}

// TrackFlag are what a command line needs to mean the track of the result, as the
// command that made it had them.
func TrackFlag(result grader.Result) string {
	words := "--track " + result.Track + " "
	if strings.HasPrefix(result.Command, "isrgrade check "+words) {
		return words
	}
	return ""
}
