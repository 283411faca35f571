// Package steplist edits the list of steps that a command performs.
//
// A mistake in the order of steps edits the list instead of replacing it, so that several such
// mistakes can be combined. No function modifies its argument. An edit that refers to a step that
// is not in the list does nothing, because another mistake may have removed that step.
package steplist

import "slices"

// Without removes every occurrence of the unwanted steps.
func Without[S comparable](steps []S, unwanted ...S) []S {
	return slices.DeleteFunc(slices.Clone(steps), func(step S) bool { return slices.Contains(unwanted, step) })
}

// Prepend adds steps at the start.
func Prepend[S any](steps []S, added ...S) []S { return slices.Concat(added, steps) }

// Append adds steps at the end.
func Append[S any](steps []S, added ...S) []S { return slices.Concat(steps, added) }

// Replace replaces the first occurrence of old.
func Replace[S comparable](steps []S, old S, replacements ...S) []S {
	i := slices.Index(steps, old)
	if i < 0 {
		return steps
	}
	return slices.Concat(steps[:i], replacements, steps[i+1:])
}

// InsertBefore adds steps directly before the first occurrence of mark.
func InsertBefore[S comparable](steps []S, mark S, added ...S) []S {
	return Replace(steps, mark, Append(added, mark)...)
}

// InsertAfter adds steps directly after the first occurrence of mark.
func InsertAfter[S comparable](steps []S, mark S, added ...S) []S {
	return Replace(steps, mark, Prepend(added, mark)...)
}

// An Edit returns a changed copy of a list of steps.
type Edit[S any] func(steps []S) []S

// Removing returns an edit that removes a step.
func Removing[S comparable](step S) Edit[S] {
	return func(steps []S) []S { return Without(steps, step) }
}

// MoveBefore moves step to directly before the first occurrence of mark.
func MoveBefore[S comparable](steps []S, step, mark S) []S {
	if !slices.Contains(steps, step) || !slices.Contains(steps, mark) {
		return steps
	}
	return InsertBefore(Without(steps, step), mark, step)
}
