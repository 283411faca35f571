package wording

import (
	"testing"

	"isrgrade/grader/result"
)

// The command that a page suggests must select the result's track, exactly once.
func TestReplayCommandNamesTheTrackOnce(t *testing.T) {
	for _, row := range []struct {
		track            string
		command          *CheckCommand
		replayed, replay string
	}{
		{
			"isr", &CheckCommand{Args: []string{"leader.py"}}, "--case 1-log/a",
			"isrgrade check --case 1-log/a leader.py",
		},
		{"kafka",
			&CheckCommand{TrackArgs: []string{"--track", "kafka"}, Args: []string{"--strict", "leader.py"}},
			"--track kafka --case 1-log/a", "isrgrade check --track kafka --case 1-log/a --strict leader.py"},
		{"kafka", nil, "--track kafka --case 1-log/a",
			"isrgrade check --track kafka --case 1-log/a leader.py"}, // a page of a class
	} {
		r := result.Result{Track: row.track, Program: "leader.py"}
		c := result.CaseResult{Evidence: &result.Evidence{Replayed: row.replayed}}
		if got := ReplayCommand(r, c, Options{Command: row.command}); got != row.replay {
			t.Errorf("%s, %q: the replay is %q, want %q", row.track, row.command, got, row.replay)
		}
	}
}

func TestReplayCommandNamesWhatTheStudentHas(t *testing.T) {
	for graded, want := range map[string]string{
		"leader.c": "leader.c", "code.zip/src/leader.c": "src/leader.c", "all.ZIP/hw.tar.gz/Main.java": "Main.java",
		"code.7z/leader.c": "leader.c", "code.txz/leader.c": "leader.c",
		"Makefile": ".", "code.zip/hw/Cargo.toml": "hw", "my leader.py": "'my leader.py'",
	} {
		r := result.Result{Program: "lovelaceada_12_345_upload", GradedFile: graded}
		c := result.CaseResult{Evidence: &result.Evidence{Replayed: "--case a"}}
		if got := ReplayCommand(r, c, Options{}); got != "isrgrade check --case a "+want {
			t.Errorf("%s: got %q, want it to name %s", graded, got, want)
		}
	}
}
