package toolchain

import (
	"context"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/lang"
)

// Variants returns the values of [Submission.Variant] under which the program may behave differently.
func (p Prepared) Variants() (names []string) {
	if p.build == nil {
		return nil
	}
	r := p.build.recipe
	for _, v := range r.Language.Variants {
		if v.MayDiffer == nil || v.MayDiffer(r.Language.CodeBelow(p.Root), r.Standard) {
			names = append(names, v.Name)
		}
	}
	return names
}

// NeedsVariant reports whether the program's standard error shows that it uses a feature that only this variant has.
func (p Prepared) NeedsVariant(name string, stderr []byte) bool {
	return p.build != nil && p.build.recipe.Language.NeededVariant(string(stderr), p.Root) == name
}

// orAcceptingVariant builds a program that the usual tools have rejected with the variant that accepts more programs,
// if there is one. If that variant's tools are missing, the rejection stands, unless the program needs them.
func (p *preparer) orAcceptingVariant(ctx context.Context, submission Submission, usual Compiled) Compiled {
	rejected := build.Rejection(usual.err)
	for _, v := range lang.Named(usual.common.Language).Variants {
		if v.IsNeeded == nil || rejected == nil || submission.Variant != "" {
			continue
		}
		debuglog.Fallback(ctx, "the usual tools of "+usual.common.Language, usual.err)
		submission.Variant = v.Name
		other := p.compilePath(ctx, submission)
		if !other.isRefused() || build.Rejection(other.err) != nil || rejected.NeedsVariant {
			return other
		}
	}
	return usual
}
