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

// maxProblems is the maximum number of problems that are reported at once.
const maxProblems = 10

func (p Problems) Error() string {
	lines := make([]string, len(p))
	for i, problem := range p {
		lines[i] = problem.Error()
	}
	return strings.Join(lines, "\n")
}

// Unwrap returns the single errors, for errors.As.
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
