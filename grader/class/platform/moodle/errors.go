package moodle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"
)

// An Error is a kind of failure. The errors of this package wrap one, for errors.Is.
type Error string

func (e Error) Error() string { return string(e) }

// These are the kinds of failure.
const (
	ErrAddress Error = "this is not the address of an assignment's page, " +
		"which looks like https://moodle.example.edu" + assignmentPage + "?id=123"
	ErrLogin             Error = "Moodle does not accept the user name and password"
	ErrToken             Error = "Moodle does not accept the token, which may have expired"
	ErrServiceOff        Error = "Moodle's web service is switched off, or closed to this account"
	ErrNoRights          Error = "this account may not grade the assignment"
	ErrUnknownAssignment Error = "Moodle has no such assignment"
	ErrNoStudents        Error = "Moodle lists no student whom this account may grade"
	ErrNoGroup           Error = "the assignment has separate groups, and this account is in none of them"
	ErrOtherGroup        Error = "Moodle's web service gives this account only the due dates of one group"
	ErrFilteredOut       Error = "Moodle hides the students who fail your filter on its page Submissions, so clear that"
	ErrNotSaved          Error = "Moodle did not save the grade"
	ErrRubric            Error = "the assignment on Moodle is graded by a rubric or a marking guide, " +
		`and isrgrade gives points; in its settings, choose the method "Simple direct grading"`
	ErrBusy        Error = "Moodle takes no more requests for now"
	ErrFileChanged Error = "a file is not the one that Moodle has listed"
	ErrTooLarge    Error = "a file or reply is too large"
	ErrOtherSite   Error = "Moodle refers to another address, to which the token is not sent"
	ErrRefused     Error = "Moodle refused the request" // for any other reason
	// After ErrConnection and ErrBadReply, a write may or may not have taken effect.
	ErrConnection Error = "cannot reach Moodle"
	ErrBadReply   Error = "Moodle's reply cannot be used"
)

// IsLost reports whether a request has had no answer.
func IsLost(err error) bool { return errors.Is(err, ErrConnection) || errors.Is(err, ErrBadReply) }

// IsRefusal reports whether Moodle has answered a request, and declined it.
func IsRefusal(err error) bool { return errors.Is(err, ErrNoRights) || errors.Is(err, ErrRefused) }

// unlessRefusal returns nil if Moodle will not tell something to this teacher.
func unlessRefusal(err error) error {
	if IsRefusal(err) || errors.Is(err, errAccess) {
		return nil
	}
	return err
}

// A busyError is an [ErrBusy] with the pause that the site asks for.
type busyError struct {
	error
	wait time.Duration
}

func (e busyError) Unwrap() error { return e.error }

func (e busyError) sleep(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(e.wait):
		return nil
	}
}

// A failure is an error in a reply. The web service's functions put its text into Message, and the scripts for tokens
// and files into Text.
type failure struct {
	ErrorCode, Message string
	Exception          string // its class in PHP; an error of PHP itself has no code
	Text               string `json:"error"`
}

var (
	// errAccess is what Moodle says for a function that the service lacks, and for the first use of an expired token.
	errAccess      = fmt.Errorf("%w", ErrServiceOff)
	errNoRecord    = fmt.Errorf("%w", ErrRefused) // an id is unknown
	errNoParameter = fmt.Errorf("%w", ErrRefused)
	errNoFile      = fmt.Errorf("%w; %w", ErrFileChanged, ErrRefused)
	errNotInGroup  = fmt.Errorf("%w", ErrRefused)
	errType        = fmt.Errorf("%w", ErrRefused) // PHP has met a value of the wrong type
)

func (f failure) kind() error {
	const draftAreaTime = 5 * time.Second // Moodle's limit allows one more draft area after this time.
	switch cmp.Or(f.ErrorCode, f.Exception) {
	case "TypeError":
		return errType
	case "maxdraftitemids":
		return busyError{ErrBusy, draftAreaTime}
	case "invalidlogin":
		return ErrLogin
	case "invalidtoken", "invalidtimedtoken":
		return ErrToken
	case "accessexception":
		return errAccess
	case "servicenotavailable", "enablewsdescription", "cannotcreatetoken":
		return ErrServiceOff
	case "nopermissions", "nopermission", "requireloginerror", "nopermissiontoviewgrades":
		return ErrNoRights
	case "notingroup":
		return errNotInGroup
	case "userisfilteredout":
		return ErrFilteredOut
	case "invalidrecord", "invalidrecordunknown", "invalidcoursemodule":
		return errNoRecord
	case "missingparam":
		return errNoParameter
	case "filenotfound":
		return errNoFile
	case "upload_error_ini_size", "upload_error_form_size", "fileoversized", "userquotalimit":
		return ErrTooLarge
	}
	return ErrRefused
}

// failureIn returns the error that a reply reports, or nil. Moodle sends errors with the status 200.
func (c *Client) failureIn(body []byte) error {
	var f failure
	if decode(body, &f) != nil || f.ErrorCode+f.Exception == "" {
		return nil
	}
	return c.errorOf(f.kind(), cmp.Or(f.Message, f.Text)+" ("+cmp.Or(f.ErrorCode, f.Exception)+")")
}
