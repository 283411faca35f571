package usage

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// CheckOutputFolder checks that the folder of an output file exists, before any work is done.
func CheckOutputFolder(output string) error {
	dir := filepath.Dir(output)
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return Errorf("--output %s: there is no folder %s; make it first", output, dir)
	case err == nil && !info.IsDir():
		return Errorf("--output %s: %s is not a folder; give a path inside an existing folder", output, dir)
	default:
		return nil
	}
}

// CannotWrite returns a usage error for a failed write. The argument where describes the destination. The
// message omits the path in err, because that is the path of a temporary file that the user does not know.
func CannotWrite(where string, err error) error {
	var (
		path *fs.PathError
		link *os.LinkError
	)
	switch {
	case errors.As(err, &path):
		err = path.Err
	case errors.As(err, &link):
		err = link.Err
	}
	return Errorf("%s: cannot write: %w", where, err)
}

// CannotRead returns an error for a failed read of a file. The argument what names the kind of file, such
// as "trace". If err is an *os.PathError, the result is a usage [Error].
func CannotRead(what string, err error) error {
	var path *os.PathError
	if errors.As(err, &path) {
		return Errorf("%s: cannot read this %s: %w; give the path of a readable file", path.Path, what, path.Err)
	}
	return fmt.Errorf("read the %s: %w", what, err)
}
