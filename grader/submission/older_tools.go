package submission

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/versions"
)

// olderToolNotes returns a note for each tool that is older than listed, if that may be why the program fails. They
// belong before the other notes, since an entry of the instructor's list has little room.
func (p *pipeline) olderToolNotes(ctx context.Context, r result.Result, prepared toolchain.Prepared) []string {
	if !mayNeedNewerTool(r) {
		return nil
	}
	const format = "The program was checked with %s, but the exercise is written for %s. " +
		"That matters only if it uses newer features."
	var notes []string
	for _, older := range prepared.OlderTools(ctx, p.Toolchain.Tools) {
		notes = append(notes, fmt.Sprintf(format, older, versions.Listed(older.Name)))
	}
	return notes
}

// withOlderTools adds the notes of [pipeline.olderToolNotes] to a result.
func withOlderTools(r result.Result, notes []string) result.Result {
	hasStarted := slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool {
		hasPrinted := c.Verdict == result.WrongAnswer && (c.Line > 1 || c.Actual != "")
		return !c.Hidden && (hasPrinted || c.Verdict == result.Accepted)
	})
	r.OlderTool = notes != nil && r.Score == 0 && !hasStarted
	r.Notes = slices.Concat(notes, r.Notes)
	return r
}

// mayNeedNewerTool reports whether a program does not build, passes no case, or crashes, as one does when it reaches a
// function that its runtime lacks. Students read the note, so hidden cases do not count.
func mayNeedNewerTool(r result.Result) bool {
	has := func(verdict result.Verdict) bool {
		return slices.ContainsFunc(r.Cases, func(c result.CaseResult) bool { return !c.Hidden && c.Verdict == verdict })
	}
	// A program that prints what the starter prints has shown that it runs.
	return !r.Starter && (!has(result.Accepted) || has(result.RunTimeError))
}
