package runner

import "testing"

// A JVM reserves a gibibyte for its classes, however little memory the program uses.
func TestASmallMemoryLimitLeavesARuntimeRoomToReserve(t *testing.T) {
	for _, memory := range []int64{16 << 20, 256 << 20, 4 << 30} {
		if room := int64(dataSize(Limits{Memory: memory})) - memory; room < 1<<30 {
			t.Errorf("with a limit of %d MiB, a program can reserve only %d MiB more", memory>>20, room>>20)
		}
	}
}
