package tempfolder

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
)

// RemoveAll removes the folder at path with its contents, or any file or link that has replaced the folder.
// It is not an error if path does not exist.
func RemoveAll(path string) error {
	info, err := os.Lstat(path)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if err == nil && info.IsDir() {
		err = Empty(path)
	}
	if err == nil {
		err = removeEntry(path)
	}
	if err != nil {
		return fmt.Errorf("remove what a program could write to: %w", err)
	}
	return nil
}

// Empty removes everything in folder except mount points. It moves nested folders up into folder
// before it empties them, so that it never descends more than one level. The program that wrote to the
// folder must no longer be running.
func Empty(folder string) error {
	info, err := os.Lstat(folder)
	if err != nil {
		return fmt.Errorf("stat a folder to empty: %w", err)
	}
	if !info.IsDir() {
		return fmt.Errorf("empty %s: it is not a folder", folder)
	}
	e := emptier{folder: folder, device: deviceOf(info)}
	for {
		removed, err := e.round()
		if err != nil {
			return fmt.Errorf("empty a folder: %w", err)
		}
		if removed == 0 {
			return nil
		}
	}
}

// emptier holds the state of one call to Empty.
type emptier struct {
	folder string
	device uint64 // the device of folder; an entry on another device is a mount point
	moved  int    // the number in the name of the nested folder that was last moved up into folder
}

// round removes the current entries of e.folder, and returns their number.
func (e *emptier) round() (int, error) {
	entries, err := chmodAndList(e.folder)
	if err != nil {
		return 0, err
	}
	removed := 0
	for _, entry := range entries {
		path := filepath.Join(e.folder, entry.Name())
		info, err := os.Lstat(path)
		if err != nil {
			return removed, err
		}
		if deviceOf(info) != e.device {
			continue
		}
		if err := e.remove(path, info.IsDir()); err != nil {
			return removed, err
		}
		removed++
	}
	return removed, nil
}

func (e *emptier) remove(path string, isFolder bool) error {
	if !isFolder {
		return removeEntry(path)
	}
	entries, err := chmodAndList(path)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if err := e.removeOrMoveUp(filepath.Join(path, entry.Name()), entry.IsDir()); err != nil {
			return err
		}
	}
	return removeEntry(path)
}

// removeOrMoveUp removes path if it is a file. If it is a folder, it is moved up into e.folder, where a later
// round removes it.
func (e *emptier) removeOrMoveUp(path string, isFolder bool) error {
	if !isFolder {
		return removeEntry(path)
	}
	if err := os.Chmod(path, 0o700); err != nil {
		return err
	}
	return os.Rename(path, e.freeName())
}

func (e *emptier) freeName() string {
	for {
		e.moved++
		name := filepath.Join(e.folder, "moved-up-"+strconv.Itoa(e.moved))
		if _, err := os.Lstat(name); errors.Is(err, os.ErrNotExist) {
			return name
		}
	}
}

// chmodAndList restores the owner's permissions on a folder and lists it.
func chmodAndList(folder string) ([]os.DirEntry, error) {
	info, err := os.Lstat(folder)
	if err != nil {
		return nil, err
	}
	if info.Mode().Perm()&0o700 != 0o700 {
		if err := os.Chmod(folder, 0o700); err != nil {
			return nil, err
		}
	}
	return os.ReadDir(folder)
}
