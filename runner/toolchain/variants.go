package toolchain

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/lang"
)

// This file lists the other builds of a program, and tries those that may accept a program that its usual tools refuse.
// Each gets a new copy of the submission, because an untrusted build may have changed the last one.

// A Variant selects one of the ways to build a program. The zero value is the usual build.
type Variant struct {
	// IsAddition is set if the variant only adds something to the build that listed it: sources, or a call of the
	// project's script.
	IsAddition bool
	// SharesBuild is set if the variant only starts the build that listed it without options of ours; see
	// [Compiled.StartedAs].
	SharesBuild bool

	name string // the name of a [lang.Variant], or ""
	note string // tells the student why it is used
	sourceAccess
}

// String returns a text that differs between the variants of a program.
func (v Variant) String() string { return fmt.Sprint(v.name, " ", v.sourceAccess) }

// Variants returns the other builds of the program's language, under which it may behave differently.
func (p Prepared) Variants() (variants []Variant) {
	if p.build == nil {
		return nil
	}
	r := p.build.recipe
	for _, v := range r.Language.Variants {
		if v.MayDiffer == nil || v.MayDiffer(r.Language, r.Standard) {
			access := p.build.variant.sourceAccess
			variants = append(variants, Variant{v.IsAddition, v.SharesBuild, v.Name, v.Note, access})
		}
	}
	return variants
}

// StartedAs returns the build as one of its variants with SharesBuild starts it. The two share their build folder, so
// only c is to be closed.
func (c Compiled) StartedAs(v Variant) Compiled {
	state := *c.build
	state.recipe.Language, _ = state.recipe.Language.WithVariant(v.name)
	c.build, c.submission.Variant = &state, v
	return c
}

// MayNeedVariantToStart reports whether a right program may print nothing at all in this build, but run in one of its
// [Prepared.Variants]. The caller should find that out before it runs all cases.
func (c Compiled) MayNeedVariantToStart() bool {
	for _, variant := range (Prepared{build: c.build}).Variants() {
		if _, v := c.build.recipe.Language.WithVariant(variant.name); v.IsAddition || v.ReplacesTools {
			return true
		}
	}
	return false
}

// NeedsVariant reports whether the program's standard error shows that it uses a feature that only this variant has.
func (p Prepared) NeedsVariant(v Variant, stderr []byte) bool {
	return p.build != nil && v.name != "" && p.build.recipe.Language.NeededVariant(string(stderr), p.Root) == v.name
}

// IsRefusal reports whether err says that a tool could not build the program, or is missing or broken. Any other error
// is a fault of the grader, such as an overloaded machine, and must not leave the program with the points of a worse
// build.
func IsRefusal(err error) bool {
	return errors.As(err, new(*CompileError)) || errors.As(err, new(*UsageError)) || errors.As(err, new(*MachineError))
}

// orAcceptingVariant returns the usual build of a submission, or else the first variant that builds. If none does, it
// returns the build with the most reliable error.
func (p *preparer) orAcceptingVariant(ctx context.Context, submission Submission, usual Compiled) Compiled {
	if submission.Variant.name != "" {
		return usual
	}
	for _, v := range lang.Named(usual.common.Language).Variants {
		mayAccept := v.ReplacesTools && IsRefusal(usual.err) || v.IsNeeded != nil && build.Rejection(usual.err) != nil
		if !mayAccept {
			continue
		}
		debuglog.Fallback(ctx, "the usual tools of "+usual.common.Language, usual.err)
		submission.Variant.name = v.Name
		other := p.compilePath(ctx, submission)
		if !IsRefusal(other.err) {
			return other
		}
		usual = moreReliable(usual, other, v)
	}
	return usual
}

// moreReliable returns the one of two failed builds whose error is to be reported. The other build is that of v.
func moreReliable(usual, other Compiled, v lang.Variant) Compiled {
	rejected := build.Rejection(other.err)
	switch {
	case v.IsNeeded != nil: // Missing tools count only if the program needs them.
		if rejected != nil || build.Rejection(usual.err).NeedsVariant {
			return other
		}
	case rejected == nil:
	case !errors.As(usual.err, new(*CompileError)):
		rejected.Remark = cmp.Or(rejected.Remark, v.RejectionRemark)
		return other
	case v.ChoosesSources && bytes.Contains(rejected.Output, []byte(v.SourceError)):
		return other
	}
	return usual
}
