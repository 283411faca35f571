//go:build !unix && !windows

package driver

import (
	"errors"
	"os"
)

// SocketPair is not supported on this system.
func SocketPair() (ours, theirs *os.File, err error) { return nil, nil, errors.ErrUnsupported }
