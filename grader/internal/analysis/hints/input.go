package hints

import (
	"regexp"
	"sync"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// The checks in this file recognize errors in how a program reads its input. Each returns a hint for the
// student and whether it applies; see [check].

// These match the errors of a program that reads its input from a file, or reads past its end.
var (
	fileNotFound = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?i)FileNotFoundError|No such file or directory|ENOENT|FileNotFoundException|NoSuchFileException|open \S+: `)
	})
	endOfInput = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`EOFError|NoSuchElementException|unexpected EOF|: EOF\b`)
	})
)

// readStandardInput is the final part of each hint for a program that looks for its input somewhere other
// than standard input.
const readStandardInput = "the trace comes on standard input, and there are no arguments: read standard input (sys.stdin, System.in, std::cin, os.Stdin)"

const dataFileAdvice = ". If it is a data file, put its content into the source: " +
	"the working folder is not the folder of the source"

func opensFile(r *trial.Run) (string, bool) {
	isNotFound := r.Outcome.StdoutBytes == 0 && fileNotFound().Match(r.Outcome.Stderr)
	return "the program opens a file that does not exist", isNotFound
}

func readsPastTheEnd(r *trial.Run) (string, bool) {
	return "the program reads past the end of the input",
		r.Verdict == result.RunTimeError && endOfInput().Match(r.Outcome.Stderr)
}

// neverEnds detects an endless loop. It considers only programs that used up their CPU time, since one that
// merely waited may be blocked instead.
func neverEnds(r *trial.Run) (string, bool) {
	if r.Verdict != result.TimeLimitExceeded || r.Outcome.Ending != runner.CPULimit {
		return "", false
	}
	return "the program was still computing when it reached the time limit", true
}

// doesNotExit detects a program that was stopped after it had printed all its replies.
func doesNotExit(r *trial.Run) (string, bool) {
	if r.Verdict != result.TimeLimitExceeded || len(r.Expected) == 0 || len(r.NormalizedLines) != len(r.Expected) {
		return "", false
	}
	seen := "does not exit"
	if r.Outcome.Lingered { // the runner stopped the program before the time limit
		seen = "was still running when the check stopped it"
	}
	text := "the program answers, but " + seen
	if r.FirstDiff == nil {
		text = "every line is right, but the program " + seen
	}
	return text, true
}

func exitAdvice(r *trial.Run) string {
	switch {
	case r.Hidden: // say nothing about CPU time, through which a program could leak the hidden input
		return ""
	case wasComputing(r):
		return "It keeps computing after the end of the input"
	}
	return "It waits at the end of the input"
}

func lastCommandTwice(r *trial.Run) (string, bool) {
	return "the program prints its last reply twice", r.Output.Has(tolerant.RepeatedReply)
}
