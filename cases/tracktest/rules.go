// Package tracktest has test helpers for checks that need a track's own data: its typed
// rules, its tables of expected output, or its exam. Checks that need none of these run
// for all tracks in cases/tracks.
package tracktest

import (
	"reflect"
	"slices"
	"testing"

	"isrgrade/reference"
)

// Catalogue checks that each mistake replaces exactly the rule that its Replaces field names. It
// also checks that applying a mistake, or one of its variants, to one copy of the rules does not
// alter other copies. correct must return a new copy of the correct rules.
func Catalogue[R any](t *testing.T, correct func() R, catalogue []reference.Mistake[R]) {
	t.Helper()
	before, scratch := correct(), correct()
	for _, mistake := range catalogue {
		mutated := correct()
		mistake.Apply(&mutated)
		if got := Replaced(&before, &mutated); !slices.Equal(got, []string{mistake.Replaces}) {
			t.Errorf("%s replaces %v, it names %s", mistake.ID, got, mistake.Replaces)
		}
		mistake.Apply(&scratch)
		for _, variant := range mistake.Variants {
			variant(&scratch)
		}
	}
	after := correct()
	if names := Replaced(&before, &after); names != nil {
		t.Errorf("making mistakes changed the right rules' %v", names)
	}
}

// Replaced returns the names of the fields in which two structs of rules differ. Functions are
// compared by code pointer, and everything else by value.
func Replaced[R any](correct, mutated *R) []string {
	var names []string
	a, b := reflect.ValueOf(*correct), reflect.ValueOf(*mutated)
	for i := range a.NumField() {
		if !same(a.Field(i), b.Field(i)) {
			names = append(names, a.Type().Field(i).Name)
		}
	}
	return names
}

func same(a, b reflect.Value) bool {
	switch a.Kind() {
	case reflect.Func:
		return a.Pointer() == b.Pointer()
	case reflect.Struct:
		for i := range a.NumField() {
			if !same(a.Field(i), b.Field(i)) {
				return false
			}
		}
		return true
	default:
		return reflect.DeepEqual(a.Interface(), b.Interface())
	}
}
