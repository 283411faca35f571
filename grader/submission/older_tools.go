package submission

import (
	"context"
	"fmt"
	"slices"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
	"isrgrade/runner/toolchain/versions"
)

// withOlderTools adds a note for each tool that is older than listed, if the program does not build or passes no case.
// The notes come first, since an entry of the instructor's list has little room.
func (p *pipeline) withOlderTools(ctx context.Context, r result.Result, prepared toolchain.Prepared) result.Result {
	isPassed := func(c result.CaseResult) bool { return c.Verdict == result.Accepted }
	// A program that prints what the starter prints has shown that it runs.
	if r.Starter || slices.ContainsFunc(r.Cases, isPassed) {
		return r
	}
	const format = "The program was checked with %s, but the exercise is written for %s. " +
		"That matters only if it uses newer features."
	var notes []string
	for _, older := range prepared.OlderTools(ctx, p.Toolchain.Tools) {
		notes = append(notes, fmt.Sprintf(format, older, versions.Listed(older.Name)))
	}
	r.Notes = append(notes, r.Notes...)
	return r
}
