package runner

import (
	"crypto/rand"
	"errors"
	"io"
	"os"
	"path/filepath"

	"golang.org/x/sys/windows"
)

// anonymousFile returns a temporary file that Windows deletes when its last handle is closed.
func anonymousFile(name string) (*os.File, error) {
	path := filepath.Join(os.TempDir(), "isrgrade-"+name+"-"+rand.Text())
	return os.OpenFile(path, os.O_RDWR|os.O_CREATE|os.O_EXCL|windows.O_FILE_FLAG_DELETE_ON_CLOSE, 0o600)
}

func inputFile(input []byte) (*os.File, error) {
	f, err := anonymousFile("stdin")
	if err != nil {
		return nil, err
	}
	if _, err = f.Write(input); err == nil {
		_, err = f.Seek(0, io.SeekStart)
	}
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return f, nil
}
