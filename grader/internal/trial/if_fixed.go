package trial

import (
	"slices"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/result"
	"isrgrade/runner"
)

// This file finds out which cases a program would pass without its faults of output: lines that are no replies, replies
// in a wrong format, and a wrong exit status. Each case is decided alone, and one that leaves a doubt fails.

// A Reading is what a run amounts to without its faults of output.
type Reading struct {
	Passes bool
	// Unreadable is the value of [result.CaseResult.Unreadable].
	Unreadable string
}

// ReadAll returns the reading of each run.
func ReadAll(runs []Run) []Reading {
	// Standard error has the replies only if the program never uses standard output. Otherwise it is debug text.
	usesStdout := slices.ContainsFunc(runs, func(r Run) bool { return len(r.Lines) > 0 })
	readings := make([]Reading, len(runs))
	for i, r := range runs {
		if !usesStdout || !r.Output.Has(tolerant.WrongStream) {
			readings[i] = readingOf(r)
		}
	}
	return readings
}

func readingOf(printed Run) Reading {
	switch {
	case !printed.Failed():
		return Reading{Passes: true}
	case printed.Outcome.Ending != runner.Exited || printed.StartError != nil || printed.JudgeErr != nil:
		return Reading{}
	case printed.isFlood:
		return Reading{Unreadable: result.TooMuchOutput}
	case printed.Output == nil:
		return Reading{Passes: printed.HasRightReplies()}
	case printed.Output.IsAmbiguous:
		return Reading{Unreadable: result.SeveralCandidates}
	}
	printed.isStrict = false
	read := printed.AsRead()
	isIncomplete := func(reply tolerant.Reply) bool { return !reply.IsComplete }
	surplus := len(read.Output.Replies) - len(read.Expected)
	switch {
	case read.HasRightReplies():
		return Reading{Passes: true}
	case read.EndedBadly(): // the crash may have cut the output
		return Reading{}
	case slices.ContainsFunc(read.Output.Replies, isIncomplete), surplus < 0 && read.mayHaveSkippedReply(),
		read.mayHaveJoinedDigits():
		return Reading{Unreadable: result.IncompleteReply}
	case surplus > 0 && read.HasFixedReplyCount():
		return Reading{Unreadable: result.SeveralCandidates}
	}
	return Reading{}
}

// mayHaveSkippedReply reports whether a line that was taken for no reply may stand for one that is missing.
func (r *Run) mayHaveSkippedReply() bool {
	for _, resemblesReply := range r.Output.Skipped {
		if resemblesReply {
			return true
		}
	}
	return len(r.Output.Replies) == 0 && len(r.Output.Skipped) > 0
}

// mayHaveJoinedDigits reports whether a reply without its label "t=" has further digits before the right time. They
// may be a debug print without a line end.
func (r *Run) mayHaveJoinedDigits() bool {
	for i, reply := range r.Output.Replies[:min(len(r.Output.Replies), len(r.Expected))] {
		printed, _ := reply.Value("t")
		right := FieldValues(r.Expected[i])["t"]
		if len(reply.Faults) > 0 && right != "" && printed != right && strings.HasSuffix(printed, right) {
			return true
		}
	}
	return false
}
