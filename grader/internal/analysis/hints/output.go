package hints

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/cases/tolerant"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/reference"
	"isrgrade/runner"
)

// The checks in this file look at how much a program printed and how it ended. Each returns a hint for the
// student and whether it applies; see [check].

func printsSomething(r *trial.Run) bool { return r.Outcome.StdoutBytes > 0 }

func printsSeveralLines(r *trial.Run) bool { return len(r.NormalizedLines) > 1 }

func printsAllLines(r *trial.Run) bool { return !r.Failed() && len(r.Expected) > 0 }

// answersLastCommand reports whether a passed run shows that the program does not skip the last line of its input.
func answersLastCommand(r *trial.Run) bool {
	return printsAllLines(r) && (r.Trace == nil || r.CommandOf(len(r.Expected)-1) == len(r.Trace.Steps)-1)
}

// requiredOutput describes what a program must print.
func requiredOutput(r *trial.Run) string {
	if verb, unique := onlyPrintingVerb(r); unique && verb.MaxLines == 1 {
		return "one line for each " + r.Trace.Model.Word(verb.Name)
	}
	return "the lines that the commands ask for"
}

// mustPrint returns the advice on what to print, which ends with the given words.
func mustPrint(end string) func(*trial.Run) string {
	return func(r *trial.Run) string { return "it must print " + requiredOutput(r) + end }
}

// onlyPrintingVerb returns a kind of command that prints a reply, and reports whether the track has exactly one such kind.
func onlyPrintingVerb(r *trial.Run) (only reference.Verb, unique bool) {
	printing := 0
	for _, verb := range r.Trace.Model.Grammar.Verbs {
		if verb.Speaks {
			only = verb
			printing++
		}
	}
	return only, printing == 1
}

func exceedsProcessOrFileLimit(r *trial.Run) (string, bool) {
	exceeded := r.Outcome.Ending == runner.ScratchLimit || r.Outcome.Ending == runner.ProcessLimit
	return "the program starts too many processes, or writes too much to files", exceeded
}

// waitsWithoutOutput detects a program that was stopped at the time limit without having used up its CPU time, and from which
// no output had arrived. Most languages write to a pipe only when a buffer is full or the program exits, so the program may
// have printed its replies all the same.
func waitsWithoutOutput(r *trial.Run) (string, bool) {
	waited := r.Verdict == result.TimeLimitExceeded && r.Outcome.Ending != runner.CPULimit
	return "the program waits instead of exiting", waited && r.Outcome.StdoutBytes == 0 && len(r.Expected) > 0
}

func nothingBeforeKilled(r *trial.Run) (string, bool) {
	stopped := r.Outcome.Signal == "SIGKILL" || r.Outcome.Signal == "SIGTERM"
	return "no output had arrived when the program was stopped",
		stopped && r.Outcome.StdoutBytes == 0 && len(r.Expected) > 0
}

// isSilent reports whether a run ended normally and printed nothing, although output was expected and the sandbox is not known
// to have denied anything.
func isSilent(r *trial.Run) bool {
	return r.Verdict == result.WrongAnswer && r.Outcome.StdoutBytes == 0 && r.Denied == nil
}

func firstReplyAdvice(r *trial.Run) string {
	text := "on standard output it must print " + requiredOutput(r)
	if !r.Hidden && len(r.Expected) > 0 {
		text += ", such as `" + r.Expected[0] + "`"
	}
	return text
}

func endsInsideLine(r *trial.Run) (string, bool) {
	_, flood := printsTooMuch(r)
	inside := r.EndedBadly() && !r.WasKilled() && !flood && !r.Output.Has(tolerant.Prompt) &&
		slices.Contains(r.Leniencies, trial.NoLastNewline)
	return "the output ends in the middle of a line", inside
}

// rightButNotExact detects output that fails only a strict comparison, which accepts no leniency such as
// trailing blanks. A course's own tests (public cases) are always compared strictly.
func rightButNotExact(r *trial.Run) (string, bool) {
	return "the program prints the right values, but not in the exact format",
		r.Verdict == result.WrongAnswer && slices.Equal(r.NormalizedLines, r.Expected)
}

func inexactAdvice(r *trial.Run) string {
	why := "--strict accepts no leniency: "
	if r.Public {
		why = "the course compares exactly: "
	}
	var texts []string
	for _, leniency := range r.Leniencies {
		texts = append(texts, r.DescribeLeniency(leniency))
	}
	return why + strings.Join(texts, "; ")
}

func crashed(r *trial.Run) (string, bool) {
	meanings := map[string]string{
		"SIGSEGV": "an invalid memory access, or a stack overflow from a large local array or endless recursion",
		"SIGBUS":  "an invalid memory access",
		"SIGFPE":  "an arithmetic error",
		"SIGABRT": "it aborted",
		"SIGILL":  "an illegal instruction",
	}
	meaning, known := meanings[r.Outcome.Signal]
	return fmt.Sprintf("the program crashed with %s (%s)", r.Outcome.Signal, meaning), known
}

// Output is a flood if it has floodBytes, and floodLineBytes more for each expected line.
const (
	floodBytes     = 1 << 20
	floodLineBytes = 200
)

func printsTooMuch(r *trial.Run) (string, bool) {
	isFlood := r.Outcome.StdoutBytes > floodBytes+floodLineBytes*int64(len(r.Expected))
	return "the program prints without end", !r.Long && isFlood
}

func lacksLastLine(r *trial.Run) (string, bool) {
	short := r.Verdict == result.WrongAnswer && len(r.NormalizedLines) > 0 && len(r.NormalizedLines) == len(r.Expected)-1
	if !short || !slices.Equal(r.NormalizedLines, r.Expected[:len(r.NormalizedLines)]) {
		return "", false
	}
	return "the program leaves out its last reply", true
}

// lacksEarlierLines reports whether a run lacks more lines than those of its last command with a reply.
func lacksEarlierLines(r *trial.Run) bool {
	printed, last := len(r.NormalizedLines), len(r.Expected)-1
	return r.Verdict == result.WrongAnswer && r.Trace != nil && printed < last && r.CommandOf(printed) < r.CommandOf(last)
}

func extraFirstLine(r *trial.Run) (string, bool) {
	isExtra := r.Verdict == result.WrongAnswer && len(r.Expected) > 1 && len(r.Replies) == len(r.Expected)+1 && slices.Equal(r.NormalizedLines[1:], r.Expected)
	// A line that equals the first reply would look like a repeat in the example.
	isExtra = isExtra && r.NormalizedLines[0] != r.Expected[0]
	return "the program prints one line too many before its first reply", isExtra
}

func stopsAfterFirstReply(r *trial.Run) (string, bool) {
	few := r.Verdict == result.WrongAnswer && len(r.NormalizedLines) == 1 && len(r.Expected) > 2
	return "the program prints only one line",
		// If the only line is the reply to the last command, the program has read all of its input, and the hint does not
		// apply.
		few && timeOf(r.NormalizedLines[0]) != timeOf(r.Expected[len(r.Expected)-1])
}

// timeOf returns the first word of a reply, which holds its time.
func timeOf(reply string) string {
	first, _, _ := strings.Cut(reply, " ")
	return first
}

func repeatsBroker(r *trial.Run) (string, bool) {
	return "the field " + r.FieldWithDuplicate + result.RepeatsBroker,
		r.Verdict == result.WrongAnswer && r.FieldWithDuplicate != ""
}
