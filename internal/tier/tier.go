// Package tier divides tests into tiers by their cost. A test that calls nothing in this package runs
// in `make test`, so it must be quick and need only Go. The Makefile selects the tests of the slower
// tiers by their names.
package tier

import (
	"os"
	"strconv"
	"strings"
	"testing"
)

// variable is the environment variable that says which tier is being run.
const variable = "ISRGRADE_TIER"

// Integration skips a test unless `make integration` is running. The test's name must begin with
// TestIntegration.
func Integration(t *testing.T) {
	t.Helper()
	skipUnlessTier(t, "integration", "TestIntegration")
}

// IntegrationAndEval is like [Integration], but also runs the test in `make eval`, where it takes a [Large] sample.
func IntegrationAndEval(t *testing.T) {
	t.Helper()
	if !Large() {
		Integration(t)
	}
}

// Eval skips a test unless `make eval` is running. The test's name must begin with TestEval.
func Eval(t *testing.T) {
	t.Helper()
	skipUnlessTier(t, "eval", "TestEval")
}

// Large reports whether `make eval` is running. If so, a test that normally checks a sample of its
// inputs should check more of them.
func Large() bool { return os.Getenv(variable) == "eval" }

func skipUnlessTier(t *testing.T, tier, prefix string) {
	t.Helper()
	if !strings.HasPrefix(t.Name(), prefix) {
		t.Fatalf("`make %s` would never run this test; begin its name with %s", tier, prefix)
	}
	if os.Getenv(variable) != tier {
		t.Skipf("runs in `make %s`, or with %s=%s", tier, variable, tier)
	}
}

// Rounds returns how many seeds or rounds a long property gets: a few in `make test`, all in the slower tiers, and a multiple of
// that in `make audit`. `make integration` repeats the tests of the packages that call it or [Sample].
func Rounds(few, all int) int {
	if os.Getenv(variable) == "" {
		return few
	}
	return all * Scale()
}

// Sample reports whether to test item i of a long list. `make test` takes every fourth, and the slower tiers all.
func Sample(i int) bool { return i%4 == 0 || os.Getenv(variable) != "" }

// EveryNth thins out a list that takes too long even for `make eval`. The seed says which items stay, so successive seeds cover
// the list. `make audit` keeps more of them, and the other tiers all.
func EveryNth[T any](n int, items []T) []T {
	stride := min(n/Scale(), len(items))
	if !Large() || stride < 2 {
		return items
	}
	var kept []T
	for i := Seed() % stride; i < len(items); i += stride {
		kept = append(kept, items[i])
	}
	return kept
}

// Seed returns the number that chooses a test's samples. The Makefile sets it.
func Seed() int { return number("RAPID_SEED") }

// Scale returns the factor by which `make audit` raises the size of a sample. It is 1 in the other tiers.
func Scale() int { return number("ISRGRADE_SCALE") }

// number returns the positive number in an environment variable, or else 1.
func number(name string) int {
	n, _ := strconv.Atoi(os.Getenv(name))
	return max(n, 1)
}
