package checkcmd

import (
	"os"
	"testing"

	"isrgrade/cmd/isrgrade/internal/console"
)

func TestAPipedReportGetsNoProgressLine(t *testing.T) {
	t.Setenv("TERM", "xterm")
	reader, pipe, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	defer pipe.Close()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	c := &console.Console{Stdout: pipe, Stderr: terminal}
	if progressLine(c, checkSettings{}, 1) != nil {
		t.Error("progress is drawn beside a piped report")
	}
	if progressLine(c, checkSettings{output: "report.txt"}, 1) == nil {
		t.Error("no progress is drawn, although the report goes to a file")
	}
}
