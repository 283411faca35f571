package archive

import "fmt"

// RefusedError reports that a submitted file is unsafe or invalid and is not read.
type RefusedError struct {
	Subject string // the archive, or a path in it
	What    string
	Remedy  string
	Reason  Reason
}

// Reason identifies a refusal independently of its wording.
type Reason int

// The reasons for a refusal.
const (
	Other Reason = iota
	IsLink
	NotRegular
	TooManyFiles
	TooManyBytes
	badItem // one item of an archive cannot be unpacked, but the others can
)

func (e *RefusedError) Error() string {
	return fmt.Sprintf("%s: %s; %s", e.Subject, e.What, e.Remedy)
}

// Refuse returns a *RefusedError with the reason [Other]. Its What field is fmt.Sprintf(what, args...).
func Refuse(subject, remedy, what string, args ...any) error {
	return Other.Refuse(subject, remedy, what, args...)
}

// Refuse returns a *RefusedError with this reason.
func (r Reason) Refuse(subject, remedy, what string, args ...any) error {
	return &RefusedError{subject, fmt.Sprintf(what, args...), remedy, r}
}
