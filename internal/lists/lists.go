// Package lists has the operations on slices that the standard package slices lacks.
package lists

import "slices"

// Filter returns a new slice with the elements for which keep reports true.
func Filter[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !keep(x) })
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
