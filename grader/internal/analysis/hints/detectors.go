package hints

import (
	"slices"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
)

// detectors returns all detectors, the most important first.
func detectors(folder string, tolerance trial.Tolerance) []detector {
	source := source{folder}
	return slices.Concat(processDetectors(source, tolerance), hangDetectors(), silenceDetectors(source), replyDetectors())
}

// processDetectors returns the detectors for how a program reads, prints and ends, whatever its replies are.
func processDetectors(source source, tolerance trial.Tolerance) []detector {
	return []detector{
		{id: result.HintOutOfOrder, title: "output in another order", detect: source.printsOutOfOrder,
			advise: source.orderAdvice, asPrinted: true, isWhole: true},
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
	}
}

// hangDetectors returns the detectors for a program that had to be stopped.
func hangDetectors() []detector {
	const keepsRunning = "the program keeps running after its last reply"
	return []detector{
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
	}
}

// silenceDetectors returns the detectors for a program that prints nothing on standard output.
func silenceDetectors(source source) []detector {
	return []detector{
		{id: result.HintRepliesOnStderr, title: "replies on standard error", detect: repliesOnStderr,
			disproved: printsSomething, advice: "print them on standard output", asPrinted: true},
		{id: "waits-for-close", title: "waiting for an event that never comes", detect: source.waitsForClose,
			disproved: printsSomething, advice: closeAdvice},
		{id: "question-loses-lines", title: "lines that question() loses", detect: source.awaitsQuestion,
			disproved: printsSomething, advice: questionAdvice},
		{id: "main-not-called", title: "a function main that is never called", detect: source.neverCallsMain,
			disproved: printsSomething, advice: "add a line with main() at the end of the file, without indentation"},
		{id: NoOutput, title: "the program prints nothing", detect: source.printsNothing, disproved: printsSomething,
			advise: source.silenceAdvice},
	}
}

// replyDetectors returns the detectors for replies that are missing, surplus or malformed.
func replyDetectors() []detector {
	const malformed = "a line that is not a well-formed reply"
	return []detector{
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
			advise: formatAdvice, asPrinted: true},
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
