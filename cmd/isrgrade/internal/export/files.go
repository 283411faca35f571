package export

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
)

// File is one file of an export.
type File struct {
	Name string // slash-separated path within the export
	Data []byte
	Mode fs.FileMode
}

// Write writes files to the path in the argument place. That path must name a new or empty folder or, if
// it ends in .zip, a new zip file.
func Write(place string, files []File) error {
	if strings.HasSuffix(strings.ToLower(place), ".zip") {
		return writeZip(place, files)
	}
	if entries, err := os.ReadDir(place); err == nil && len(entries) > 0 {
		return usage.Errorf("%s is not empty; give a new folder", place)
	}
	return writeFiles(place, files)
}

func writeFiles(dir string, files []File) error {
	for _, one := range files {
		if err := writeFile(filepath.Join(dir, filepath.FromSlash(one.Name)), one); err != nil {
			return err
		}
	}
	return nil
}

func writeFile(name string, one File) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return usage.Errorf("%s: cannot make the folder: %w", filepath.Dir(name), err)
	}
	if err := osfile.WriteFile(name, one.Data, one.Mode); err != nil {
		return usage.CannotWrite(name, err)
	}
	return nil
}

// zipTime is the time of every zip entry, so that the same export has the same bytes.
func zipTime() time.Time { return time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC) }

// writeZip writes the files atomically into a new zip.
func writeZip(name string, files []File) error {
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return usage.Errorf("%s already exists; give another name", name)
	}
	var text bytes.Buffer
	archive := zip.NewWriter(&text)
	for _, one := range files {
		header := &zip.FileHeader{Name: one.Name, Method: zip.Deflate, Modified: zipTime()}
		header.SetMode(one.Mode)
		entry, err := archive.CreateHeader(header)
		if err != nil {
			return fmt.Errorf("write the export: %w", err)
		}
		if _, err := entry.Write(one.Data); err != nil {
			return fmt.Errorf("write the export: %w", err)
		}
	}
	if err := archive.Close(); err != nil {
		return fmt.Errorf("write the export: %w", err)
	}
	return writeFile(name, File{Name: name, Data: text.Bytes(), Mode: 0o644})
}
