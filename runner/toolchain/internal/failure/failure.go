// Package failure defines the errors that toolchain and its internal packages share.
package failure

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"isrgrade/internal/textfmt"
)

// UsageError reports a submission that cannot be turned into a program on this machine.
type UsageError struct {
	Subject string // the path or command that the error is about
	Inside  string // Subject relative to the submission, for reports that hide local paths; may be ""
	What    string // what is wrong with it
	Remedy  string // what to do about it
	// Machine is set if the cause is this machine and not the submission, such as a missing tool
	// or an unreadable file.
	Machine bool
	// NoProgram is set if Subject is a folder that holds no program.
	NoProgram bool
}

func (e *UsageError) Error() string {
	return fmt.Sprintf("%s: %s; %s", e.Subject, e.What, e.Remedy)
}

// MachineError reports a tool or folder of this machine that does not work.
type MachineError struct {
	What   string // what is wrong, including the tool's own message
	Remedy string
}

func (e *MachineError) Error() string { return e.What + "; " + e.Remedy }

// WithSubject sets the subject of a *UsageError that has none.
func WithSubject(subject string, err error) error {
	if usage, ok := err.(*UsageError); ok && usage.Subject == "" {
		usage.Subject = subject
	}
	return err
}

// Unreadable converts an error from reading a submission into a *UsageError.
func Unreadable(subject string, err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &UsageError{Subject: subject, What: "there is no such file or folder", Remedy: "check the spelling of its name"}
	case errors.Is(err, fs.ErrPermission):
		return &UsageError{Subject: subject, What: "permission to read it is denied", Remedy: "give yourself the permission to read it", Machine: true}
	}
	return &UsageError{Subject: subject, What: fmt.Sprintf("it cannot be read (%v)", err), Remedy: "hand in a readable file or folder", Machine: true}
}

// QuoteList quotes untrusted names for a message, and shortens a long list.
func QuoteList(names []string) string {
	const maxNames = 8
	return textfmt.QuoteFirstFew(names, maxNames)
}

// OneLine returns the start of a tool's output, on one line.
func OneLine(output []byte) string {
	return fmt.Sprintf("%.400s", strings.Join(strings.Fields(string(output)), " "))
}
