//go:build unix && !linux

package runner

import (
	"errors"
	"os"
)

// anonymousFile returns a temporary file that is already unlinked.
func anonymousFile(name string) (*os.File, error) {
	f, err := os.CreateTemp("", "isrgrade-"+name+"-*")
	if err != nil {
		return nil, err
	}
	if err := os.Remove(f.Name()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}

func inputFile(input []byte) (*os.File, error) {
	f, err := anonymousFile("stdin")
	if err != nil {
		return nil, err
	}
	if _, err := f.WriteAt(input, 0); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
