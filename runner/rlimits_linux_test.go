package runner

import (
	"slices"
	"testing"

	"golang.org/x/sys/unix"
)

// A JVM reserves a gibibyte for its classes, however little memory the program uses.
func TestASmallMemoryLimitLeavesARuntimeRoomToReserve(t *testing.T) {
	for _, memory := range []int64{16 << 20, 256 << 20, 4 << 30} {
		if room := int64(dataSize(Limits{Memory: memory})) - memory; room < 1<<30 {
			t.Errorf("with a limit of %d MiB, a program can reserve only %d MiB more", memory>>20, room>>20)
		}
	}
}

// A template for contests sets RLIM_INFINITY, which any hard limit refuses.
func TestAProgramMayAskForAnUnlimitedStack(t *testing.T) {
	all := rlimits(Limits{Memory: 256 << 20}, false)
	stack := all[slices.IndexFunc(all, func(l rlimit) bool { return l.resource == unix.RLIMIT_STACK })]
	if stack.hard != unix.RLIM_INFINITY {
		t.Errorf("the stack has a hard limit of %d bytes", stack.hard)
	}
}
