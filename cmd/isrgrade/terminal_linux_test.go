package main

import (
	"os"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/display"
)

func openTerminal(t *testing.T) *os.File {
	t.Helper()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Skipf("no pseudo-terminal: %v", err)
	}
	t.Cleanup(func() { _ = terminal.Close() })
	return terminal
}

func TestADumbTerminalGetsNoProgressLine(t *testing.T) {
	for name, want := range map[string]bool{"xterm": true, "dumb": false} {
		t.Setenv("TERM", name)
		if drawn := display.NewProgressLine(openTerminal(t), 1) != nil; drawn != want {
			t.Errorf("TERM=%s: progress line drawn: %t, want %t", name, drawn, want)
		}
	}
}

func TestExplainOnATerminalPrintsUsage(t *testing.T) {
	var out strings.Builder
	c := &console{stdin: openTerminal(t), stdout: &out, stderr: &out}
	if status := c.run(t.Context(), []string{"isrgrade", "explain"}); status != statusUsage {
		t.Errorf("status %d, want 2", status)
	}
	checkContains(t, out.String(), "a stage", "a mistake", "a trace file")
}
