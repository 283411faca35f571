// Package tier divides tests into tiers by their cost. A test that calls nothing in this package runs
// in `make test`, so it must be quick and need only Go. The Makefile selects the tests of the slower
// tiers by their names.
package tier

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"os"
	"slices"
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

func checkName(t *testing.T, tier, prefix string) {
	t.Helper()
	if !strings.HasPrefix(t.Name(), prefix) {
		t.Fatalf("`make %s` would never run this test; begin its name with %s", tier, prefix)
	}
}

func skipUnlessTier(t *testing.T, tier, prefix string) {
	t.Helper()
	checkName(t, tier, prefix)
	if os.Getenv(variable) != tier {
		t.Skipf("runs in `make %s`, or with %s=%s", tier, variable, tier)
	}
}

// Rounds returns how many seeds or rounds a slow property test should run: few in `make test`, a third of all in `make
// integration`, and all times [Scale] in `make eval`. The test's name must begin with TestSampled.
func Rounds(t *testing.T, few, all int) int {
	t.Helper()
	checkName(t, "integration", "TestSampled")
	if Quick() {
		return few
	}
	return Size(max(few, (all+2)/3), all*Scale())
}

// Size returns large if the run is [Large] or [Exhaustive], and otherwise small.
func Size[T any](small, large T) T {
	if Large() || Exhaustive() {
		return large
	}
	return small
}

// Sample reports whether a test should check the item of a long list that has this name. `make test` checks about an eighth
// of the items, which [Seed] chooses, `make integration` the others, and `make eval` all. The test's name must begin with
// TestSampled.
func Sample(t *testing.T, name string) bool {
	t.Helper()
	checkName(t, "integration", "TestSampled")
	isQuick := rank(name)%8 == 0
	return Large() || isQuick == Quick()
}

// Quick reports whether `make test` is running.
func Quick() bool { return os.Getenv(variable) == "" }

// Exhaustive reports whether `make audit` is running the integration tests, which then try every combination.
func Exhaustive() bool { return os.Getenv("ISRGRADE_EXHAUSTIVE") != "" }

// Combines reports whether a test that has two lists, such as languages and levels, should try item i of the m in the
// first with item j of the n in the second. [Seed] chooses the fewest pairs in which every item occurs. If the run is
// [Exhaustive] or [Large], all pairs are tried.
func Combines(i, m, j, n int) bool {
	shorter := min(m, n)
	return Exhaustive() || Large() || (i+Seed()-1)%shorter == j%shorter
}

// EveryNth returns one in n of the items of a list that takes too long to test in full even in `make eval`, in their order.
// [Seed] chooses them, and there is always at least one. `make audit` keeps more items, since n is divided by [Scale]. In the
// tiers other than eval, EveryNth returns all items.
//
// The name of an item is the text that fmt.Sprint gives. For an item with pointers or functions, use [EveryNthByName].
func EveryNth[T any](n int, items []T) []T {
	return EveryNthByName(n, items, func(item T) string { return fmt.Sprint(item) })
}

// EveryNthByName is like [EveryNth], with a function that returns the name of an item.
func EveryNthByName[T any](n int, items []T, name func(T) string) []T {
	n /= Scale()
	if !Large() || n < 2 || len(items) == 0 {
		return items
	}
	var ranks []uint64
	for _, item := range items {
		ranks = append(ranks, rank(name(item)))
	}
	highest := slices.Sorted(slices.Values(ranks))[(len(items)-1)/n]
	var kept []T
	for i, item := range items {
		if ranks[i] <= highest {
			kept = append(kept, item)
		}
	}
	return kept
}

// rank returns a number that the seed and an item's name determine. Samples go by this hash, and not by position, because
// a sample of every 4th track and every 20th file of it would never reach three quarters of a track's files.
func rank(name string) uint64 {
	hash := sha256.Sum256(fmt.Appendf(nil, "%d %s", Seed(), name))
	return binary.BigEndian.Uint64(hash[:])
}

// Seed returns the seed with which a test chooses its samples. It comes from RAPID_SEED, which the Makefile sets, and defaults
// to 1.
func Seed() int { return number("RAPID_SEED") }

// SeedFrom returns the seed for a test's own generator: base if [Seed] is 1, and a million more for each later seed. The gap
// keeps the samples of two runs apart in a test that counts its seeds up from base.
func SeedFrom(base int) uint64 { return uint64(base) + 1_000_000*uint64(Seed()-1) }

// Scale returns the factor by which `make audit` raises the size of a sample. It is 1 in the other tiers.
func Scale() int { return number("ISRGRADE_SCALE") }

// number returns the positive number in an environment variable, or else 1.
func number(name string) int {
	n, _ := strconv.Atoi(os.Getenv(name))
	return max(n, 1)
}
