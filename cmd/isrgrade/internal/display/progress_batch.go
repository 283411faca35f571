package display

import (
	"fmt"
	"io"
	"strings"

	"github.com/schollz/progressbar/v3"

	"isrgrade/grader"
	"isrgrade/grader/class"
	"isrgrade/grader/report"
)

// BatchProgress shows the progress of a class: a bar on a terminal, occasional lines elsewhere.
type BatchProgress struct {
	to            io.Writer
	terminal      bool
	bar           *progressbar.ProgressBar
	toGrade, done int
}

// maxProgressLines is how many progress lines are written when there is no terminal.
const maxProgressLines = 20

// NewBatchProgress returns a BatchProgress that writes to out.
func NewBatchProgress(out io.Writer) *BatchProgress {
	return &BatchProgress{to: out, terminal: isTerminal(out)}
}

// Callbacks returns the functions through which class.Run reports progress.
func (w *BatchProgress) Callbacks() class.Watch {
	return class.Watch{Gone: w.gone, Doubted: w.doubted, Begin: w.begin, Graded: w.graded}
}

func (w *BatchProgress) gone(labels []string) {
	fmt.Fprintf(w.to, "no longer in the folder, and so not in the reports: %s\n", report.Visible(strings.Join(labels, ", ")))
}

func (w *BatchProgress) doubted(lines []class.DoubtedLine) {
	for _, one := range lines {
		fmt.Fprintln(w.to, report.Visible(one.String()))
	}
}

func (w *BatchProgress) begin(all, toGrade int) {
	w.toGrade = toGrade
	if toGrade < all {
		fmt.Fprintf(w.to, "%d of %d are graded already\n", all-toGrade, all)
	}
	if w.terminal && toGrade > 0 {
		w.bar = progressbar.NewOptions(toGrade,
			progressbar.OptionSetWriter(w.to), progressbar.OptionSetDescription("grading"), progressbar.OptionShowCount(),
			progressbar.OptionSetPredictTime(true), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(30),
		)
	}
}

func (w *BatchProgress) graded(result grader.Result) {
	w.done++
	if result.Verdict == grader.JudgeError {
		w.clear()
		fmt.Fprintf(w.to, "the grader failed on %s: %s\n", report.Visible(result.ID), report.Visible(result.Error))
	}
	if result.Chosen != "" {
		w.clear()
		fmt.Fprintf(w.to, "note: %s: %s\n", report.Visible(result.ID), report.Visible(result.Chosen))
	}
	if w.bar != nil {
		_ = w.bar.Add(1) // failing to draw the bar is harmless
		return
	}
	if w.done*maxProgressLines/w.toGrade > (w.done-1)*maxProgressLines/w.toGrade {
		fmt.Fprintf(w.to, "graded %d of %d\n", w.done, w.toGrade)
	}
}

func (w *BatchProgress) clear() {
	if w.bar != nil {
		_ = w.bar.Clear()
	}
}

// Finish removes the bar.
func (w *BatchProgress) Finish() {
	if w.bar != nil {
		_ = w.bar.Finish()
	}
}
