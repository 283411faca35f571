package submission

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/grader/result"
	"isrgrade/runner/toolchain"
)

// These rate how far a build gets on the visible cases.
const (
	printsNoReply = iota
	printsReplies
	passesCase
)

// withBestTool returns the given build, unless that passes no case and another tool of its language does better.
func (b *builder) withBestTool(ctx context.Context, usual toolchain.Compiled) (toolchain.Compiled, error) {
	if !usual.HasOtherTools() {
		return usual, nil
	}
	var firstErr error
	rate := func(compiled toolchain.Compiled) int {
		rating, err := b.rate(ctx, compiled)
		firstErr = cmp.Or(firstErr, err)
		return rating
	}
	best := usual.TryOtherTools(ctx, rate(usual), passesCase, rate)
	return best, firstErr
}

// rate runs a build on two visible cases and, if it replies but passes neither, on all until its first timeout.
func (b *builder) rate(ctx context.Context, compiled toolchain.Compiled) (int, error) {
	prepared, err := compiled.Prepare(ctx, "")
	if err != nil {
		return printsNoReply, err
	}
	suite, program, options := cmp.Or(b.Whole, b.Suite).Visible(), b.programOf(prepared), b.Options
	options.UntilTimeout = true
	screened, err := suite.Screening(ctx, b.runners, program, options)
	if err != nil || !screened.Answers {
		return printsNoReply, err
	}
	isPassed := func(c result.CaseResult) bool { return c.Verdict == result.Accepted }
	if slices.ContainsFunc(screened.Result.Cases, isPassed) {
		return passesCase, nil
	}
	measured, err := suite.Measure(ctx, b.runners, program, options)
	if slices.ContainsFunc(measured.Cases, isPassed) {
		return passesCase, err
	}
	return printsReplies, err
}
