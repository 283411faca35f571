package e2e

import (
	"fmt"
	"sync"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
)

// exportsAutograders reports whether the binary under test may be put into an autograder, which runs on linux/amd64.
var exportsAutograders = sync.OnceValue(func() bool {
	_, _, err := export.ReadBinary(binary)
	return err == nil
})

func needAutograder(t *testing.T) {
	t.Helper()
	if !exportsAutograders() {
		t.Skip("an autograder needs the executable for linux/amd64")
	}
}

// scriptCondition implements the condition [autograder].
func scriptCondition(name string) (bool, error) {
	if name != "autograder" {
		return false, fmt.Errorf("unknown condition %q", name)
	}
	return exportsAutograders(), nil
}
