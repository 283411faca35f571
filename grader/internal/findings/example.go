package findings

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
	"isrgrade/runner/source/sourceline"
)

// Example is one run that shows a fault, on a small trace or on a case.
type Example struct {
	// Input holds all lines of the run's input, including those after the wrong reply. A program may read ahead and print a
	// line because of a later command, so a shortened input might not reproduce the fault.
	Input []string
	// Wrong is the index in Input of the command with the wrong reply, or -1. Reasons maps the index of a command in Input to
	// the reference's explanation of what that command does. It has no entries for the commands after the wrong one.
	Wrong   int
	Reasons map[int][]string
	// Notes is the part of Reasons that a short report chooses from; see [Example.MainNotes].
	Notes []InputNote

	// Line is the number of the wrong output line, from 1. It is 0 if there is no line to compare.
	Line int
	result.Difference
	Stderr []string
	// Case is the case that was run. If the example is a small trace, Trace is set instead.
	Case  *result.CaseResult
	Trace *result.Counterexample
}

// An InputNote explains the command with an index in [Example.Input].
type InputNote struct {
	Index      int
	Text       string
	IsRequired bool // see IsDeciding and IsReason of [result.Note]
}

// Exception returns the error with which the run ended, or "".
func (e *Example) Exception() string {
	return strings.TrimPrefix(sourceline.ExceptionIn(strings.Join(e.Stderr, "\n")), `Exception in thread "main" `)
}

// MainNotes returns the most important notes, in the order of their commands. It exceeds the limit only for the notes
// that a report always shows.
func (e *Example) MainNotes(limit int) (notes []InputNote) {
	isRequired := func(note InputNote) bool { return note.IsRequired }
	room := limit - len(lists.Filter(e.Notes, isRequired))
	for _, note := range slices.Backward(e.Notes) {
		switch {
		case note.IsRequired:
		case room > 0:
			room--
		default:
			continue
		}
		notes = slices.Insert(notes, 0, note)
	}
	return notes
}

// InputText returns the input as the program reads it.
func (e *Example) InputText() string { return strings.Join(e.Input, "\n") + "\n" }

// Sentence returns the capitalized sentence that says how the output differs from the expected one, or "" if the example's
// Difference has no Text.
func (e *Example) Sentence() string { return wording.Capitalized(e.Text) }

// earlierFault returns a sentence on a wrong reply before the one that the example is about. It returns "" if there is
// none, or if e is nil.
func (e *Example) earlierFault() string {
	if e == nil || e.Trace == nil || e.EarlierLine == 0 {
		return ""
	}
	return "Another fault shows earlier on this input: the program prints `" +
		wording.LineAt(e.Trace.Actual, e.EarlierLine) + "` instead of `" +
		wording.LineAt(e.Trace.Expected, e.EarlierLine) + "` in line " + strconv.Itoa(e.EarlierLine)
}

// lacksUnprintedLine reports whether the finding is about a kind of line that the program never prints.
func (f Finding) lacksUnprintedLine() bool { return f.Example != nil && f.Example.IsNeverPrinted }

// exampleOfTrace converts a counterexample to an Example. It returns nil if c is nil.
func exampleOfTrace(c *result.Counterexample) *Example {
	if c == nil {
		return nil
	}
	e := &Example{Wrong: -1, Line: c.Line, Difference: wording.DifferenceOfTrace(c), Stderr: c.Stderr, Trace: c}
	replies := 0
	// answered collects the indices in e.Input of the commands that have a reply. In a trace file, a reply begins with ">".
	var answered []int
	for line := range strings.Lines(c.Trace) {
		switch {
		case strings.HasPrefix(line, ">"):
			answered = append(answered, len(e.Input)-1)
			if replies++; replies == c.Line {
				e.Wrong = len(e.Input) - 1
			}
		case !strings.HasPrefix(line, "#"):
			e.Input = append(e.Input, strings.TrimSuffix(line, "\n"))
		}
	}
	header := len(e.Input) - c.Commands
	if e.Step > 0 {
		e.Wrong = header + e.Step - 1
	}
	if e.Wrong < 0 {
		return e
	}
	e.setReasons(c.Reasoning, len(e.Input)-1)
	e.setNotes(c.Notes, header)
	maps.DeleteFunc(e.Reasons, func(i int, _ []string) bool {
		step := i - header + 1
		hasNote := slices.ContainsFunc(e.Notes, func(note InputNote) bool { return note.Index == i && note.IsRequired })
		isImportant := i == e.Wrong || hasNote || slices.Contains(c.Changes, step)
		return !isImportant && slices.Contains(answered, i)
	})
	return e
}

// exampleOfCrash converts a trace on which the program crashes. It compares no lines, since the crash may have lost some.
func exampleOfCrash(c *result.Counterexample) *Example {
	input := exampleOfTrace(c).Input
	e := &Example{Input: input, Wrong: len(input) - 1, Stderr: c.Stderr, Trace: c}
	e.setReasons(c.Reasoning, e.Wrong)
	e.setNotes(c.Notes, len(input)-c.Commands)
	return e
}

// ExampleOfCase converts a failed case to an Example. It returns nil if c is nil. Otherwise c.Evidence must be set.
func ExampleOfCase(c *result.CaseResult) *Example {
	if c == nil {
		return nil
	}
	evidence := c.Evidence
	e := &Example{Input: slices.Concat(evidence.Trace, evidence.Rest), Wrong: -1, Stderr: evidence.Stderr, Case: c}
	// A program that crashes may lose replies that were still in its output buffer. A missing line then means nothing, so the
	// example compares no lines.
	if c.Verdict == result.RunTimeError {
		return e
	}
	e.Line, e.Difference = c.Line, wording.DifferenceOfCase(*c)
	// Find the command with the wrong reply. It is usually the last line of evidence.Trace, but the trace goes on if a later
	// command may have ended the run. evidence.Reasoning always ends with the wrong command, so take the last input line that
	// it quotes.
	for i, line := range evidence.Trace {
		if slices.Contains(evidence.Reasoning, line) {
			e.Wrong = i
		}
	}
	e.setReasons(evidence.Reasoning, e.Wrong)
	if e.Wrong >= 0 {
		e.setNotes(evidence.Notes, e.Wrong+1-e.Step)
	}
	return e
}

// setNotes fills in e.Notes. The argument header is the number of lines in e.Input before the first command.
func (e *Example) setNotes(notes []result.Note, header int) {
	for _, note := range notes {
		e.Notes = append(e.Notes, InputNote{header + note.Step - 1, note.Text, note.IsDeciding || note.IsReason})
	}
}

// setReasons fills in e.Reasons, for the commands up to e.Wrong. The argument reasoning is the reference's explanation:
// each command is followed by indented lines that explain it, and the final command is e.Input[last].
func (e *Example) setReasons(reasoning []string, last int) {
	e.Reasons = map[int][]string{}
	var reasons []string
	for _, line := range slices.Backward(reasoning) {
		if last < 0 || line != e.Input[last] {
			reasons = slices.Insert(reasons, 0, strings.TrimSpace(line))
			continue
		}
		if last <= e.Wrong {
			e.Reasons[last] = reasons
		}
		last, reasons = last-1, nil
	}
}

// Verdict returns the verdict of the example's run.
func (e *Example) Verdict() result.Verdict {
	if e.Case != nil {
		return e.Case.Verdict
	}
	return e.Trace.Verdict
}

func (e *Example) endsBadly() bool { return e.Verdict() != result.WrongAnswer }

// AllStderr returns all lines of standard error that were kept, of which e.Stderr has only the last.
func (e *Example) AllStderr() []string {
	if e.Case != nil {
		return slices.Concat(e.Case.Evidence.EarlierStderr, e.Case.Evidence.Stderr)
	}
	return slices.Concat(e.Trace.EarlierStderr, e.Trace.Stderr)
}

// ExampleOfOnlyCase returns the run of the single case that was selected, or nil.
func ExampleOfOnlyCase(r result.Result) *Example {
	if r.OnlyCase == nil || r.Verdict == result.JudgeError {
		return nil
	}
	c := r.Cases[0]
	c.Evidence = cmp.Or(c.Evidence, r.OnlyCase)
	e := ExampleOfCase(&c)
	e.Input = r.OnlyCase.Trace
	// The comparison may have taken a debug print for a malformed reply.
	if slices.ContainsFunc(r.Hints, addsLines) && c.Difference != nil && e.Kind != result.DifferenceExtra {
		e.Text = "the output first differs in this line, which may be an extra one"
	}
	return e
}
