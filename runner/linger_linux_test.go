package runner

import (
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

func TestIntegrationRunsThatLingerAfterTheirLinesAreStopped(t *testing.T) {
	tier.IntegrationAndEval(t)
	atEachLevel(t, func(t *testing.T, r Runner) {
		t.Parallel()
		limits := Limits{CPU: time.Second, Wall: time.Minute, Lines: 2}
		if o := run(t, r, shell("echo a; echo b; exec sleep 100"), nil, limits); !o.Lingered || o.Ending != WallLimit || string(o.Stdout) != "a\nb\n" {
			t.Errorf("a program that does not exit: %+v", o)
		}
		if o := run(t, r, shell("echo a; sleep 1.5; echo b"), nil, limits); o.Lingered || o.Ending != Exited {
			t.Errorf("a program that pauses before its last line: %+v", o)
		}
	})
}
