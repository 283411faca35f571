package outfile

import (
	"errors"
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

// Scratch is the subfolder in which [Inputs.ChangeFolder] prepares its changes. Only a killed process leaves it.
const Scratch = ".isrgrade-update"

// Staged returns the name under which a new file waits until [Inputs.ChangeFolder] puts it in place.
func Staged(name string) string { return Scratch + "/new/" + name }

// ChangeFolder writes and removes files of a folder, either all or none. The caller must know that the existing ones are
// its own. It first writes the new files under other names, so that only renames remain, which it can undo. These take
// place in the given order, and a file that is replaced is never missing in between.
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
	if err := errors.Join(root.RemoveAll(Scratch), root.Mkdir(Scratch, 0o700)); err != nil {
		return usage.CannotWrite(dir, err)
	}
	defer func() { _ = root.RemoveAll(Scratch) }() // if this fails, the next export removes it
	var steps []step
	for _, name := range removed {
		steps = append(steps, step{do: rename{name, saved(name)}, undo: rename{saved(name), name}})
	}
	for _, file := range written {
		next, err := stage(root, file)
		if err != nil {
			return usage.CannotWrite(filepath.Join(dir, file.Name), err)
		}
		steps = append(steps, next)
	}
	for i, next := range steps {
		if err := next.do.apply(root); err != nil {
			for _, done := range slices.Backward(steps[:i]) {
				err = errors.Join(err, done.undo.apply(root))
			}
			return usage.Errorf("%s cannot be written, and stays as it was: %w", dir, err)
		}
	}
	return nil
}

// saved returns the name under which the old content of a file is kept until all changes have succeeded.
func saved(name string) string { return Scratch + "/old/" + name }

// A step changes one file of a folder.
type step struct{ do, undo rename }

// stage writes a file to the scratch folder, with a copy of the one that it replaces, and returns the remaining step.
func stage(root *os.Root, file File) (step, error) {
	next := step{do: rename{Staged(file.Name), file.Name}, undo: rename{file.Name, Staged(file.Name)}}
	if err := create(root, Staged(file.Name), file.Data, file.Mode); err != nil {
		return next, err
	}
	info, err := root.Lstat(file.Name)
	if err != nil || !info.Mode().IsRegular() {
		return next, nil
	}
	old, err := root.ReadFile(file.Name)
	if err != nil {
		return next, err
	}
	next.undo = rename{saved(file.Name), file.Name}
	return next, create(root, saved(file.Name), old, info.Mode().Perm())
}

func create(root *os.Root, name string, data []byte, mode fs.FileMode) error {
	if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
		return err
	}
	return root.WriteFile(name, data, mode)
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
