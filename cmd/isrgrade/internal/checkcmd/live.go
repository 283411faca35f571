package checkcmd

import (
	"cmp"
	"fmt"
	"io"
	"time"

	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// searchPatience is how long check holds back its findings while it searches for the faulty line. After that, it prints
// the whole report to a terminal and keeps searching.
const searchPatience = 500 * time.Millisecond

// A liveReport writes the text report of a check part by part, as each becomes known. A nil liveReport writes nothing.
type liveReport struct {
	out      io.Writer
	options  report.TextOptions
	complete func(*result.Result) // fills in the result's fields that come from the command line
	// conclude completes a diagnosed result and records it in the program's history, so it is called only once.
	conclude func(*result.Result) report.TextOptions

	hasStages bool
	// early is the result whose report was written while the search for the faulty line was still running, or nil.
	early   *result.Result
	timer   *time.Timer
	written chan struct{} // closed when the timer's function has returned
	err     error
}

func (l *liveReport) writeStages(r result.Result) {
	if l != nil {
		l.complete(&r)
		l.hasStages, l.err = true, report.WriteStages(l.out, r, l.options)
	}
}

// searchBegins is called when the search for the faulty line begins. If the report goes to a terminal, it starts a timer
// that writes the report of r after searchPatience, unless searchEnds is called first.
func (l *liveReport) searchBegins(r result.Result, clearProgress func()) {
	if l == nil || !display.IsTerminal(l.out) {
		return
	}
	l.written = make(chan struct{})
	l.timer = time.AfterFunc(searchPatience, func() {
		defer close(l.written)
		clearProgress()
		l.options = l.conclude(&r)
		l.early = &r
		l.err = cmp.Or(l.err, report.WriteBeforeSearch(l.out, r, l.options))
		fmt.Fprintln(l.out, "Looking for the line… Ctrl-C ends the search; the report above is complete.")
	})
}

func (l *liveReport) searchEnds() {
	if l != nil && l.timer != nil && !l.timer.Stop() {
		<-l.written
	}
}

// finish writes the rest of the report.
func (l *liveReport) finish(r result.Result, options report.TextOptions) error {
	if !l.hasStages { // no case was scored, for example because the program does not compile
		l.err = report.WriteStages(l.out, r, options)
	}
	return cmp.Or(l.err, report.WriteFindings(l.out, r, options))
}

// finishSearch replaces the last line of an early report with the result of the search.
func (l *liveReport) finishSearch(r result.Result, wasStopped bool) error {
	display.EraseLastLine(l.out)
	l.complete(&r)
	return cmp.Or(l.err, report.WriteAfterSearch(l.out, *l.early, r, wasStopped, l.options))
}
