package locate

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"isrgrade/cases"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

const (
	maxPythonText  = 500 // bytes of a line or a value
	maxPythonLines = 3   // source lines that are reported
)

// pythonAnswer is what the driver, the Python script that searches for the fault, prints at its end: the first
// variable that is wrong. See locate_main.py.
type pythonAnswer struct {
	Stopped string // why the driver stopped early, as a code that stopNote knows, or ""
	Trace   int    // index of the case that State is about
	State   *struct {
		Command                    int // the index, in that case, of the command at which the variable is wrong
		Variable, Actual, Expected string
		Lines                      []pythonLine // the lines that assign the variable
		NotRun                     bool         `json:"not_run"` // those lines were not executed for the command
	}
}

type pythonLine struct {
	File string // absolute
	Line int
}

// stopNote returns the sentence for the code with which the driver stopped. The driver sends
// no text of its own, because the program could forge it.
func stopNote(code string) string {
	switch code {
	case "", "time", "cpu":
		return ""
	case "size":
		return tooLargeNote
	case "unguarded":
		return "Small edits were not tried: this Python cannot keep an edited program from changing your files. Use CPython 3.9 or newer, or check --allow-edits if you wrote the program."
	case "process":
		return "Small edits were not tried: on Windows they cannot be made in a program that uses threads, signals, atexit, os._exit or sys.__stdout__."
	case "refused":
		return "Small edits were not tried: the program writes outside its working folder, starts a process, opens a socket or uses native code." + allowEditsAdvice
	default:
		return failedNote
	}
}

// readAnswer parses the driver's answer. The student's program runs inside the driver and could forge the
// answer, so the whole answer is rejected if any part of it is invalid.
func (p Python) readAnswer(text []byte) (Findings, error) {
	var answer pythonAnswer
	if err := json.Unmarshal(text, &answer); err != nil {
		return Findings{}, fmt.Errorf("read the driver's answer: %w", err)
	}
	found, state := Findings{Note: stopNote(answer.Stopped), OutOfTime: answer.Stopped == "time", OutOfCPU: answer.Stopped == "cpu"}, answer.State
	if state == nil {
		return found, nil
	}
	if answer.Trace < 0 || answer.Trace >= len(p.Cases) || state.Command < 0 || state.Command >= len(p.Cases[answer.Trace].Trace.Steps) {
		return Findings{}, errors.New("the driver's answer names no command of a case")
	}
	trace := p.Cases[answer.Trace].Trace
	found.Divergence = &result.Divergence{
		Command: trace.Text(state.Command), Repeats: countRepeats(trace, state.Command),
		Variable: state.Variable, Actual: state.Actual, Expected: state.Expected,
	}
	if answer.Trace < len(p.Faults) {
		found.Divergence.Fault = p.Faults[answer.Trace]
	}
	for _, line := range state.Lines[:min(len(state.Lines), maxPythonLines)] {
		location := result.Location{Evidence: result.EvidenceState, NotRun: state.NotRun, Fault: found.Divergence.Fault}
		found.Locations = append(found.Locations, p.locationOf(line, location))
	}
	if slices.ContainsFunc(found.Locations, func(l result.Location) bool { return l.File == "" }) ||
		slices.ContainsFunc([]string{state.Variable, state.Actual, state.Expected}, isUnprintable) {
		return Findings{}, errors.New("the driver's answer names no line of the program, or has text that cannot be shown")
	}
	return found, nil
}

// countRepeats counts the earlier commands that have the same text as the given one.
func countRepeats(trace *cases.Trace, command int) int {
	count := 0
	for i := range command {
		if trace.Text(i) == trace.Text(command) {
			count++
		}
	}
	return count
}

// locationOf fills in a location's file and line. The file stays empty if the program has no such
// line.
func (p Python) locationOf(at pythonLine, location result.Location) result.Location {
	name := sourceline.RelativeName(p.Folder, at.File)
	if lines := sourceline.ReadLines(p.Folder, name); at.Line >= 1 && at.Line <= len(lines) {
		location.File, location.Line = name, at.Line
		location.Source = trial.Shortened(strings.TrimRight(lines[at.Line-1], "\r\n"))
	}
	return location
}

func isUnprintable(text string) bool {
	return text == "" || len(text) > maxPythonText || hasControl(text)
}

func hasControl(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r != '\t' && !unicode.IsGraphic(r) })
}
