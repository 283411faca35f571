package runner

import (
	"os"
	"os/exec"
	"testing"

	"isrgrade/internal/testing/tier"
)

// The test runs itself again from a shell that holds 200 MB, as a large build tool or web server would start the grader.
func TestIntegrationALargeParentOfTheGraderHidesNoPeakOfMemory(t *testing.T) {
	tier.Integration(t)
	if os.Getenv("HAS_LARGE_PARENT") == "" {
		const script = `x=$(head -c 200000000 /dev/zero | tr '\0' x); HAS_LARGE_PARENT=yes exec "$@"`
		again := exec.Command("/bin/sh", "-c", script, "sh", os.Args[0], "-test.run", t.Name())
		if output, err := again.CombinedOutput(); err != nil {
			t.Errorf("%v\n%s", err, output)
		}
		return
	}
	atEachLevel(t, func(t *testing.T, r Runner) {
		for size, want := range map[string]Ending{"1M": Exited, "150M": MemoryLimit} {
			program := shell("exec dd if=/dev/urandom of=/dev/null count=1 iflag=fullblock bs=" + size)
			if o := run(t, r, program, nil, Limits{Memory: 100 * mebibyte}); o.Ending != want {
				t.Errorf("with a buffer of %s, the ending is %v; want %v\n%s", size, o.Ending, want, o.Stderr)
			}
		}
	})
}

func TestTheMemoryOfTheGraderDoesNotCountForAProgram(t *testing.T) {
	atEachLevel(t, func(t *testing.T, r Runner) {
		if o := run(t, r, shell("exit"), nil, Limits{}); o.PeakRSS > 6*mebibyte {
			t.Fatalf("a shell that does nothing has a peak of %d KiB", o.PeakRSS/kibibyte)
		}
	})
}
