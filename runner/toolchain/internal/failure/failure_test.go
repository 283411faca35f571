package failure

import (
	"errors"
	"testing"
)

func TestAnErrorKeepsTheFileThatItAlreadyNames(t *testing.T) {
	for subject, want := range map[string]string{"": "ada", "ada/log.c": "ada/log.c"} {
		err := &UsageError{Subject: subject}
		if _ = WithSubject("ada", err); err.Subject != want {
			t.Errorf("got %q, want %q", err.Subject, want)
		}
	}
	if err := WithSubject("ada", errors.ErrUnsupported); err != errors.ErrUnsupported {
		t.Errorf("another error became %v", err)
	}
}
