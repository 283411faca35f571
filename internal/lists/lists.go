// Package lists has the operations on slices that package slices lacks.
package lists

import "slices"

// AppendNew appends the values that list does not contain yet.
func AppendNew[T comparable](list []T, values ...T) []T {
	for _, value := range values {
		if !slices.Contains(list, value) {
			list = append(list, value)
		}
	}
	return list
}
