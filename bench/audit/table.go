package main

import (
	"fmt"
	"slices"

	"isrgrade/internal/testing/gate"
)

// where returns the elements for which keep reports true.
func where[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(element T) bool { return !keep(element) })
}

func printRow(title, value string) { fmt.Printf("%-56s %s\n", title, value) }

// checkFloor applies the named gate to the number of elements for which test reports true.
func checkFloor[T any](name string, all []T, test func(T) bool) error {
	return gate.Floor(name, len(where(all, test)), len(all))
}

// printShare prints a row that says for how many elements test reports true. It prints nothing if there are
// no elements.
func printShare[T any](title string, all []T, test func(T) bool) {
	if len(all) > 0 {
		n := len(where(all, test))
		printRow(title, fmt.Sprintf("%d of %d (%.0f%%)", n, len(all), 100*float64(n)/float64(len(all))))
	}
}
