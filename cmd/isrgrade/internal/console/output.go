package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"strconv"
	"sync"

	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/grader/report"
)

// columns returns $COLUMNS or the terminal's width, or 0 if neither is known.
func (c *console) columns() int {
	if columns, err := strconv.Atoi(os.Getenv("COLUMNS")); err == nil && columns > 0 {
		return columns
	}
	file, isFile := c.stdout.(*os.File)
	if !isFile {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0 // standard output is not a terminal
	}
	return width
}

// outputBufferSize is large enough to hold all replies to a trace of ordinary size. If such a trace
// turns out to be malformed, the buffer is never flushed, so the user sees the error without partial
// output.
const outputBufferSize = 1 << 20

// print calls write with a buffered standard output, and returns the first write error.
func (c *console) print(write func(out io.Writer)) error {
	out := bufio.NewWriter(c.stdout)
	write(out)
	return flush(out)
}

// buffered returns an action that calls write with a buffered standard output.
func (c *console) buffered(write func(*cli.Context, io.Writer) error) cli.ActionFunc {
	return func(ctx *cli.Context) error {
		out := bufio.NewWriter(c.stdout)
		if err := write(ctx, out); err != nil {
			return err
		}
		return flush(out)
	}
}

// printNotes prints remarks to standard error. A remark may quote a user's file, so its control characters are replaced.
func (c *console) printNotes(notes []string) {
	for _, note := range notes {
		fmt.Fprintf(c.stderr, "note: %s\n", report.Visible(note))
	}
}

func flush(out *bufio.Writer) error {
	if err := out.Flush(); err != nil {
		return fmt.Errorf("write the output: %w", err)
	}
	return nil
}

// syncWriter lets the debug log and the command write to standard error from several goroutines. A
// syncWriter is not recognized as a terminal, so no progress line is drawn between the log records.
type syncWriter struct {
	mutex sync.Mutex
	out   io.Writer
}

func (w *syncWriter) Write(text []byte) (int, error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.out.Write(text)
}

// saveNewOutput writes the file that --output names. It never overwrites, because the file may be a student's work.
func (c *console) saveNewOutput(output string, text []byte) error {
	defer c.cleanup.delayExit()()
	return outfile.Create(output, text, 0o644, "give another name")
}
