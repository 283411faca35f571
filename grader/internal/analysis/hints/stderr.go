package hints

import (
	"regexp"
	"strings"
	"sync"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/result"
	"isrgrade/runner/source/sourceline"
)

// nodeFrames matches Node's internal stack frames and its closing version line. Node prints them after
// the error message, so they would push the message out of the last lines that [StderrTail] keeps.
var nodeFrames = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^\s+at (.*\()?node:internal/|^Node\.js v\d`)
})

// StderrTail returns the last count lines of stderr, without blank lines and Node's internal frames.
// It keeps each Java frame once, so that a stack overflow does not push out the name of the error.
func StderrTail(stderr []byte, count int) []string {
	var lines []string
	frames := map[string]bool{}
	for line := range strings.Lines(string(stderr)) {
		if line = strings.TrimRight(line, "\r\n"); strings.TrimSpace(line) != "" && !nodeFrames().MatchString(line) && !frames[line] {
			lines = append(lines, trial.Shortened(line))
			frames[line] = strings.HasPrefix(line, "\tat ")
		}
	}
	return lines[max(0, len(lines)-count):]
}

// quotedError returns the hint that quotes a crashed program's error message, and whether it applies.
func quotedError(r *trial.Run) (string, bool) {
	message := errorOf(r)
	if r.Verdict != result.RunTimeError || message == "" {
		return "", false
	}
	if r.Hidden { // a program could leak the hidden input through standard error
		return "the program ended with an error message on standard error", true
	}
	return "the program's last words on standard error were: " + message, true
}

func errorOf(r *trial.Run) string {
	return trial.Shortened(sourceline.ErrorIn(string(r.Outcome.Stderr)))
}
