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

// Rounds returns how many seeds or rounds a slow property test should run. That is the argument few in `make test`, and the
// argument all in the slower tiers, multiplied by [Scale]. `make integration` finds the packages whose tests call Rounds or
// [Sample], and runs their tests again.
func Rounds(few, all int) int {
	if os.Getenv(variable) == "" {
		return few
	}
	return all * Scale()
}

// Sample reports whether a test should check item i of a long list. `make test` checks every fourth item, and the slower tiers
// check all of them.
func Sample(i int) bool { return i%4 == 0 || os.Getenv(variable) != "" }

// EveryNth returns every nth item of a list that takes too long to test in full even in `make eval`. [Seed] chooses the first
// item, so that successive seeds cover the whole list. `make audit` keeps more items, since n is divided by [Scale]. In the
// tiers other than eval, EveryNth returns all items.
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

// Seed returns the seed with which a test chooses its samples. It comes from RAPID_SEED, which the Makefile sets, and defaults
// to 1.
func Seed() int { return number("RAPID_SEED") }

// Scale returns the factor by which `make audit` raises the size of a sample. It is 1 in the other tiers.
func Scale() int { return number("ISRGRADE_SCALE") }

// number returns the positive number in an environment variable, or else 1.
func number(name string) int {
	n, _ := strconv.Atoi(os.Getenv(name))
	return max(n, 1)
}
