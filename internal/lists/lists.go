// Package lists has the operations on slices that the standard package slices lacks.
package lists

import "slices"

// Filter returns a new slice with the elements for which keep reports true.
func Filter[T any](all []T, keep func(T) bool) []T {
	kept := all[:0:0] // It is nil only if all is.
	for _, x := range all {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

// AppendNew appends the values that list does not contain yet.
func AppendNew[T comparable](list []T, values ...T) []T {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}

// Unique returns the first occurrence of each value, in order, or nil for no values. Unlike repeated calls of
// [AppendNew], it takes linear time.
func Unique[T comparable](all []T) (unique []T) {
	seen := make(map[T]bool, len(all))
	for _, value := range all {
		if !seen[value] {
			seen[value] = true
			unique = append(unique, value)
		}
	}
	return unique
}
