package autograde

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

const (
	nobody   = 65534        // the conventional user and group that own no file
	copyName = "submission" // the name of the submission's copy in the temporary folder of the user nobody
)

// errCannotSwitch means that the process still runs as the user that started it.
var errCannotSwitch = errors.New("isrgrade cannot switch to an unprivileged user; run it as root on Linux, or where `isrgrade doctor` shows the level restricted or full")

// dropPrivileges switches the whole process to the user "nobody", who cannot open the results file or
// j.Secrets, the files that reveal hidden cases. The cases must therefore already be in memory. The method
// returns a temporary folder that belongs to that user and holds a copy of the submission. If the folder
// was created, it is returned even with an error, so that the caller can remove it.
func (j Job) dropPrivileges() (home string, err error) {
	if runtime.GOOS != "linux" || os.Geteuid() != 0 {
		return "", errCannotSwitch
	}
	if j.SeedInArguments {
		return "", errors.New("every user can read --hidden-seed on the command line; put the seed into the file of --config")
	}
	if home, err = os.MkdirTemp("", "isrgrade-autograde"); err != nil {
		return "", fmt.Errorf("make a folder for the submission: %w", err)
	}
	if err := os.CopyFS(filepath.Join(home, copyName), os.DirFS(j.Folder)); err != nil {
		return home, fmt.Errorf("copy the submission: %w", err)
	}
	if err := chownTree(home); err != nil {
		return home, fmt.Errorf("%w (%v)", errCannotSwitch, err)
	}
	secrets, err := makePrivate(j.Secrets)
	if err != nil {
		return home, err
	}
	if err := j.Results.KeepOpen(); err != nil {
		return home, err
	}
	if err := becomeNobody(); err != nil {
		return home, err
	}
	for _, name := range secrets {
		if file, err := os.Open(name); err == nil {
			file.Close()
			return home, fmt.Errorf("the user %d can read %s; let root own it, with no access for others", nobody, name)
		}
	}
	// Leave the current directory, which the new user may be unable to enter. Compilers and other tools would fail there.
	return home, os.Chdir(home)
}

// chownTree makes the user "nobody" the owner of a folder and its contents.
func chownTree(folder string) error {
	err := filepath.WalkDir(folder, func(name string, _ fs.DirEntry, err error) error {
		if err != nil || name == folder {
			return err
		}
		return os.Lchown(name, nobody, nobody)
	})
	if err != nil {
		return err
	}
	// Change the top folder last, so that the new owner cannot enter it and alter the tree during the
	// walk.
	return os.Lchown(folder, nobody, nobody)
}

// makePrivate removes the group's and others' permissions from the given files and folders and from
// everything inside them. It returns the paths of all these, with symbolic links resolved.
func makePrivate(secrets []string) ([]string, error) {
	var all []string
	for _, secret := range secrets {
		root, err := filepath.EvalSymlinks(secret)
		if err == nil {
			err = filepath.WalkDir(root, func(name string, _ fs.DirEntry, err error) error {
				if err != nil {
					return err
				}
				if name, err = filepath.EvalSymlinks(name); err != nil {
					return err
				}
				if info, err := os.Stat(name); err == nil {
					// An error can be ignored here, because the caller later verifies that the file is
					// unreadable.
					_ = os.Chmod(name, info.Mode()&^0o077)
				}
				all = append(all, name)
				return nil
			})
		}
		if err != nil {
			return nil, fmt.Errorf("protect %s: %w", secret, err)
		}
	}
	return all, nil
}
