// Package refusal has the error with which a command on a class refuses what the user has asked for.
package refusal

import "fmt"

// Error describes a problem that the user can correct.
type Error struct{ What, Want string } // the problem and its remedy

func (e *Error) Error() string { return e.What + "; " + e.Want }

// New returns an *Error whose problem is fmt.Sprintf(format, args...).
func New(remedy, format string, args ...any) error {
	return &Error{fmt.Sprintf(format, args...), remedy}
}
