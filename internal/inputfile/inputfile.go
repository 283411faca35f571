// Package inputfile reads a file that a user names, in bounded memory. The file may be huge,
// a device such as /dev/zero, or a pipe, as in --config <(command). The package also checks that
// the contents are text, and converts UTF-16 to UTF-8.
package inputfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"time"

	"isrgrade/internal/textfmt"
)

// MiB is one mebibyte, for writing the limit argument of [Read].
const MiB = 1 << 20

// maxWait is how long to wait for some process to open a named pipe for writing.
const maxWait = 2 * time.Second

// Read returns the contents of the named file. It fails if the file is larger than limit bytes. Errors
// have type *fs.PathError.
func Read(name string, limit int64) ([]byte, error) { return ReadFS(osFS{}, name, limit) }

// osFS is an fs.FS that accepts any operating system path. os.DirFS would reject absolute paths and
// "..".
type osFS struct{}

func (osFS) Open(name string) (fs.File, error)     { return os.Open(name) }
func (osFS) Stat(name string) (fs.FileInfo, error) { return os.Stat(name) }

// ReadFS is like [Read], but reads from the given file system.
func ReadFS(files fs.FS, name string, limit int64) ([]byte, error) {
	file, err := open(files, name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	text, err := ReadAll(file, limit+1)
	if int64(len(text)) > limit {
		return nil, &fs.PathError{Op: "read", Path: name, Err: fmt.Errorf("the file is larger than the limit of %s; give a smaller one", textfmt.Size(limit, " "))}
	}
	return text, err
}

// ReadAll reads at most limit bytes of a file. Unlike [io.ReadAll], it takes no more memory than a regular file's size.
func ReadAll(file fs.File, limit int64) ([]byte, error) {
	var text bytes.Buffer
	if info, err := file.Stat(); err == nil {
		text.Grow(int(min(info.Size(), limit)) + bytes.MinRead)
	}
	_, err := text.ReadFrom(io.LimitReader(file, limit))
	return text.Bytes(), err
}

// open opens a file. Opening a named pipe blocks until the pipe has a writer, so open gives up after
// maxWait.
func open(files fs.FS, name string) (fs.File, error) {
	if info, err := fs.Stat(files, name); err != nil || info.Mode()&fs.ModeNamedPipe == 0 {
		return files.Open(name)
	}
	type result struct {
		file fs.File
		err  error
	}
	opened := make(chan result, 1)
	go func() {
		file, err := files.Open(name)
		opened <- result{file, err}
	}()
	select {
	case r := <-opened:
		return r.file, r.err
	case <-time.After(maxWait):
		return nil, &fs.PathError{Op: "open", Path: name, Err: errors.New("no process writes to this named pipe")}
	}
}
