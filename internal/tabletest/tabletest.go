// Package tabletest helps to write a table test in which each row says how its situation differs from the usual one.
package tabletest

import "testing"

// New returns a function that tests one row. It calls reset to set up the usual situation in the test's variables,
// then each of the row's changes, and compares the result of observe with want.
func New[T comparable](t *testing.T, reset func(), observe func() T) func(situation string, want T, changes ...func()) {
	return func(situation string, want T, changes ...func()) {
		t.Helper()
		reset()
		for _, change := range changes {
			change()
		}
		if got := observe(); got != want {
			t.Errorf("%s: got %#v, want %#v", situation, got, want)
		}
	}
}
