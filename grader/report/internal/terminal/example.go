package terminal

import (
	"slices"
	"strconv"
	"unicode/utf8"

	"isrgrade/grader/internal/findings"
	"isrgrade/grader/internal/wording"
	"isrgrade/internal/textfmt"
)

// example writes the run that shows a fault: its input with the reference's notes, the expected and the actual output, and
// the end of standard error.
func (p *printer) example(e *findings.Example) {
	p.input(e)
	if e.Line > 0 {
		p.comparison(e.Difference)
	}
	switch {
	case e.Text != "" && !wording.HasWrongField(e.Difference): // there are no marks
		p.prose("", e.Sentence()+".")
	case e.Text == "" && e.Line > 1:
		p.prose("", "This is output line "+strconv.Itoa(e.Line)+".")
	}
	if e.Rule != "" {
		p.prose("", e.Rule)
	}
	p.stderr(e)
	if e.Case != nil && p.options.Verbose && len(e.Case.Evidence.Diff) > 0 {
		p.part("diff", slices.Concat([]string{"(- expected, + printed)"}, paintedDiff(e.Case.Evidence.Diff))...)
	}
}

// maxStderrOfOnlyCase is how many lines of standard error a report on a single case shows, unless it is verbose.
const maxStderrOfOnlyCase = 200

func (p *printer) stderr(e *findings.Example) {
	all := e.AllStderr()
	shown := min(len(e.Stderr), p.detail.stderr)
	switch {
	case p.options.Verbose:
		shown = len(all)
	case p.result.OnlyCase != nil && e.Case != nil:
		shown = min(len(all), maxStderrOfOnlyCase)
	case shown < len(e.Stderr) && e.Exception() != "":
		// The last lines of a stack trace may not have the error.
		p.prose("stderr", e.Exception())
		return
	}
	lines := printable(all[len(all)-shown:])
	if shown < len(all) && !p.isRepeat {
		lines = slices.Insert(lines, 0, folded(len(all)-shown))
	}
	p.part("stderr", lines...)
}

func folded(lines int) string {
	return "… " + textfmt.Plural(lines, "more line", "more lines") + "; --verbose shows more"
}

// input writes the input of an example. Unless the report is verbose, it ends at the wrong reply, and a long input loses
// its middle.
func (p *printer) input(e *findings.Example) {
	input, notes := e.Input, p.notesOf(e)
	if e.Wrong >= 0 && !p.options.Verbose && p.result.OnlyCase == nil {
		input = input[:e.Wrong+1]
	}
	column := 0
	for i := range notes {
		column = max(column, len(e.Input[i])+len("  "))
	}
	from, to := len(input), len(input)
	if len(input) > p.detail.input {
		from, to = p.detail.input/3, len(input)-p.detail.input/3
	}
	var lines []string
	skipped := 0
	for i, line := range input {
		if from <= i && i < to && i != e.Wrong && notes[i] == nil {
			skipped++
			continue
		}
		if skipped > 0 {
			lines = append(lines, folded(skipped))
			skipped = 0
		}
		lines = append(lines, p.withNotes(textfmt.Visible(line), notes[i], column)...)
	}
	p.part("input", lines...)
}

// notesOf returns the notes to print, by the index of their command in e.Input.
func (p *printer) notesOf(e *findings.Example) map[int][]string {
	if p.options.Verbose {
		return e.Reasons
	}
	notes := map[int][]string{}
	for _, note := range e.MainNotes(p.detail.notes) {
		notes[note.Index] = append(notes[note.Index], note.Text)
	}
	return notes
}

// withNotes returns a command with its notes. They begin at the column if they fit there, and otherwise below it.
func (p *printer) withNotes(command string, notes []string, column int) []string {
	longest := 0
	for _, note := range notes {
		longest = max(longest, utf8.RuneCountInString(note))
	}
	room := p.width - len(margin)
	if column+longest > room {
		column = len(command) + len("  ")
	}
	if len(notes) == 0 || column+longest > room {
		lines := []string{command}
		for _, note := range notes {
			for _, line := range wording.Lines(textfmt.WrapTo(room, "  ", "  ", textfmt.Visible(note))) {
				lines = append(lines, faint.Sprint(line))
			}
		}
		return lines
	}
	var lines []string
	for _, note := range notes {
		lines = append(lines, padded(command, column)+faint.Sprint(textfmt.Visible(note)))
		command = ""
	}
	return lines
}

// howToRun writes a command that runs the program on the input of an example. A hidden input is not saved.
func (p *printer) howToRun(e *findings.Example) {
	if e.Case != nil && e.Case.Hidden && p.canReplay(e) {
		p.replay(e)
	} else if paste := wording.PasteCommand(p.result, e.Input, p.options.Options); paste != "" {
		p.part("try it", textfmt.Visible(paste))
	} else if p.canReplay(e) {
		p.replay(e)
	} else if file := wording.SavedInput(e.Input, p.options.Options); file != "" {
		p.part("try it", "Run your program on the input in "+file)
	}
}

func (p *printer) canReplay(e *findings.Example) bool {
	return e.Case != nil && e.Case.Evidence.Replayed != "" && p.options.Command != nil && len(p.result.Cases) > 1
}

// replay writes the command that checks just the case of an example, if there is one.
func (p *printer) replay(e *findings.Example) {
	if p.canReplay(e) {
		p.part("try it", textfmt.Visible(wording.ReplayCommand(p.result, *e.Case, p.options.Options)))
	}
}
