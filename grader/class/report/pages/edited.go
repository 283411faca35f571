package pages

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
)

// CSVDigest returns the digest of an output folder's results.csv, or "" if the file cannot be read.
func CSVDigest(out string) string {
	text, err := folder.ReadRegularFile(filepath.Join(out, folder.CSVFile))
	if err != nil {
		return ""
	}
	return journal.HexDigest(string(text))
}

// hasEditedCSV reports whether results.csv has changed since it was written.
func (r ReportRecord) hasEditedCSV(out string) bool {
	info, err := os.Lstat(filepath.Join(out, folder.CSVFile))
	if err != nil || !info.Mode().IsRegular() {
		return false
	}
	if r.CSV != "" {
		return r.CSV != CSVDigest(out)
	}
	// An edit may keep the size, which is all that an old record has. The class page was written just after the file.
	const copyTime = time.Minute // Copying a folder can give its files new times.
	size, isRecorded := r.Files[folder.CSVFile]
	page, err := os.Stat(filepath.Join(out, folder.IndexFile))
	return isRecorded && (size != info.Size() || err == nil && info.ModTime().Sub(page.ModTime()) > copyTime)
}

// KeepEditedCSV gives a results.csv that has changed since it was written a name that no file has, and returns its new
// path. It returns "" if there is no such file.
func (r ReportRecord) KeepEditedCSV(out string) (string, error) {
	if !r.hasEditedCSV(out) {
		return "", nil
	}
	for number := 1; ; number++ {
		kept := filepath.Join(out, fmt.Sprintf(folder.EditedCSVFormat, number))
		_, err := os.Lstat(kept)
		if err == nil {
			continue
		}
		if errors.Is(err, fs.ErrNotExist) {
			err = os.Rename(filepath.Join(out, folder.CSVFile), kept)
		}
		if err != nil {
			return "", fmt.Errorf("keep the edited %s: %w", folder.CSVFile, err)
		}
		return kept, nil
	}
}
