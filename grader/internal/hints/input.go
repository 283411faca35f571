package hints

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"sync"

	"isrgrade/grader/internal/trial"
	"isrgrade/internal/fields"
	"isrgrade/runner"
)

// Errors in how a program reads its input, and in what it adds to or leaves out
// of a line.

// maxPrompt is how many bytes a prompt has at the most.
const maxPrompt = 60

// minPrompts is how often a prompt stands at the start: a trace has three header
// lines, which have no answer.
const minPrompts = 3

// promptOf finds what a program prints before each line that it reads, as
// input("> ") does: the same words again and again at the start, or once if it dies of
// what it reads, or words in front of a right reply on its line.
func promptOf(r *trial.Run) string {
	if len(r.Lines) == 0 {
		return ""
	}
	first := strings.TrimRight(r.Lines[0], "\r")
	if r.EndedBadly() && len(r.Lines) == 1 && asks(first) && slices.Contains(r.Leniencies, trial.NoLastNewline) {
		return first
	}
	for size := 1; size <= min(maxPrompt, len(first)/minPrompts); size++ {
		prompt := first[:size]
		if strings.ContainsAny(prompt[size-1:], " :?>") && strings.HasPrefix(first, strings.Repeat(prompt, minPrompts)) {
			return prompt
		}
	}
	for i, line := range r.Canonical[:min(len(r.Canonical), len(r.Expected))] {
		if before, found := strings.CutSuffix(line, r.Expected[i]); found && before != "" {
			return before[:min(len(before), maxPrompt)]
		}
	}
	return ""
}

// asks says that a line, as far as it was printed, is a question to somebody who types.
func asks(line string) bool {
	line = strings.TrimRight(line, " ")
	return len(line) <= maxPrompt && line != "" && strings.ContainsAny(line[len(line)-1:], ":?>")
}

func prompts(r *trial.Run) (string, bool) {
	prompt := promptOf(r)
	if prompt == "" {
		return "", false
	}
	if r.Hidden {
		return `the program prints words before a reply on the same line (a prompt, as in input("> ")?); standard output is for replies alone`, true
	}
	return fmt.Sprintf(`the program prints %q on standard output before it reads or answers, as the prompt of input("…") or a print without a line end does; that counts as output. Read without a prompt`, prompt), true
}

// missingField: a line that has some of the fields, and not all. A whole line of
// another reply lacks nothing.
func missingField(r *trial.Run) (string, bool) {
	if r.First == nil || r.First.Expected == "" || r.First.Actual == "" || r.First.Field == trial.FieldReply {
		return "", false
	}
	if _, debug := debugPrints(r); debug { // that line is no reply
		return "", false
	}
	wanted, got := fields.Names(r.First.Expected), fields.Names(r.First.Actual)
	missing := slices.DeleteFunc(slices.Clone(wanted), func(name string) bool { return slices.Contains(got, name) })
	elsewhere := slices.ContainsFunc(got, func(name string) bool { return !slices.Contains(wanted, name) })
	if len(missing) == 0 || len(missing) == len(wanted) || elsewhere {
		return "", false
	}
	if r.Hidden { // a program chooses which, and could tell its input by it
		return "a field is missing in a line", true
	}
	are := "is"
	if len(missing) > 1 {
		are = "are"
	}
	return fmt.Sprintf("%s %s missing in the line; every field must be there, in the order of the exercise", strings.Join(missing, "= and ")+"=", are), true
}

// These recognise what a program says that looks for its input somewhere else, and
// one that reads past the end.
var (
	noFile = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`(?i)FileNotFoundError|No such file or directory|ENOENT|FileNotFoundException|NoSuchFileException|open \S+: `)
	})
	pastTheEnd = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(`EOFError|NoSuchElementException|unexpected EOF|: EOF\b`)
	})
)

// readStandardInput ends the hints for a program that looks for its input elsewhere.
const readStandardInput = "the trace comes on standard input, and there are no arguments: read standard input (sys.stdin, System.in, std::cin, os.Stdin)"

func opensFile(r *trial.Run) (string, bool) {
	return "the program opens a file that is not there; " + readStandardInput, r.Outcome.StdoutBytes == 0 && noFile().Match(r.Outcome.Stderr)
}

func readsPastTheEnd(r *trial.Run) (string, bool) {
	return "the program reads past the end of the input; let its loop end there (for line in sys.stdin, hasNextLine(), getline as the condition)",
		r.Verdict == trial.RunTimeError && pastTheEnd().Match(r.Outcome.Stderr)
}

// neverEnds: it computed until its time was over, so that no buffer is to blame.
func neverEnds(r *trial.Run) (string, bool) {
	if r.Verdict != trial.TimeLimitExceeded || r.Outcome.Ending != runner.CPULimit {
		return "", false
	}
	if r.First == nil {
		return "every line is right, but the program does not end: does its loop end at the end of the input?", true
	}
	return "the program is in an endless loop. Look at each loop that handles a command, and check that the loop that reads stops at the end of the input", true
}
