package intake

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// cleanCopy prepares the copy of a part (an uploaded folder or unpacked archive) for building. It removes links that are
// broken or lead outside the copy, and restores the permission to execute, which many archive tools lose. It returns the
// relative paths of the archives in the part, and of the sources that are named like leader.py.txt.
func (u *unpacker) cleanCopy(part Part) (archives, txtSources []string, err error) {
	root, err := os.OpenRoot(part.Path)
	if err != nil {
		return nil, nil, err
	}
	defer root.Close()
	err = filepath.WalkDir(part.Path, func(file string, entry fs.DirEntry, err error) error {
		name := filepath.ToSlash(strings.TrimPrefix(file, part.Path+string(filepath.Separator)))
		writtenByStudent := !slices.ContainsFunc(strings.Split(name, "/"), func(element string) bool {
			return strings.HasPrefix(element, ".") || osfile.IsDependencyFolder(element)
		})
		switch {
		case err != nil || entry.IsDir():
			return err
		case !entry.Type().IsRegular():
			if _, err := root.Stat(name); err != nil {
				u.leaveOut(part, name, &archive.RefusedError{Subject: name, What: fmt.Sprintf("%q is a link to a file that is not in this folder", name), Remedy: "put the file itself there"})
				return os.Remove(file)
			}
		case !writtenByStudent:
		case archive.Extension(name) != "":
			archives = append(archives, name)
		case strings.EqualFold(path.Ext(name), ".jar"):
			u.jars = append(u.jars, jar{file, Part{Label: path.Join(part.Label, name), upload: part.upload}})
		case sourceName(name) != name:
			txtSources = append(txtSources, name)
			// The student has added .txt to a source file, as in leader.py.txt. The caller also tries it under its name without
			// .txt. Clear the permission to execute, so that the .txt file itself does not count as a second program.
			return os.Chmod(file, 0o644)
		default:
			return restorePermission(file)
		}
		return nil
	})
	return archives, txtSources, err
}

// restorePermission makes a script with a #! line or a binary executable.
func restorePermission(file string) error {
	in, _, err := archive.OpenRegular(file, filepath.Base(file))
	if err != nil {
		return err
	}
	defer in.Close()
	const script, elf, machO = "#!", "\x7fELF", "\xcf\xfa\xed\xfe"
	head := make([]byte, len(elf))
	_, _ = in.Read(head) // a file that is too short simply matches no signature
	for _, magic := range []string{script, elf, machO} {
		if bytes.HasPrefix(head, []byte(magic)) {
			return os.Chmod(file, 0o755)
		}
	}
	return nil
}

// leaveOut records that a file of the submission, such as an unsafe link, was not copied, and adds a note for the student.
func (u *unpacker) leaveOut(part Part, name string, reason *archive.RefusedError) {
	if len(u.leftOut) < maxListed {
		u.notes = append(u.notes, "A file was left out: "+reason.What+".")
	}
	u.leftOut = append(u.leftOut, refusal{path.Join(part.Label, name), reason})
}

// copyRenamed copies the folder root, and returns the path of the copy. In the copy, each file in txtSources loses its .txt
// extension: leader.py.txt becomes leader.py, and replaces any existing file of that name.
func (u *unpacker) copyRenamed(root string, txtSources []string) (string, error) {
	target, err := u.newFolder(filepath.Base(root))
	if err != nil {
		return "", err
	}
	var copier unpacker // a new unpacker, because these files have already counted against u's limits
	err = filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		return copier.copyItem(file, target+strings.TrimPrefix(file, root), entry.Name(), entry)
	})
	for _, name := range txtSources {
		file := filepath.Join(target, name)
		if info, missing := os.Lstat(sourceName(file)); missing != nil || !info.IsDir() {
			err = errors.Join(err, restorePermission(file), os.Rename(file, sourceName(file)))
		}
	}
	return target, err
}

// sourceName turns a name like leader.py.txt into leader.py. Some editors add the .txt extension, and
// so do students whose platform refuses source files. It also drops spaces after the extension, which nobody can see.
func sourceName(name string) string {
	stem := strings.TrimRightFunc(name, unicode.IsSpace)
	if strings.EqualFold(filepath.Ext(stem), ".txt") {
		stem = stem[:len(stem)-len(".txt")]
	}
	if toolchain.IsSource(stem) {
		return stem
	}
	return name
}
