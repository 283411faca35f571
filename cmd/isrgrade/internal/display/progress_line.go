package display

import (
	"fmt"
	"io"
	"os"
	"sync"

	"golang.org/x/term"
)

// ProgressLine shows what a check is doing on one line of a terminal. A nil ProgressLine shows nothing.
type ProgressLine struct {
	out         io.Writer
	activity    string
	done, total int
	mutex       sync.Mutex
}

const clearLine = "\r\x1b[K"

// gettingReady is the activity until the first case has ended.
const gettingReady = "getting the program ready"

// NewProgressLine returns a ProgressLine for a check of the given total number of cases, or nil if out is
// not a terminal.
func NewProgressLine(out io.Writer, total int) *ProgressLine {
	if !canRedraw(out) {
		return nil
	}
	p := &ProgressLine{out: out, total: total}
	p.Set(gettingReady)
	return p
}

// Set shows a new activity.
func (p *ProgressLine) Set(activity string) { p.update(func() { p.activity = activity }) }

// Restart shows a new activity without the count of cases.
func (p *ProgressLine) Restart(activity string) {
	p.update(func() { p.activity, p.done = activity, 0 })
}

// Step counts a finished case.
func (p *ProgressLine) Step() {
	p.update(func() {
		p.done++
		if p.activity == gettingReady {
			p.activity = "running the program"
		}
	})
}

// update calls change under the lock, and redraws the line.
func (p *ProgressLine) update(change func()) {
	if p == nil {
		return
	}
	p.mutex.Lock()
	defer p.mutex.Unlock()
	change()
	count := ""
	if p.done > 0 {
		count = fmt.Sprintf("%d of %d cases: ", p.done, p.total)
	}
	fmt.Fprint(p.out, clearLine+count+p.activity+"…")
}

// Finish clears the line.
func (p *ProgressLine) Finish() {
	if p != nil {
		fmt.Fprint(p.out, clearLine)
	}
}

// EraseLastLine removes the line above the cursor if w is a terminal.
func EraseLastLine(w io.Writer) {
	const cursorUp = "\x1b[A"
	if canRedraw(w) {
		fmt.Fprint(w, clearLine+cursorUp+clearLine)
	}
}

// ClearScreen clears w if it is a terminal.
func ClearScreen(w io.Writer) {
	if canRedraw(w) {
		fmt.Fprint(w, "\x1b[H\x1b[2J")
	}
}

// IsTerminal reports whether w is a terminal.
func IsTerminal(w io.Writer) bool {
	file, isFile := w.(*os.File)
	return isFile && term.IsTerminal(int(file.Fd()))
}

// IsPipe reports whether w is a pipe to another process. A socket counts too, because some shells build their pipelines from
// sockets.
func IsPipe(w io.Writer) bool {
	file, isFile := w.(*os.File)
	if !isFile {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.Mode()&(os.ModeNamedPipe|os.ModeSocket) != 0
}

func canRedraw(w io.Writer) bool { return IsTerminal(w) && os.Getenv("TERM") != "dumb" }
