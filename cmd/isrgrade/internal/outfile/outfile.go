// Package outfile writes to the paths that a user names, and decides what they may replace:
//
//   - No command replaces or removes one of its [Inputs], except by [Rewrite].
//   - A [Report] replaces an earlier report, a log or an empty file, but not a user's work.
//   - A folder that is not an output folder loses no file; see [Inputs.CheckFolder].
//   - [Create] replaces nothing.
//
// A refusal is a usage error that names the file. Commands ask before they do any work.
package outfile

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/textfmt"
)

// Inputs lists the paths that a command reads. A folder stands for all files in it. Paths that do not exist are ignored.
type Inputs []string

// Check returns an error if one of the named files is an input, under any name or link.
func (in Inputs) Check(names ...string) error {
	if at := slices.IndexFunc(names, in.contain); at >= 0 {
		return refusal(names[at], "an input of this command")
	}
	return nil
}

func (in Inputs) contain(name string) bool {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return false
	}
	for _, path := range []string{osfile.RealPath(name), osfile.RealParentPath(name)} {
		for ; path != filepath.Dir(path); path = filepath.Dir(path) {
			if slices.ContainsFunc(in, func(input string) bool { return osfile.SameFile(input, path) }) {
				return true
			}
		}
	}
	return false
}

func refusal(name, kind string) error {
	return usage.Errorf("%s is %s, and was not changed; give another name for the output", textfmt.Visible(name), kind)
}

// Replace writes a file atomically, unless it is an input. The caller must know that an existing file is its own.
func (in Inputs) Replace(name string, data []byte, mode fs.FileMode) error {
	if err := in.Check(name); err != nil {
		return err
	}
	return usage.CannotWrite(name, osfile.WriteFile(name, data, mode))
}

// ReplaceAfter is like [Inputs.Replace], but calls first when the data is in a temporary file. If that fails, the file
// does not appear.
func (in Inputs) ReplaceAfter(first func() error, name string, data []byte, mode fs.FileMode) error {
	if err := in.Check(name); err != nil {
		return err
	}
	if info, err := os.Stat(name); err == nil {
		mode = info.Mode().Perm()
	}
	var firstErr error
	err := osfile.Replace(name, mode, func(w io.Writer) error {
		if _, err := w.Write(data); err != nil {
			return err
		}
		firstErr = first()
		return firstErr
	})
	return cmp.Or(firstErr, usage.CannotWrite(name, err))
}

// Remove is like [Inputs.Replace], but removes the file if it exists.
func (in Inputs) Remove(name string) error {
	if err := in.Check(name); err != nil {
		return err
	}
	return usage.CannotWrite(name, osfile.RemoveIfExists(name))
}

// Rewrite atomically replaces an input with a new version that loses nothing of it. The file keeps its permissions,
// and a link to it stays a link.
func Rewrite(name string, write func(io.Writer) error) error {
	info, err := os.Stat(name)
	if err != nil {
		return err
	}
	if !info.Mode().IsRegular() {
		return errors.New("it is not a regular file")
	}
	return osfile.Replace(osfile.RealPath(name), info.Mode().Perm(), write)
}

// Create writes a new file completely or not at all. If the file exists, the error ends with advice.
func Create(name string, data []byte, mode fs.FileMode, advice string) error {
	if err := checkParent("--output", name); err != nil {
		return err
	}
	if isStream(name) {
		return usage.CannotWrite(name, writeStream(name, data))
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, fs.ErrExist) {
		return usage.Errorf("%s already exists and was not changed; %s", name, advice)
	}
	if err != nil {
		return usage.CannotWrite(name, err)
	}
	if err = writeAndClose(file, data); err != nil {
		_ = os.Remove(name) // if this fails too, the error of the write is still the one to report
	}
	return usage.CannotWrite(name, err)
}

// checkParent checks that the folder of the file that a flag names exists.
func checkParent(flag, name string) error {
	dir := filepath.Dir(name)
	info, err := os.Stat(dir)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return usage.Errorf("%s %s: there is no folder %s; make it first", flag, name, dir)
	case err == nil && !info.IsDir():
		return usage.Errorf("%s %s: %s is not a folder; give a path inside an existing folder", flag, name, dir)
	default:
		return nil
	}
}

func writeAndClose(file *os.File, data []byte) error {
	_, err := file.Write(data)
	return errors.Join(err, file.Close())
}
