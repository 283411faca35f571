// Package usage marks errors that the user can correct. The command exits with status 2 for them, and for a few error types
// of other packages (see package exit). It treats an unknown error as the grader's own fault.
package usage

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
)

// Error is an error that the user can correct.
type Error struct{ error }

func (e Error) Unwrap() error { return e.error }

// Errorf formats an Error.
func Errorf(format string, args ...any) error {
	return Error{fmt.Errorf(format, args...)}
}

// Wrap marks err as an Error. It returns nil for nil.
func Wrap(err error) error {
	if err == nil {
		return nil
	}
	return Error{err}
}

// DidYouMean returns a suggestion to append to a message, or "" if name is empty.
func DidYouMean(name string) string {
	if name == "" {
		return ""
	}
	return " (did you mean " + name + "?)"
}

// CannotWrite returns a usage error for a failed write, or nil for nil. The argument where describes the destination. The
// message omits the path in err, because that is the path of a temporary file that the user does not know.
func CannotWrite(where string, err error) error {
	if err == nil {
		return nil
	}
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathErr.Err
	} else if linkErr, ok := errors.AsType[*os.LinkError](err); ok {
		err = linkErr.Err
	}
	return Errorf("%s: cannot write: %w", where, err)
}
