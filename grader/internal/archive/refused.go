package archive

import "fmt"

// RefusedError says that a file must not be read or unpacked, through a fault of the
// submission.
type RefusedError struct {
	Subject string // what is meant: the archive, or the path in it
	What    string
	Remedy  string
}

func (e *RefusedError) Error() string {
	return fmt.Sprintf("%s: %s; %s", e.Subject, e.What, e.Remedy)
}

// Refuse returns a *RefusedError; what is a format for args.
func Refuse(subject, remedy, what string, args ...any) error {
	return &RefusedError{Subject: subject, What: fmt.Sprintf(what, args...), Remedy: remedy}
}
