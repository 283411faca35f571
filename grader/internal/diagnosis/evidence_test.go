package diagnosis

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/internal/trial"
)

func TestNoStackTracePushesItsMessageOutOfTheEvidence(t *testing.T) {
	const message = "java.lang.IllegalStateException: empty"
	for frames := range 3 * maxStderrLines {
		var run trial.Run
		stack := strings.Repeat("\tat Leader.f(Leader.java:3)\n", frames)
		run.Outcome.Stderr = []byte(strings.Repeat("debug\n", 2*maxStderrLines) + message + "\n" + stack)
		if _, got := splitStderr(&run); !slices.Contains(got, message) || len(got) != maxStderrLines {
			t.Errorf("with %d frames, the evidence is %q", frames, got)
		}
	}
}
