package folder

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"isrgrade/internal/gitignore"
	"isrgrade/internal/osfile"
)

// This file keeps the grades and the hidden cases in an output folder from other users and from Git.

// create makes the output folder and its state, unless they exist. A folder with a state is left as it is, because its
// owner may have opened it to others, or may keep it in Git on purpose.
func (f Folder) create() error {
	if info, err := os.Stat(f.path()); err == nil && info.IsDir() {
		return nil
	}
	if err := osfile.MakePrivateFolder(string(f)); err != nil {
		return err
	}
	if err := f.ignoreInGit(); err != nil {
		return err
	}
	return os.MkdirAll(f.path(), 0o700)
}

// ignoreInGit makes Git ignore all of an empty folder. If the folder has files of the user's, Git ignores only what a
// run writes. Either may become part of a repository later.
func (f Folder) ignoreInGit() error {
	entries, err := os.ReadDir(string(f))
	if err != nil {
		return err
	}
	patterns := []string{"*"}
	if len(entries) > 0 {
		patterns = nil
		for _, pattern := range append(filePatterns(), strings.Replace(EditedCSVFormat, "%d", "*", 1)) {
			patterns = append(patterns, "/"+pattern)
		}
	}
	_, err = gitignore.Add(string(f), patterns...)
	return err
}

// MakePageFolder creates the folder for the students' pages, unless it exists. If the user has made the output folder,
// it may be open to others. The new folder is then private, and so are the reports; see [Folder.ReportMode].
func (f Folder) MakePageFolder() error {
	mode, private := osfile.ModeIn(string(f), 0o755), osfile.PrivateFolderMode(string(f))
	if info, err := os.Stat(string(f)); err == nil && info.Mode().Perm()&^private != 0 {
		mode = private
	}
	return os.MkdirAll(filepath.Join(string(f), PageFolder), mode)
}

// ReportMode returns the mode for the report at path. It can be read by those who could read the report that it
// replaces or, if it is new, by those who can read the folder of the pages.
func (f Folder) ReportMode(path string) fs.FileMode {
	for _, model := range []string{path, filepath.Join(string(f), PageFolder)} {
		if info, err := os.Stat(model); err == nil {
			return 0o600 | info.Mode()&0o044
		}
	}
	return 0o600
}
