package locate

import (
	"bufio"
	"context"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"isrgrade/cases"
	"isrgrade/grader"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/driver"
	"isrgrade/internal/sourceline"
	"isrgrade/runner"
)

//go:embed python/*.py
var pythonFiles embed.FS

const (
	maxPythonRequest = 16 << 20
	maxPythonAnswer  = 64 << 10
	maxPythonText    = 500 // bytes of a line or a value
	maxPythonLines   = 3
	// answerTime is the part of the time budget that is reserved for the driver to finish its last run and
	// print its answer.
	answerTime = 3 * time.Second
)

// Python is a search for the fault in a Python program. It uses the driver, a Python script that is
// embedded from the subfolder python. The driver runs once in the sandbox, where it lists and runs small
// edits of the program, and compares its variables with the reference's state.
type Python struct {
	Spec   runner.Spec
	Launch driver.Launch // Spec.Argv, split into the interpreter, main file and arguments
	Folder string        // the folder that holds the copy of the program
	Goal
}

// pythonAnswer is what locate_main.py prints.
type pythonAnswer struct {
	Stopped string // a code for pythonNote
	Fixes   []pythonLine
	Joint   bool // the fixes pass only together
	Partial bool // the fixes pass only the cases of Python.Stages
	Trace   int  // index of the case that State is about
	State   *struct {
		Command                    int // index in the trace
		Variable, Actual, Expected string
		Lines                      []pythonLine // the lines that assign the variable
		NotRun                     bool         `json:"not_run"`
	}
}

type pythonLine struct {
	File string // absolute
	Line int
	// The remaining fields are set only for a fix.
	Text   string // the text of the line after the edit
	Change string
	Patch  *grader.Patch
	// With this edit alone, the cases with these indices pass, and the variable of State may be right.
	Passes   []int
	Corrects bool
}

// Search returns what it finds before the deadline of ctx, or within Budget if there is none.
// It finds nothing unless the program is run as `python FILE` or `python -m MODULE`.
func (p Python) Search(ctx context.Context, on runner.Runner) Findings {
	defer debuglog.Phase(ctx, "search Python program")()
	if _, ok := p.Launch.PythonArgs(); !ok {
		debuglog.Fallback(ctx, "Python search", "the command does not run a file or module directly")
		return Findings{}
	}
	if runtime.GOOS == "windows" {
		debuglog.Fallback(ctx, "Python search", "Windows cannot fork")
		return Findings{Note: "Small edits were not tried: they need Linux or macOS."}
	}
	answer, err := p.runDriver(ctx, on)
	var found Findings
	if err == nil {
		found, err = p.readAnswer(answer)
	}
	if err != nil {
		debuglog.Fallback(ctx, "Python search", err)
		return Findings{Note: pythonNote("failed")}
	}
	return found
}

// runDriver returns the driver's answer, and logs its standard error.
func (p Python) runDriver(ctx context.Context, on runner.Runner) ([]byte, error) {
	budget := Budget
	if deadline, ok := ctx.Deadline(); ok {
		budget = time.Until(deadline)
	}
	ctx, cancel := context.WithTimeout(ctx, budget)
	defer cancel()
	request, err := json.Marshal(p.request(on.Confinement().Level, budget-answerTime))
	if err != nil {
		return nil, err
	}
	if len(request) > maxPythonRequest {
		return nil, fmt.Errorf("the cases take %d bytes; the limit is %d", len(request), maxPythonRequest)
	}
	spec, limits := p.Spec, p.Limits
	spec.Argv = pythonDriver(p.Launch.Interpreter)
	// Set the time limits beyond the deadline, so that the deadline ends the run first. If a limit ended
	// it, the runner would run the whole search again.
	limits.CPU, limits.Wall, limits.Patience, limits.Stdout = budget+Budget, budget+Budget, 0, maxPythonAnswer
	outcome, err := p.runJudged(ctx, on, spec, request, limits)
	for line := range strings.Lines(string(outcome.Stderr)) {
		debuglog.Log(ctx, "Python search", "stderr", strings.TrimSuffix(line, "\n"))
	}
	if err == nil && (outcome.Ending != runner.Exited || outcome.ExitCode != 0) {
		err = fmt.Errorf("the driver failed: %s, exit code %d, signal %q", outcome.Ending, outcome.ExitCode, outcome.Signal)
	}
	return outcome.Stdout, err
}

// runJudged runs the driver with a socket as its standard input. It sends the request over the socket, and
// then searches for a fix, with the driver as the source of edits.
func (p Python) runJudged(ctx context.Context, on runner.Runner, spec runner.Spec, request []byte, limits runner.Limits) (runner.Outcome, error) {
	ours, theirs, err := driver.SocketPair()
	if err != nil {
		return runner.Outcome{}, err
	}
	var judging sync.WaitGroup
	defer judging.Wait()
	defer ours.Close()
	defer theirs.Close()
	judging.Go(func() {
		defer ours.Close() // so that the driver does not wait for a verdict
		_, err := ours.Write(append(request, '\n'))
		if err == nil {
			err = (&pythonSource{Goal: p.Goal, in: bufio.NewReader(ours), out: ours}).search(ctx)
		}
		debuglog.Log(ctx, "Python search", "comparisons ended", err)
	})
	spec.Stdin = theirs
	return on.Run(ctx, spec, nil, limits)
}

// pythonNote returns the sentence for the code with which the driver stopped. The driver sends
// no text of its own, because the program could forge it.
func pythonNote(code string) string {
	switch code {
	case "":
		return ""
	case "time":
		return OutOfTime
	case "size":
		return "Small edits were not tried: the program is larger than 64 KiB."
	case "unguarded":
		return "Small edits were not tried: this Python cannot keep an edited program from changing your files. Use CPython 3.9 or newer."
	case "refused":
		return "Small edits were not tried: the program writes outside its working folder, starts a process, opens a socket or uses native code, which an edited copy may not do."
	default:
		return "The search for the line failed. Run with --debug to see why."
	}
}

// pythonDriver returns the command line that runs the driver. The modules are listed so that each comes
// after those that it imports.
func pythonDriver(interpreter string) []string {
	var modules []driver.Module
	for _, name := range []string{"version", "guard", "run", "edits", "snapshot", "fixes", "match", "origin", "watch", "state", "main"} {
		text, _ := pythonFiles.ReadFile("python/locate_" + name + ".py") // embedded
		modules = append(modules, driver.Module{Name: "locate_" + name, Source: string(text)})
	}
	return driver.Python(interpreter, modules...)
}

// readAnswer parses the driver's answer. The student's program runs inside the driver and could forge the
// answer, so the whole answer is rejected if any part of it is invalid.
func (p Python) readAnswer(text []byte) (Findings, error) {
	var answer pythonAnswer
	if err := json.Unmarshal(text, &answer); err != nil {
		return Findings{}, fmt.Errorf("read the driver's answer: %w", err)
	}
	if len(answer.Fixes) > maxPythonLines || answer.Joint && len(answer.Fixes) != 2 {
		return Findings{}, errors.New("the driver's answer has a wrong number of fixes")
	}
	found := Findings{Note: pythonNote(answer.Stopped)}
	var texts []string
	for _, fix := range answer.Fixes {
		if !slices.Contains([]string{"", grader.ChangeMove, grader.ChangeRemove, grader.ChangeIndent, grader.ChangeGlobal}, fix.Change) {
			return Findings{}, errors.New("the driver's answer has an unknown kind of change")
		}
		location := grader.Location{Evidence: grader.EvidenceEdit, Fix: fix.Text, Change: fix.Change, Patch: fix.Patch, Joint: answer.Joint}
		if answer.Partial && p.Stages != nil {
			location.Scope = &grader.FixScope{Stages: p.Stages}
		}
		edit := Edit{Location: p.locationOf(fix, location), Corrects: fix.Corrects}
		for i, key := range p.Faults {
			if slices.Contains(fix.Passes, i) {
				edit.Passes = append(edit.Passes, key)
			}
		}
		found.Edits = append(found.Edits, edit)
		texts = append(texts, fix.Text)
	}
	if state := answer.State; state != nil {
		if answer.Trace < 0 || answer.Trace >= len(p.Cases) || state.Command < 0 || state.Command >= len(p.Cases[answer.Trace].Trace.Steps) {
			return Findings{}, errors.New("the driver's answer names no command of a case")
		}
		trace := p.Cases[answer.Trace].Trace
		found.Divergence = &grader.Divergence{
			Command: trace.Text(state.Command), Repeats: repeats(trace, state.Command),
			Variable: state.Variable, Actual: state.Actual, Expected: state.Expected,
		}
		if answer.Trace < len(p.Faults) {
			found.Divergence.Fault = p.Faults[answer.Trace]
		}
		texts = append(texts, state.Variable, state.Actual, state.Expected)
		for _, line := range state.Lines[:min(len(state.Lines), maxPythonLines)] {
			found.Writers = append(found.Writers, p.locationOf(line, grader.Location{Evidence: grader.EvidenceState, NotRun: state.NotRun}))
		}
	}
	if slices.ContainsFunc(found.Edits, func(e Edit) bool { return e.File == "" }) ||
		slices.ContainsFunc(found.Writers, func(l grader.Location) bool { return l.File == "" }) || slices.ContainsFunc(texts, badPythonText) {
		return Findings{}, errors.New("the driver's answer names no line of the program, or has text that cannot be shown")
	}
	return found, nil
}

// repeats counts the earlier commands that have the same text as the given one.
func repeats(trace *cases.Trace, command int) int {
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
func (p Python) locationOf(at pythonLine, location grader.Location) grader.Location {
	name := sourceline.OwnName(p.Folder, at.File)
	if lines := sourceline.OwnLines(p.Folder, name); at.Line >= 1 && at.Line <= len(lines) {
		location.File, location.Line = name, at.Line
		location.Source = trial.Shortened(strings.TrimRight(lines[at.Line-1], "\r\n"))
	}
	return location
}

func badPythonText(text string) bool {
	return text == "" || len(text) > maxPythonText ||
		strings.ContainsFunc(text, func(r rune) bool { return r != '\t' && !unicode.IsGraphic(r) })
}
