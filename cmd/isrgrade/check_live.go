package main

import (
	"bytes"
	"cmp"
	"io"
	"time"

	"isrgrade/cmd/isrgrade/internal/display"
	"isrgrade/grader/report"
	"isrgrade/grader/result"
)

// searchPatience is how long the findings wait for their source lines on a terminal.
const searchPatience = 500 * time.Millisecond

// A liveReport writes the text report of a check part by part, as each becomes known. A nil liveReport writes nothing.
type liveReport struct {
	out      io.Writer
	options  report.TextOptions
	complete func(*result.Result) // adds what comes from the command line

	hasStages bool
	early     *result.Result // the result whose findings were written during the search for the line, or nil
	timer     *time.Timer
	written   chan struct{} // closed when the timer's function has returned
	err       error
}

func (l *liveReport) writeStages(r result.Result) {
	if l != nil {
		l.complete(&r)
		l.hasStages, l.err = true, report.WriteStages(l.out, r, l.options)
	}
}

// searchBegins writes the findings to a terminal after searchPatience, unless searchEnds is called first.
func (l *liveReport) searchBegins(r result.Result, clearProgress func()) {
	if l == nil || !display.IsTerminal(l.out) {
		return
	}
	l.complete(&r)
	var text bytes.Buffer
	_ = report.WriteBeforeSearch(&text, r, l.options) // a buffer cannot fail
	text.WriteString("\nLooking for the line in your program (Ctrl-C to stop)…\n")
	l.written = make(chan struct{})
	l.timer = time.AfterFunc(searchPatience, func() {
		defer close(l.written)
		clearProgress()
		_, err := text.WriteTo(l.out)
		l.early, l.err = &r, cmp.Or(l.err, err)
	})
}

func (l *liveReport) searchEnds() {
	if l != nil && l.timer != nil && !l.timer.Stop() {
		<-l.written
	}
}

// finish writes the rest of the report.
func (l *liveReport) finish(r result.Result, options report.TextOptions) error {
	if !l.hasStages { // it does not compile, for example
		l.err = report.WriteStages(l.out, r, options)
	}
	if l.early != nil {
		return cmp.Or(l.err, report.WriteAfterSearch(l.out, *l.early, r, options))
	}
	return cmp.Or(l.err, report.WriteFindings(l.out, r, options))
}
