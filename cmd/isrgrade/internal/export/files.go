// Package export builds and writes the files that isrgrade hands out: the students' folder, autograders for
// Gradescope, GitHub and Classroom 50, the web site, and cases as test files.
package export

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"slices"
	"strings"
	"time"

	"isrgrade/cmd/isrgrade/internal/outfile"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/gitignore"
)

// File is one file of an export.
type File struct {
	Name string // slash-separated path within the export
	Data []byte
	Mode fs.FileMode

	owner Kind // settingsOwner, starterOwner, or "" for a file that only its own export has
}

// plainFile returns a File that is not executable.
func plainFile(name string, data []byte) File { return File{Name: name, Data: data, Mode: 0o644} }

// Write writes files to destination, which must name a new or empty folder or, if it ends in .zip, a new
// zip file.
func Write(destination string, files []File) error {
	if err := CheckNew(destination); err != nil {
		return err
	}
	return Destination{Path: destination}.change(files, nil) // nothing is replaced, so no input is at risk
}

func isZip(name string) bool { return strings.HasSuffix(strings.ToLower(name), ".zip") }

// CheckNew returns an error unless [Write] can write to destination.
func CheckNew(destination string) error {
	_, err := os.Lstat(destination)
	if info, _ := os.Stat(destination); err == nil && (isZip(destination) || info == nil || !info.IsDir()) {
		return usage.Errorf("%s already exists; give another name", destination)
	}
	// An export that was killed before its first file was in place has left only these.
	isLeftover := func(entry fs.DirEntry) bool {
		return entry.Name() == gitignore.Name || entry.Name() == outfile.Scratch
	}
	if entries, _ := os.ReadDir(destination); len(slices.DeleteFunc(entries, isLeftover)) > 0 {
		return usage.Errorf("%s is not empty; give a new folder", destination)
	}
	return nil
}

func zipFiles(files []File, kept []*zip.File) ([]byte, error) {
	modified := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC) // fixed, so that the same export has the same bytes
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
	for _, entry := range kept {
		if err := archive.Copy(entry); err != nil {
			return nil, err
		}
	}
	for _, file := range files {
		header := &zip.FileHeader{Name: file.Name, Method: zip.Deflate, Modified: modified}
		header.SetMode(file.Mode)
		entry, err := archive.CreateHeader(header)
		if err != nil {
			return nil, err
		}
		if _, err := entry.Write(file.Data); err != nil {
			return nil, err
		}
	}
	err := archive.Close()
	return data.Bytes(), err
}
