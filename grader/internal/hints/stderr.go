package hints

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"strings"
	"sync"

	"isrgrade/grader/internal/trial"
	"isrgrade/internal/sourceline"
)

// framesOfNode finds the frames of Node's own library, and its last line: they stand
// behind the error and would push it out of the last lines.
var framesOfNode = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^\s+at (.*\()?node:internal/|^Node\.js v\d`)
})

// StderrTail gives the last lines that are not blank and are not of Node's own library. It
// keeps each Java frame once, or a stack overflow would push out its own name.
func StderrTail(stderr []byte, most int) []string {
	var lines []string
	frames := map[string]bool{}
	for line := range strings.Lines(string(stderr)) {
		if line = strings.TrimRight(line, "\r\n"); strings.TrimSpace(line) != "" && !framesOfNode().MatchString(line) && !frames[line] {
			lines = append(lines, trial.Shortened(line))
			frames[line] = strings.HasPrefix(line, "\tat ")
		}
	}
	return lines[max(0, len(lines)-most):]
}

// LastWords begins the hint that repeats what a program said last on standard error.
const LastWords = "the program's last words on standard error were: "

func lastWords(r *trial.Run) (string, bool) {
	words := errorOf(r)
	if r.Verdict != trial.RunTimeError || words == "" {
		return "", false
	}
	if r.Hidden { // a program can write its input there
		return "the program ended with an error, and said why on standard error", true
	}
	return LastWords + words, true
}

func errorOf(r *trial.Run) string { return trial.Shortened(exceptionIn(string(r.Outcome.Stderr))) }

// exceptionLine matches the line with which a language names an exception.
var exceptionLine = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^(Exception in thread |Uncaught |panic: |fatal error: |thread '.*' panicked|terminate called|([\w.]*\.)?\w*(Error|Exception)\b)`)
})

// exceptionIn returns the line of standard error that says best what happened: the last that
// names an exception, with Java's innermost frame outside the JDK, or else the last line.
func exceptionIn(stderr string) string {
	best, last := "", ""
	for line := range strings.Lines(stderr) {
		line = strings.TrimRight(line, "\r\n")
		if exceptionLine().MatchString(line) {
			best = line
		}
		if strings.TrimSpace(line) != "" {
			last = line
		}
	}
	if frames := sourceline.JavaStack(stderr); best != "" && len(frames) > 0 {
		return fmt.Sprintf("%s (at %s:%d)", best, path.Base(frames[0].File), frames[0].Line)
	}
	return cmp.Or(best, last)
}
