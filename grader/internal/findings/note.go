package findings

import (
	"slices"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Note returns the remarks about a result, such as a failed build, skipped cases and hints, as one line separated by
// semicolons. It is used where there is no room for a report, as in the column "note" of the CSV gradebook.
// The caller may add remarks about the files that were handed in.
func Note(result result.Result, aboutFiles ...string) string {
	if wording.IsAbsent(result) {
		return wording.NoSubmission + ": " + result.Build.Reason
	}
	notes := slices.Concat(wording.NonEmpty(wording.PenaltyText(result), wording.UnreadableText(result)), result.Notes)
	if result.Error != "" {
		notes = append(notes, "the grader failed: "+result.Error)
	}
	if build := result.Build; build != nil {
		notes = append(notes, wording.BuildNote(build))
	}
	if wording.FailsUnscored(result) {
		notes = append(notes, "passes every case, but fails an unscored trace")
	}
	if result.Flaky != nil {
		notes = append(notes, "the answers differ from run to run: "+result.Flaky.Case)
	}
	notes = append(notes, wording.NonEmpty(wording.NotRunText(result), wording.WallClockLimitText(result))...)
	notes = append(notes, aboutFiles...)
	notes = append(notes, wording.NonEmpty(result.Chosen)...)
	for _, f := range List(result) {
		notes = append(notes, f.notes...)
	}
	return strings.Join(notes, "; ")
}
