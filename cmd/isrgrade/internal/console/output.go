package console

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
	"isrgrade/internal/textfmt"
)

// Columns returns $COLUMNS or the terminal's width, or 0 if neither is known.
func (c *Console) Columns() int {
	if columns, err := strconv.Atoi(os.Getenv("COLUMNS")); err == nil && columns > 0 {
		return columns
	}
	file, isFile := c.Stdout.(*os.File)
	if !isFile {
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0 // standard output is not a terminal
	}
	return width
}

// BufferSize is large enough to hold all replies to a trace of ordinary size. If such a trace
// turns out to be malformed, the buffer is never flushed, so the user sees the error without partial
// output.
const BufferSize = 1 << 20

// Print calls write with a buffered standard output, and returns the first write error.
func (c *Console) Print(write func(out io.Writer)) error {
	out := bufio.NewWriter(c.Stdout)
	write(out)
	return Flush(out)
}

// Buffered returns an action that calls write with a buffered standard output.
func (c *Console) Buffered(write func(*Console, *cli.Context, io.Writer) error) cli.ActionFunc {
	return func(ctx *cli.Context) error {
		out := bufio.NewWriter(c.Stdout)
		if err := write(c, ctx, out); err != nil {
			return err
		}
		return Flush(out)
	}
}

// PrintNotes prints remarks to standard error. A remark may quote a user's file, so its control characters are replaced.
func (c *Console) PrintNotes(notes []string) {
	for _, note := range notes {
		fmt.Fprintf(c.Stderr, "note: %s\n", textfmt.Visible(note))
	}
}

// Flush flushes a buffer of standard output.
func Flush(out *bufio.Writer) error {
	if err := out.Flush(); err != nil {
		return fmt.Errorf("write the output: %w", err)
	}
	return nil
}

// SyncWriter lets the debug log and the command write to standard error from several goroutines. A
// SyncWriter is not recognized as a terminal, so no progress line is drawn between the log records.
type SyncWriter struct {
	mutex sync.Mutex
	Out   io.Writer
}

func (w *SyncWriter) Write(text []byte) (int, error) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	return w.Out.Write(text)
}

// SaveNewOutput writes the file that --output names. It never overwrites, because the file may be a student's work.
func (c *Console) SaveNewOutput(output string, text []byte) error {
	defer c.DelayExit()()
	return outfile.Create(output, text, 0o644, "give another name")
}

// ReadsTerminal reports whether standard input is a terminal.
func (c *Console) ReadsTerminal() bool {
	file, ok := c.Stdin.(*os.File)
	return ok && term.IsTerminal(int(file.Fd()))
}
