// Package statefile reads and writes the private files in which the grading of a class keeps its state
// between runs.
//
// Records end with a checksum, which detects damage and edits by hand. It is not a signature:
// anyone who can write to the output folder can compute one.
package statefile

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"isrgrade/internal/osfile"
)

// WriteJSON stores an object with a checksum in a file, as [Write] does.
func WriteJSON(path string, object any) error {
	text, err := json.Marshal(object)
	if err != nil {
		return fmt.Errorf("write %s: %w", path, err)
	}
	return Write(path, append(WithChecksum(text), '\n'))
}

// ReadJSON reads what WriteJSON wrote.
func ReadJSON(path string, object any) error {
	text, err := Read(path)
	if err != nil {
		return err
	}
	if !HasChecksum(text) {
		return ErrChecksum
	}
	return json.Unmarshal(text, object)
}

// Copy copies a state file, if it exists.
func Copy(from, to string) error {
	text, err := Read(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("copy %s: %w", from, err)
	}
	return Write(to, text)
}

// Write writes text to a file that only its owner can read, and the group if that can write to its folder. It does nothing if
// the file already has this content.
func Write(path string, text []byte) error {
	if before, err := Read(path); err == nil && string(before) == string(text) {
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

// Read returns the content of a regular file. It refuses symbolic links and named pipes, which could redirect or
// block the read.
func Read(path string) ([]byte, error) {
	file, err := osfile.OpenNoFollow(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err != nil || !info.Mode().IsRegular() {
		return nil, errors.Join(fmt.Errorf("%s is not a regular file", path), err)
	}
	return io.ReadAll(file)
}

// HexDigest returns the hex SHA-256 of text.
func HexDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}
