// Package tier sorts tests by cost. A test that calls nothing here belongs to `make test`:
// it is quick, and needs only Go. The Makefile selects the others by their names.
package tier

import (
	"os"
	"strings"
	"testing"
)

// variable names the tier that is being run.
const variable = "ISRGRADE_TIER"

// Integration skips a test unless `make integration` runs it. Its name must begin with
// TestIntegration.
func Integration(t *testing.T) {
	t.Helper()
	only(t, "integration", "TestIntegration")
}

// Eval skips a test unless `make eval` runs it. Its name must begin with TestEval.
func Eval(t *testing.T) {
	t.Helper()
	only(t, "eval", "TestEval")
}

// Large reports whether `make eval` is running. Tests that normally sample then run everything.
func Large() bool { return os.Getenv(variable) == "eval" }

func only(t *testing.T, tier, prefix string) {
	t.Helper()
	if !strings.HasPrefix(t.Name(), prefix) {
		t.Fatalf("`make %s` would never run this test; begin its name with %s", tier, prefix)
	}
	if os.Getenv(variable) != tier {
		t.Skipf("runs in `make %s`, or with %s=%s", tier, variable, tier)
	}
}
