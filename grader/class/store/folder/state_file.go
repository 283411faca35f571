package folder

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path/filepath"

	"isrgrade/grader/class/store/journal"
	"isrgrade/internal/inputfile"
	"isrgrade/internal/osfile"
)

// This file reads and writes the private files in which the grading of a class keeps its state between runs.

// writeJSON encodes an object as JSON, adds a checksum, and writes it with [writeFile].
func writeJSON(path string, object any) error {
	text, err := json.Marshal(object)
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return writeFile(path, append(journal.WithChecksum(text), '\n'))
}

// readJSON decodes a file that writeJSON wrote. It returns journal.ErrChecksum if the file was edited or damaged.
func readJSON(path string, object any) error {
	text, err := ReadRegularFile(path)
	if err != nil {
		return err
	}
	if !journal.HasChecksum(text) {
		return journal.ErrChecksum
	}
	return json.Unmarshal(text, object)
}

// copyFile copies a state file, if it exists.
func copyFile(from, to string) error {
	text, err := ReadRegularFile(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return writeFile(to, text)
}

// writeFile writes text to a private file. Only its owner can read the file, and also its group if that group can write to the
// enclosing folder. writeFile does nothing if the file already has this content.
func writeFile(path string, text []byte) error {
	if before, err := ReadRegularFile(path); err == nil && string(before) == string(text) {
		return nil
	}
	dir := filepath.Dir(path)
	err := os.MkdirAll(dir, osfile.ModeIn(filepath.Dir(dir), 0o700))
	if err == nil {
		err = osfile.WriteFile(path, text, osfile.ModeIn(dir, 0o600))
	}
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return nil
}

// ReadRegularFile returns the content of a regular file. It refuses symbolic links and named pipes, which could redirect or
// block the read.
func ReadRegularFile(path string) ([]byte, error) {
	file, err := osfile.OpenNoFollow(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.Join(fmt.Errorf("%s is not a regular file", path), err)
	}
	return inputfile.ReadAll(file, math.MaxInt64)
}
