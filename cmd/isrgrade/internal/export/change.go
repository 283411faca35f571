package export

import (
	"archive/zip"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
)

// changeZip writes the zip file again, with some files written or removed, and all others as they were.
func (d Destination) changeZip(written []File, removed []string) error {
	var kept []*zip.File
	if archive, ok := d.files.(*zip.Reader); ok {
		kept = slices.DeleteFunc(slices.Clone(archive.File), func(entry *zip.File) bool {
			name := path.Clean(strings.ReplaceAll(entry.Name, `\`, "/")) // some tools write backslashes, or begin with "./"
			return slices.Contains(removed, name) || slices.ContainsFunc(written, func(file File) bool { return file.Name == name })
		})
	}
	return writeZip(d.Path, written, kept)
}

// changeFolder writes and removes files of a folder, either all or none. It first writes the new files under other names, so that
// only renames remain, which it can undo.
func changeFolder(dir string, written []File, removed []string) error {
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
