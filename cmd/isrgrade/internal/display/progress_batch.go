package display

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/schollz/progressbar/v3"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
	"isrgrade/internal/textfmt"
)

// BatchProgress shows the progress of a class: a bar on a terminal, occasional lines elsewhere.
type BatchProgress struct {
	out           io.Writer
	bar           *progressbar.ProgressBar
	toGrade, done int
	slow          []students.Person // the unfinished submissions that take long, the earliest first
}

// submissionsPerLine is how many submissions are graded between two progress lines when there is no terminal. The log
// of a long job shows how far it is, and that of a small class has no such line.
const submissionsPerLine = 100

// NewBatchProgress returns a BatchProgress that writes to out.
func NewBatchProgress(out io.Writer) *BatchProgress {
	return &BatchProgress{out: out}
}

// Callbacks returns the functions through which batch.Run reports progress.
func (p *BatchProgress) Callbacks() batch.Watch {
	return batch.Watch{
		Gone: p.printRemoved, Doubted: p.printDamagedLines, ToolChanged: p.printToolChange,
		Begin: p.start, Graded: p.advance, Slow: p.noteSlow,
	}
}

func (p *BatchProgress) printToolChange(change string) {
	fmt.Fprintf(p.out, "grading again what uses a changed tool: %s\n", textfmt.Visible(change))
}

func (p *BatchProgress) printRemoved(labels []string) {
	fmt.Fprintf(p.out, "no longer in the folder, and so not in the reports: %s\n", textfmt.Visible(strings.Join(labels, ", ")))
}

// printDamagedLines warns of damaged lines in the file that stores the results of earlier runs.
func (p *BatchProgress) printDamagedLines(lines []journal.InvalidLine) {
	for _, line := range lines {
		const format = "%s:%d: the line is ignored (%v); %s is graded again"
		text := fmt.Sprintf(format, line.Path, line.Line, line.Err, cmp.Or(line.ID, "its submission"))
		fmt.Fprintln(p.out, textfmt.Visible(text))
	}
}

func (p *BatchProgress) start(total, graded, toGrade int) {
	p.toGrade = toGrade
	if graded > 0 {
		fmt.Fprintf(p.out, "%d of %d are graded already\n", graded, total)
	}
	if canRedraw(p.out) && toGrade > 0 {
		p.startBar("grading", toGrade)
	}
}

func (p *BatchProgress) startBar(activity string, total int) {
	p.bar = progressbar.NewOptions(total,
		progressbar.OptionSetWriter(p.out), progressbar.OptionSetDescription(activity), progressbar.OptionShowCount(),
		progressbar.OptionSetPredictTime(true), progressbar.OptionClearOnFinish(), progressbar.OptionSetWidth(15),
	)
}

// Downloaded shows how many of the new and changed submissions have arrived from Moodle.
func (p *BatchProgress) Downloaded(done, all int) {
	switch {
	case all == 0:
		fmt.Fprintln(p.out, "Moodle has no new files")
	case done == 0:
		fmt.Fprintf(p.out, "downloading %s from Moodle\n", textfmt.Plural(all, "submission", "submissions"))
	}
	p.count("downloading", "downloaded", done, all)
}

// Sent shows how many of the writes to Moodle are done.
func (p *BatchProgress) Sent(done, all int) { p.count("sending", "sent", done, all) }

// count shows the progress of a transfer. It must be called before the first step, and after each.
func (p *BatchProgress) count(activity, finished string, done, all int) {
	switch {
	case done == 0 && all > 0 && canRedraw(p.out):
		p.startBar(activity, all)
	case done == 0:
	case p.bar != nil:
		_ = p.bar.Add(1) // failing to draw the bar is harmless
	case done%submissionsPerLine == 0:
		fmt.Fprintf(p.out, "%s %d of %d\n", finished, done, all)
	}
}

func (p *BatchProgress) advance(r assessment.Assessment) {
	p.done++
	if r.Verdict == result.JudgeError {
		p.clear()
		fmt.Fprintf(p.out, "the grader failed on %s: %s\n", textfmt.Visible(r.ID), textfmt.Visible(r.Error))
	}
	if r.Chosen != "" { // Chosen says which of several programs was graded
		p.clear()
		fmt.Fprintf(p.out, "note: %s: %s\n", textfmt.Visible(r.ID), textfmt.Visible(r.Chosen))
	}
	if p.bar != nil {
		p.slow = slices.DeleteFunc(p.slow, func(student students.Person) bool { return student.ID == r.ID })
		p.describe()
		_ = p.bar.Add(1) // failing to draw the bar is harmless
		return
	}
	if p.done%submissionsPerLine == 0 {
		fmt.Fprintf(p.out, "graded %d of %d\n", p.done, p.toGrade)
	}
}

func (p *BatchProgress) noteSlow(student students.Person) {
	if p.bar == nil {
		fmt.Fprintf(p.out, "still grading %s, which takes long\n", textfmt.Visible(student.Label()))
		return
	}
	p.slow = append(p.slow, student)
	p.describe()
}

// describe writes the words before the bar. They are cut short, because a line that wraps cannot be redrawn.
func (p *BatchProgress) describe() {
	text := "grading"
	if len(p.slow) > 0 {
		text = fmt.Sprintf("waiting for %.20s", textfmt.Visible(cmp.Or(p.slow[0].Name, p.slow[0].ID)))
	}
	p.bar.Describe(text)
}

func (p *BatchProgress) clear() {
	if p.bar != nil {
		_ = p.bar.Clear()
	}
}

// Finish removes the bar.
func (p *BatchProgress) Finish() {
	if p.bar != nil {
		_ = p.bar.Finish()
	}
}
