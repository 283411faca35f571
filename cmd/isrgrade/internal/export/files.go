// Package export builds and writes the files that isrgrade hands out: the students' folder, autograders for
// Gradescope, GitHub and Classroom 50, the web site, and cases as test files.
package export

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
)

// File is one file of an export.
type File struct {
	Name string // slash-separated path within the export
	Data []byte
	Mode fs.FileMode

	// isShared marks isrgrade.yaml and the cases and dialect file that it refers to. Both "export student" and "export
	// github" write these, possibly into the same repository, so an existing file with the same content is not a conflict.
	isShared bool
}

// SecretMode is the mode of a file that reveals hidden cases. It closes the file to other users, but lets a team share
// it through its group if the umask allows that.
const SecretMode fs.FileMode = 0o660

// IsSecret reports whether the file reveals hidden cases.
func (f File) IsSecret() bool { return f.Mode == SecretMode }

// plainFile returns a File that is not executable.
func plainFile(name string, data []byte) File { return File{Name: name, Data: data, Mode: 0o644} }

// Write writes files to destination, which must name a new or empty folder or, if it ends in .zip, a new
// zip file.
func Write(destination string, files []File) error {
	if strings.HasSuffix(strings.ToLower(destination), ".zip") {
		return writeZip(destination, files)
	}
	if entries, err := os.ReadDir(destination); err == nil && len(entries) > 0 {
		return usage.Errorf("%s is not empty; give a new folder", destination)
	}
	return writeFiles(destination, files)
}

func writeFiles(dir string, files []File) error {
	for _, file := range files {
		if err := writeFile(filepath.Join(dir, filepath.FromSlash(file.Name)), file); err != nil {
			return err
		}
	}
	return nil
}

func writeFile(name string, file File) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return usage.Errorf("%s: cannot make the folder: %w", filepath.Dir(name), err)
	}
	if err := osfile.WriteFile(name, file.Data, file.Mode); err != nil {
		return usage.CannotWrite(name, err)
	}
	return nil
}

// writeZip writes the files atomically into a new zip.
func writeZip(name string, files []File) error {
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return usage.Errorf("%s already exists; give another name", name)
	}
	data, err := zipFiles(files)
	if err != nil {
		return fmt.Errorf("write the export: %w", err)
	}
	archive := plainFile(name, data)
	if slices.ContainsFunc(files, File.IsSecret) {
		archive.Mode = SecretMode
	}
	return writeFile(name, archive)
}

func zipFiles(files []File) ([]byte, error) {
	modified := time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC) // fixed, so that the same export has the same bytes
	var data bytes.Buffer
	archive := zip.NewWriter(&data)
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

// IsRepository reports whether dir is the root of a Git repository.
func IsRepository(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, ".git")) // in a linked worktree .git is a file, not a folder
	return err == nil
}

// WriteIntoRepository adds files to the Git repository dir, and returns the paths that the user should commit. If one of the
// files already exists, it writes nothing and returns an error. As an exception, isrgrade.yaml and the files that it refers
// to may exist with the same content.
func WriteIntoRepository(dir string, files []File) ([]string, error) {
	var names, existing []string
	for _, file := range files {
		name := file.Name
		if strings.HasPrefix(name, exportedCases+"/") { // there may be hundreds of cases, so list only their folder
			name = exportedCases + "/"
		}
		names = lists.AppendNew(names, name)
		if conflicts(filepath.Join(dir, filepath.FromSlash(file.Name)), file) {
			existing = lists.AppendNew(existing, name)
		}
	}
	if len(existing) > 0 {
		return nil, usage.Errorf("%s has %s already; nothing was written. Remove or rename the existing files, or give a new folder", dir, strings.Join(existing, " and "))
	}
	return names, writeFiles(dir, files)
}

// conflicts reports whether writing file to path would overwrite something. A regular file with the same content does not
// count if file.isShared is set.
func conflicts(path string, file File) bool {
	info, err := os.Lstat(path)
	if err != nil || !file.isShared || !info.Mode().IsRegular() {
		return err == nil
	}
	present, err := os.ReadFile(path)
	return err != nil || !bytes.Equal(present, file.Data)
}
