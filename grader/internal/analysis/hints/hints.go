// Package hints recognizes common I/O and format errors in failed runs, and explains them to the
// student. Each error has a row in the table of [detectors], and a function of the type [check].
//
// A hint says what was observed and what the exercise requires. It does not guess at the code behind it.
package hints

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// The ids of the hints that other packages act on.
const (
	DebugPrint  = result.DebugPrint
	NoOutput    = "no-output"
	DoesNotExit = "does-not-exit"
)

// A check returns a hint, and reports whether a run shows the error that it describes.
type check func(r *trial.Run) (string, bool)

// unless combines two checks so that a run does not get both hints. The returned check finds nothing in a run to which the
// specific check applies, and otherwise returns the result of the general check.
func unless(specific, general check) check {
	return func(r *trial.Run) (string, bool) {
		if _, found := specific(r); found {
			return "", false
		}
		return general(r)
	}
}

// A detector recognizes one kind of I/O error.
type detector struct {
	id, title string
	detect    check
	advice    string // optional; it is the same for every run
	// disproved is optional. It reports whether a run is evidence against this hint, as a run with output is against "the
	// program prints nothing". If it reports true for any run, the hint is not given.
	disproved func(r *trial.Run) bool
	// deferrable is set for an error, such as a crash, that may lie in the code of a single rule and so can wait until the
	// student reaches that rule's stage. Such an error is to be fixed first only if it occurs in the earliest failing stage.
	deferrable     bool
	mayBeOnlyFault bool // the hint says so if every line of every run is right
	quotesError    bool // the hint repeats the program's error message
}

func inexactFormat() detector {
	return detector{id: "inexact-format", title: "the exact format of the output", detect: rightButNotExact}
}

// detectors returns all detectors, the most important first.
func detectors(folder string) []detector {
	const keepsRunning = "the program keeps running after its last reply"
	source := source{folder}
	return []detector{
		{id: "process-or-file-limit", title: "too many processes or files", detect: exceedsProcessOrFileLimit},
		inexactFormat(),
		{id: "exit-code", title: "an exit code other than 0", detect: source.rightButWrongExit, mayBeOnlyFault: true},
		{id: "crash", title: "a crash", detect: crashed, deferrable: true},
		{id: "endless-output", title: "output without end", detect: printsTooMuch},
		{id: "prompt", title: "a prompt or debug text on standard output", detect: printsPrompt},
		{id: "denied", title: "an action that the sandbox denies", detect: deniedBySandbox},
		{id: "reads-arguments", title: "reading arguments instead of standard input", detect: source.readsArguments,
			disproved: printsSomething, advice: readStandardInput},
		{id: "opens-file", title: "reading a file instead of standard input", detect: opensFile,
			disproved: isDenied, advice: readStandardInput + dataFileAdvice},
		{id: "second-reader", title: "a second Scanner or reader on System.in", detect: source.opensSecondReader,
			disproved: printsAllLines, advice: "Create one Scanner, and use it everywhere"},
		{id: "reads-past-end", title: "reading past the end of the input", detect: readsPastTheEnd,
			advice: "let its loop end there (for line in sys.stdin, hasNextLine(), getline as the condition)"},
		{id: "endless-loop", title: "the program hangs at a command", detect: hangsAtCommand, deferrable: true},
		{id: DoesNotExit, title: keepsRunning, detect: hangsAtEndOfInput},
		{id: "stopped-without-output", title: "the program does not exit", detect: hangsWithoutCommands},
		{id: DoesNotExit, title: keepsRunning, detect: doesNotExit, disproved: hasKnownHang},
		{id: "endless-loop", title: "an endless loop", detect: unless(doesNotExit, neverEnds),
			disproved: hasKnownHang, deferrable: true},
		{id: "stopped-without-output", title: "the program does not exit", detect: waitsWithoutOutput,
			disproved: hasKnownHang},
		{id: "stopped-without-output", title: "no output before the program was stopped",
			detect: unless(waitsWithoutOutput, nothingBeforeKilled), disproved: hasKnownHang},
		{id: "replies-on-stderr", title: "replies on standard error", detect: repliesOnStderr,
			disproved: printsSomething, advice: "print them on standard output"},
		{id: "waits-for-close", title: "waiting for an event that never comes", detect: source.waitsForClose,
			disproved: printsSomething, advice: `Listen for "end" instead`},
		{id: NoOutput, title: "the program prints nothing", detect: unless(source.opensSecondReader, unless(source.waitsForClose, unless(repliesOnStderr, nothingPrinted))), disproved: printsSomething},
		{id: "crash", title: "a crash", detect: quotedError, deferrable: true, quotesError: true},
		{id: "unfinished-line", title: "output that ends inside a line", detect: endsInsideLine, deferrable: true},
		{id: NoLineEnds, title: "the missing newline after each reply", detect: noLineEnds,
			disproved: printsSeveralLines, advice: "end each with a newline"},
		{id: "last-command-twice", title: "the last reply is printed twice", detect: lastCommandTwice, disproved: answersLastOnce},
		{id: "extra-first-line", title: "one extra line before the first reply", detect: extraFirstLine, disproved: printsAllLines},
		{id: "not-a-value", title: "NaN, undefined or null in a reply", detect: notAValue, deferrable: true},
		{id: "empty-entry", title: "an empty entry in a list", detect: emptyEntry, deferrable: true},
		{id: "format", title: "the format of a reply", detect: unless(notAValue, unless(emptyEntry, rightValuesWrongFormat))},
		{id: "missing-field", title: "a missing field in a reply", detect: missingField},
		{id: "malformed-reply", title: "a line that is not a well-formed reply", detect: unless(noLineEnds, malformedLine), disproved: showsCauseOfFlaw, deferrable: true},
		{id: result.HintRepeatedBroker, title: "a broker that is listed twice", detect: repeatsBroker, deferrable: true},
		{id: "last-line-missing", title: "the missing last reply", detect: lacksLastLine, disproved: func(r *trial.Run) bool {
			return answersLastCommand(r) || lacksEarlierLines(r)
		}},
		{id: "only-first-reply", title: "stopping after the first reply", detect: unless(noLineEnds, stopsAfterFirstReply), disproved: printsSeveralLines},
	}
}

// NoLineEnds is the id of the error of printing all replies on one line.
const NoLineEnds = "no-line-ends"

// For returns the hints that apply to the runs. Each hint appears once, with the first case that shows the error. The
// argument folder is where the program's sources are, and may be "".
func For(runs []trial.Run, folder string) result.HintList { return detect(runs, detectors(folder)...) }

// ForExplained returns the hints that still apply when the diagnosis explains every line of output. It omits
// most of the hints that [For] returns, because missing output is then due to the diagnosed mistakes and not
// to an I/O error.
func ForExplained(runs []trial.Run) result.HintList { return detect(runs, inexactFormat()) }

func detect(runs []trial.Run, all ...detector) (found result.HintList) {
	runs, hasDebugPrints := trial.WithoutDebugPrints(runs)
	if hasDebugPrints {
		found = append(found, debugPrintHint(runs))
	}
	for _, d := range all {
		hint, applies := d.hint(runs)
		if !applies {
			continue
		}
		if _, hasFirst := found.ToFixFirst(); hasFirst {
			hint.FixFirst = false
		}
		found = append(found, hint)
	}
	return found
}

// hint returns the detector's hint for the first run that shows its error.
func (d detector) hint(runs []trial.Run) (result.Hint, bool) {
	if d.disprovedBy(runs) {
		return result.Hint{}, false
	}
	for i := range runs {
		r := &runs[i]
		if !r.Failed() || r.Verdict == result.JudgeError {
			continue
		}
		problem, found := d.detect(r)
		if !found {
			continue
		}
		if d.mayBeOnlyFault && !slices.ContainsFunc(runs, hasWrongLine) {
			problem = "every line is right, but " + problem
		}
		hint := result.Hint{Kind: d.id, Title: d.title, InHiddenCase: r.Hidden, Problem: problem, Advice: d.advice}
		hint.FixFirst = !d.deferrable || r.Stage == trial.FirstFailedStage(runs)
		if !r.Hidden {
			hint.Case = r.Name
		}
		if d.quotesError && !r.Hidden {
			hint.Quote = errorOf(r)
		}
		return hint, true
	}
	return result.Hint{}, false
}

func (d detector) disprovedBy(runs []trial.Run) bool {
	return d.disproved != nil && slices.ContainsFunc(runs, func(r trial.Run) bool { return d.disproved(&r) })
}
