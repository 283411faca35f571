package outfile

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// A File is one file for [Inputs.ChangeFolder] to write.
type File struct {
	Name string // slash-separated, and relative to the folder
	Data []byte
	Mode fs.FileMode
}

// ChangeFolder writes and removes files of a folder, either all or none. The caller must know that the existing ones are
// its own. It first writes the new files under other names, so that only renames remain, which it can undo.
func (in Inputs) ChangeFolder(dir string, written []File, removed []string) error {
	names := slices.Clone(removed)
	for _, file := range written {
		names = append(names, file.Name)
	}
	for _, name := range names {
		if err := in.Check(filepath.Join(dir, name)); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return usage.Errorf("%s: cannot make the folder: %w", dir, err)
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return usage.CannotWrite(dir, err)
	}
	defer root.Close()
	const scratch = ".isrgrade-update"
	if err := errors.Join(root.RemoveAll(scratch), root.Mkdir(scratch, 0o700)); err != nil {
		return usage.CannotWrite(dir, err)
	}
	defer func() { _ = root.RemoveAll(scratch) }() // if this fails, the next export removes it
	var renames []rename
	for _, name := range removed {
		renames = append(renames, rename{name, fmt.Sprint(scratch, "/old-", len(renames))})
	}
	for i, file := range written {
		staged := fmt.Sprint(scratch, "/new-", i)
		if err := root.WriteFile(staged, file.Data, file.Mode); err != nil {
			return usage.CannotWrite(filepath.Join(dir, file.Name), err)
		}
		if _, err := root.Lstat(file.Name); err == nil {
			renames = append(renames, rename{file.Name, fmt.Sprint(scratch, "/old-", len(renames))})
		}
		renames = append(renames, rename{staged, file.Name})
	}
	for i, r := range renames {
		if err := r.apply(root); err != nil {
			for _, done := range slices.Backward(renames[:i]) {
				err = errors.Join(err, rename{done.to, done.from}.apply(root))
			}
			return usage.Errorf("%s cannot be written, and stays as it was: %w", dir, err)
		}
	}
	return nil
}

type rename struct{ from, to string }

// apply moves a file. It makes the folders that the file needs, and removes those that it leaves empty.
func (r rename) apply(root *os.Root) error {
	if err := root.MkdirAll(path.Dir(r.to), 0o755); err != nil {
		return err
	}
	if err := root.Rename(r.from, r.to); err != nil {
		return err
	}
	for folder := path.Dir(r.from); folder != "."; folder = path.Dir(folder) {
		if info, err := root.Lstat(folder); err != nil || !info.IsDir() || root.Remove(folder) != nil {
			break
		}
	}
	return nil
}
