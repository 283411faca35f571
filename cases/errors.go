package cases

import (
	"fmt"
	"strings"
)

// SyntaxError describes one problem in a trace file: where it is, what is wrong and how
// to fix it.
type SyntaxError struct {
	File string
	Line int    // from 1
	What string // what is wrong
	Want string // how to fix it
}

func (e *SyntaxError) Error() string {
	return fmt.Sprintf("%s:%d: %s; %s", e.File, e.Line, e.What, e.Want)
}

// Problems lists the errors in a trace file or a folder of them, by file and line. It is
// never empty.
type Problems []*SyntaxError

const (
	// maxShown is the maximum number of problems that an error message describes. Of any further problems it gives only the
	// count.
	maxShown = 10
	// maxProblems is the number of problems after which no more are looked for, since a stream may have no end.
	maxProblems = 1000
)

// Shown returns the first few problems, and a line that says how many more there are, or "" if there are none.
func (p Problems) Shown() (first Problems, more string) {
	switch rest := len(p) - maxShown; {
	case rest <= 0:
		return p, ""
	case rest == 1:
		more = "and 1 more error"
	case len(p) >= maxProblems:
		more = fmt.Sprintf("and at least %d more errors", rest)
	default:
		more = fmt.Sprintf("and %d more errors", rest)
	}
	return p[:maxShown], more
}

func (p Problems) Error() string {
	first, more := p.Shown()
	var lines []string
	for _, problem := range first {
		lines = append(lines, problem.Error())
	}
	if more != "" {
		lines = append(lines, more)
	}
	return strings.Join(lines, "\n")
}

// Unwrap returns each problem as an error of its own, so that errors.As can find a *SyntaxError.
func (p Problems) Unwrap() []error {
	all := make([]error, len(p))
	for i, problem := range p {
		all[i] = problem
	}
	return all
}

// orNil returns the first maxProblems problems as an error, or nil if there are none.
func (p Problems) orNil() error {
	if len(p) == 0 {
		return nil
	}
	return p[:min(len(p), maxProblems)]
}
