// Package hints recognizes common I/O and format errors in failed runs, and explains them to the
// student. Each error has a row in the table of [detectors], and a function of the type [check].
//
// A hint's problem says what the program was seen to do, and is the heading of its finding. Its advice says what the
// exercise requires. It does not guess at the code behind it.
package hints

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// The ids of the hints that other packages act on.
const (
	DebugPrint  = result.DebugPrint
	NoOutput    = result.HintNoOutput
	DoesNotExit = "does-not-exit"
)

// A check returns the problem of a hint, and reports whether a run shows it.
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
	// advise is optional, and returns advice that depends on the run.
	advise func(r *trial.Run) string
	// disproved is optional. It reports whether a run is evidence against this hint, as a run with output is against "the
	// program prints nothing". If it reports true for any run, the hint is not given.
	disproved func(r *trial.Run) bool
	// deferrable is set for an error, such as a crash, that may lie in the code of a single rule and so can wait until the
	// student reaches that rule's stage. Such an error is to be fixed first only if it occurs in the earliest failing stage.
	deferrable     bool
	mayBeOnlyFault bool // the hint says so if every line of every run is right
	// asPrinted is set for a fault of output. The other detectors see the runs without such faults.
	asPrinted   bool
	isWhole     bool // it is the detector of [replyInsideReply], whose runs no other one sees as printed
	quotesError bool // the hint repeats the program's error message
}

// detectors returns all detectors, the most important first.
func detectors(folder string, tolerance trial.Tolerance) []detector {
	const keepsRunning = "the program keeps running after its last reply"
	const malformed = "a line that is not a well-formed reply"
	source := source{folder}
	return []detector{
		{id: DebugPrint, title: "a debug print on standard output", detect: debugPrint, asPrinted: true},
		{id: "process-or-file-limit", title: "too many processes or files", detect: exceedsProcessOrFileLimit,
			advice: "the exercise needs no other process, file or network"},
		{id: result.HintInexactFormat, title: "the exact format of the output", detect: rightButNotExact,
			advise: inexactAdvice},
		{id: result.HintExitCode, title: "an exit code other than 0", detect: source.wrongExit(tolerance),
			advise: source.exitAdvice, mayBeOnlyFault: true},
		{id: result.HintCrash, title: "a crash", detect: crashed, deferrable: true},
		{id: "endless-output", title: "output without end", detect: printsTooMuch,
			advise: mustPrint(", and stop at the end of the input")},
		{id: result.HintPrompt, title: "a prompt or debug text on standard output", detect: printsPrompt,
			advice: promptAdvice, asPrinted: true},
		{id: "denied", title: "an action that the sandbox denies", detect: deniedBySandbox, advise: sandboxAdvice},
		{id: "reads-arguments", title: "reading arguments instead of standard input", detect: source.readsArguments,
			disproved: printsSomething, advice: readStandardInput},
		{id: "opens-file", title: "reading a file instead of standard input", detect: opensFile,
			disproved: isDenied, advice: readStandardInput + dataFileAdvice},
		{id: "second-reader", title: "a second Scanner or reader on System.in", detect: source.opensSecondReader,
			disproved: printsAllLines, advice: secondReaderAdvice},
		{id: result.HintReadsPastEnd, title: "reading past the end of the input", detect: readsPastTheEnd,
			advice: "let its loop end there (for line in sys.stdin, hasNextLine(), getline as the condition)"},
		{id: "endless-loop", title: "the program hangs at a command", detect: hangsAtCommand,
			advise: hangAdvice, deferrable: true},
		{id: DoesNotExit, title: keepsRunning, detect: hangsAtEndOfInput, advise: hangAdvice},
		{id: "stopped-without-output", title: "the program does not exit", detect: hangsWithoutCommands,
			advise: hangAdvice},
		{id: DoesNotExit, title: keepsRunning, detect: doesNotExit, advise: exitAdvice, disproved: hasKnownHang},
		{id: "endless-loop", title: "an endless loop", detect: unless(doesNotExit, neverEnds),
			disproved: hasKnownHang, deferrable: true},
		{id: "stopped-without-output", title: "the program does not exit", detect: waitsWithoutOutput,
			advice:    "No output had arrived when it was stopped, but its output may still be in a buffer",
			disproved: hasKnownHang},
		{id: "stopped-without-output", title: "no output before the program was stopped",
			detect: unless(waitsWithoutOutput, nothingBeforeKilled), disproved: hasKnownHang,
			advise: mustPrint(", and exit at the end of the input")},
		{id: result.HintRepliesOnStderr, title: "replies on standard error", detect: repliesOnStderr,
			disproved: printsSomething, advice: "print them on standard output", asPrinted: true},
		{id: "waits-for-close", title: "waiting for an event that never comes", detect: source.waitsForClose,
			disproved: printsSomething, advice: closeAdvice},
		{id: "question-loses-lines", title: "lines that question() loses", detect: source.awaitsQuestion,
			disproved: printsSomething, advice: questionAdvice},
		{id: "main-not-called", title: "a function main that is never called", detect: source.neverCallsMain,
			disproved: printsSomething, advice: "add a line with main() at the end of the file, without indentation"},
		{id: NoOutput, title: "the program prints nothing", detect: source.printsNothing, disproved: printsSomething,
			advise: firstReplyAdvice},
		{id: result.HintCrash, title: "a crash", detect: quotedError, deferrable: true, quotesError: true},
		{id: "unfinished-line", title: "output that ends inside a line", detect: endsInsideLine, deferrable: true},
		{id: result.HintNoLineEnds, title: "the missing newline after each reply", detect: allOnOneLine,
			disproved: printsSeveralLines, advice: "end each with a newline", asPrinted: true},
		{id: result.HintNoLineEnds, title: "a reply inside another", detect: replyInsideReply,
			advice: "work out a whole line before you print any of it", deferrable: true, asPrinted: true, isWhole: true},
		{id: result.HintNoLineEnds, title: "the missing newline after a reply", detect: noLineEnds,
			advice: "end each reply with a newline", asPrinted: true},
		{id: result.HintUnaskedReply, title: "a reply after every command", detect: repliesUnasked,
			advise: onlyAtStatus, disproved: (*trial.Run).SkipsSomeCommand, asPrinted: true},
		{id: result.HintExtraReply, title: "a reply to a command that has none", detect: repliesToSilentCommand,
			advise: mustPrint(""), deferrable: true},
		{id: result.HintRepeatedReply, title: "the last reply is printed twice", detect: lastCommandTwice,
			advice:    "leave the loop as soon as reading a line fails",
			disproved: (*trial.Run).AnswersLastOnce, asPrinted: true},
		{id: result.HintExtraFirstLine, title: "one extra line before the first reply", detect: extraFirstLine,
			advise: mustPrint(""), disproved: printsAllLines},
		{id: result.HintNotAValue, title: "NaN, undefined or null in a reply", detect: notAValue,
			advise: strayValueAdvice, deferrable: true, asPrinted: true},
		{id: result.HintEmptyEntry, title: "an empty entry in a list", detect: emptyEntry, deferrable: true, asPrinted: true},
		{id: result.HintFormat, title: "the format of a reply", detect: unless(emptyEntry, wrongFormat),
			advice: formatAdvice, asPrinted: true},
		{id: result.HintMissingField, title: "a missing field in a reply", detect: missingField,
			advice: "print every field, in the order that the exercise specifies", asPrinted: true},
		{id: result.HintMalformedReply, title: malformed, advise: wellFormedAdvice,
			detect:     unless(notAValue, unless(emptyEntry, unreadableValue)),
			deferrable: true, asPrinted: true},
		{id: result.HintMalformedReply, title: malformed, detect: lineInPlaceOfReply,
			disproved: explainsOtherLines, deferrable: true, asPrinted: true},
		{id: result.HintRepeatedBroker, title: "a broker that is listed twice", detect: repeatsBroker, deferrable: true},
		{id: "last-line-missing", title: "the missing last reply", detect: lacksLastLine, disproved: func(r *trial.Run) bool {
			return answersLastCommand(r) || lacksEarlierLines(r)
		}},
		{id: "only-first-reply", title: "stopping after the first reply", detect: stopsAfterFirstReply,
			advise:    mustPrint(", and go on to the end of the input"),
			disproved: printsSeveralLines},
	}
}

// For returns the hints that apply to the runs. Each hint appears once, with the first case that shows the error. The
// argument folder is where the program's sources are, and may be "".
func For(runs []trial.Run, folder string) result.HintList {
	return detect(runs, folder, func(detector) bool { return true })
}

// ForExplained returns the hints that still apply when the diagnosis explains every reply. These are the faults of
// output, since a missing or surplus reply is then due to the diagnosed mistakes.
func ForExplained(runs []trial.Run, folder string) result.HintList {
	others := []string{result.HintInexactFormat, result.HintExitCode, result.HintReadsPastEnd, result.HintCrash}
	return detect(runs, folder, func(d detector) bool { return d.asPrinted || slices.Contains(others, d.id) })
}

func detect(runs []trial.Run, folder string, isWanted func(detector) bool) (found result.HintList) {
	tolerance := trial.ToleranceFor(runs)
	read := trial.Map(runs, tolerance.ApplyToLines)
	printed := slices.Clone(runs)
	for i := range printed {
		printed[i].Output = read[i].Output
	}
	for _, d := range lists.Filter(detectors(folder, tolerance), isWanted) {
		if d.asPrinted && !d.isWhole {
			d.detect = unless(replyInsideReply, d.detect)
		}
		hint, applies := d.hint(read, printed)
		isRepeated := slices.ContainsFunc(found, func(h result.Hint) bool { return d.asPrinted && h.Kind == d.id })
		if !applies || isRepeated {
			continue
		}
		if d.id == DebugPrint {
			hint.Advice = debugAdvice(read)
		}
		if _, hasFirst := found.ToFixFirst(); hasFirst {
			hint.FixFirst = false
		}
		found = append(found, hint)
	}
	return found
}

// hint returns the detector's hint for the first run that shows its error. It is given the same runs twice: without
// their faults of output, and with them.
func (d detector) hint(read, printed []trial.Run) (result.Hint, bool) {
	runs := read
	if d.asPrinted {
		runs = printed
	}
	if d.disprovedBy(runs) {
		return result.Hint{}, false
	}
	for _, i := range d.order(read) {
		r := &runs[i]
		if !r.Failed() || r.Verdict == result.JudgeError {
			continue
		}
		problem, found := d.detect(r)
		if !found {
			continue
		}
		if d.mayBeOnlyFault && !slices.ContainsFunc(printed, hasWrongLine) {
			problem = "every line is right, but " + problem
		}
		hint := result.Hint{Kind: d.id, Title: d.title, InHiddenCase: r.Hidden, Problem: problem, Advice: d.advice}
		hint.IsHeading = true
		hint.FixFirst = !d.deferrable || d.showsIn(trial.FirstFailedStage(runs), runs)
		if d.advise != nil {
			hint.Advice = d.advise(r)
		}
		if !r.Hidden {
			hint.Case = r.Name
			showing := lists.Filter(runs, d.showsVisibly)
			hint.FailsFrom = showing[0].Stage
			hint.FailsMost = 2*len(showing) > len(lists.Filter(runs, trial.IsVisible))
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

// order returns the indices of the runs, in the order in which the detector looks at them. The best example of a fault
// of output is a visible case in which nothing else is wrong.
func (d detector) order(read []trial.Run) []int {
	var best, visible, others []int
	for i, r := range read {
		switch {
		case !d.asPrinted || r.Hidden:
			others = append(others, i)
		case r.Failed():
			visible = append(visible, i)
		default:
			best = append(best, i)
		}
	}
	return slices.Concat(best, visible, others)
}

// showsIn reports whether a failed run of a stage shows the detector's error.
func (d detector) showsIn(stage string, runs []trial.Run) bool {
	return slices.ContainsFunc(runs, func(r trial.Run) bool { return r.Stage == stage && d.shows(r) })
}

func (d detector) showsVisibly(r trial.Run) bool { return !r.Hidden && d.shows(r) }

func (d detector) shows(r trial.Run) bool {
	if !r.Failed() {
		return false
	}
	_, found := d.detect(&r)
	return found
}
