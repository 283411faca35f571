package trial

import (
	"testing"

	"isrgrade/runner"
)

func TestOnlyTheAbortOfDotnetCountsAsAnExit(t *testing.T) {
	const exception = "Unhandled exception. System.InvalidOperationException: Cannot read keys"
	for _, test := range []struct {
		name, signal, stderr string
		want                 runner.Ending
	}{
		{"an exception in C#", "SIGABRT", exception, runner.Exited},
		{"an assertion in C", "SIGABRT", "a.c:3: main: Assertion failed.", runner.Signaled},
		{"another signal", "SIGSEGV", exception, runner.Signaled},
	} {
		ended := runner.Outcome{Ending: runner.Signaled, Signal: test.signal, Stderr: []byte(test.stderr)}
		got := withExitOfDotnet(ended)
		if got.Ending != test.want || got.Ending == runner.Exited && got.ExitCode == 0 {
			t.Errorf("%s: got %v with the status %d, want %v", test.name, got.Ending, got.ExitCode, test.want)
		}
	}
}
