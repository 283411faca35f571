package toolchain

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"slices"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/lang"
)

// This file tries the other tools of a language, if the usual ones fail on a program. Each tool gets a new copy of the
// submission, because an untrusted build may have changed the last one.

// compileWithAnyTool returns the first build of a submission that succeeds. If none does, it returns the one with the
// most reliable error.
func (p *preparer) compileWithAnyTool(ctx context.Context, submission Submission) Compiled {
	usual := p.compilePath(ctx, submission)
	if !usual.isRefused() {
		return usual
	}
	if usual = p.orAcceptingVariant(ctx, submission, usual); !usual.isRefused() {
		return usual
	}
	for _, tool := range lang.Named(usual.common.Language).OtherTools {
		debuglog.Fallback(ctx, "the usual tools of "+usual.common.Language, usual.err)
		other := p.compileWith(ctx, submission, tool)
		if !other.isRefused() {
			return other
		}
		rejected := build.Rejection(other.err)
		switch {
		case rejected == nil:
		case !errors.As(usual.err, new(*CompileError)):
			rejected.Remark = cmp.Or(rejected.Remark, tool.RejectionRemark)
			usual = other
		case tool.ChoosesSources && bytes.Contains(rejected.Output, []byte(tool.SourceError)):
			usual = other
		}
	}
	return usual
}

// IsRefusal reports whether err says that a tool could not build the program, or is missing or broken. Any other error
// is a fault of the grader, such as an overloaded machine, and must not leave the program with the points of a worse
// build.
func IsRefusal(err error) bool {
	return errors.As(err, new(*CompileError)) || errors.As(err, new(*UsageError)) || errors.As(err, new(*MachineError))
}

func (c Compiled) isRefused() bool { return IsRefusal(c.err) }

func (p preparer) compileWith(ctx context.Context, submission Submission, tool lang.OtherTool) Compiled {
	p.otherTool = &tool
	return p.compilePath(ctx, submission)
}

// HasOtherTools reports whether the program was built, and other tools could build it too.
func (c Compiled) HasOtherTools() bool { return len(c.untriedTools()) > 0 }

// untriedTools returns the other tools of the language that come after the one that built the program.
func (c Compiled) untriedTools() []lang.OtherTool {
	if c.build == nil {
		return nil
	}
	tools := lang.Named(c.common.Language).OtherTools
	used := c.build.preparer.otherTool
	isUsed := func(tool lang.OtherTool) bool { return used != nil && tool.Name == used.Name }
	return tools[slices.IndexFunc(tools, isUsed)+1:]
}

// TryOtherTools is for a program that passes no case. It builds it with each of the other tools of its language, and
// calls rate for each build that succeeds. It returns the first build with the highest rating, or c if none exceeds the
// given rating, and closes the others. It stops at a rating of enough, or returns a build with a fault of the grader.
func (c Compiled) TryOtherTools(ctx context.Context, rating, enough int, rate func(Compiled) int) Compiled {
	best := c
	for _, tool := range c.untriedTools() {
		if rating >= enough {
			break
		}
		other := c.build.preparer.compileWith(ctx, c.submission, tool)
		if other.isRefused() {
			debuglog.Fallback(ctx, tool.Name, other.err)
			continue
		}
		if other.err != nil {
			_ = best.Close() // if this fails, a later build removes the leftover files
			return other
		}
		if otherRating := rate(other); otherRating > rating {
			note := "The program was built with " + tool.Name + ", because the usual build passes no case."
			other.common.Notes = append(other.common.Notes, note)
			best, other, rating = other, best, otherRating
		}
		_ = other.Close() // if this fails, a later build removes the leftover files
	}
	return best
}
