package toolchain

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"isrgrade/internal/osfile"
	"isrgrade/internal/toolfolder"
	"isrgrade/runner/internal/tempfolder"
)

// bounds limit the size of a submission.
type bounds struct {
	entries int   // files, folders and links
	bytes   int64 // all files together
	depth   int   // folders in folders
}

// Limits of a submission, far above what a real program needs.
const (
	maxEntries = 20_000
	maxDepth   = 40
)

// handInBounds returns the limits of a submission.
func handInBounds() bounds { return bounds{entries: maxEntries, bytes: 256 << 20, depth: maxDepth} }

// copier copies one submission. It uses os.Root on both sides, so links cannot lead outside.
type copier struct {
	subject  string // the submission's name in messages
	from, to *os.Root
	bounds   bounds
	omit     []string // paths that are not copied
	entries  int
	bytes    int64
	items    []hashItem
}

// copyFolder copies the folder source, without the paths in omit, into the empty folder target, and
// returns the items to hash. A submission that cannot be copied is a *UsageError.
func copyFolder(source, target string, limit bounds, omit ...string) ([]hashItem, error) {
	c := copier{subject: source, bounds: limit, omit: omit}
	if err := c.open(source, source, target); err != nil {
		return nil, err
	}
	defer c.close()
	err := c.folder(".", 0)
	return c.items, err
}

// copyFile copies one file into the folder target, under its own name.
func copyFile(source, target string, limit bounds) (hashItem, error) {
	real, err := filepath.EvalSymlinks(source)
	if err != nil {
		return hashItem{}, unreadable(source, err)
	}
	c := copier{subject: filepath.Dir(source), bounds: limit}
	if err := c.open(source, filepath.Dir(real), target); err != nil {
		return hashItem{}, err
	}
	defer c.close()
	if err := c.fileAs(filepath.Base(real), filepath.Base(source)); err != nil {
		return hashItem{}, err
	}
	return c.items[0], nil
}

// open opens both folders. An error about from calls it name.
func (c *copier) open(name, from, to string) (err error) {
	if c.from, err = os.OpenRoot(from); err != nil {
		return unreadable(name, err)
	}
	if c.to, err = os.OpenRoot(to); err != nil {
		c.from.Close()
		return fmt.Errorf("opening the build folder: %w", err)
	}
	return nil
}

func (c *copier) close() {
	c.from.Close()
	c.to.Close()
}

func (c *copier) folder(name string, depth int) error {
	if depth > c.bounds.depth {
		return c.refuse(name, fmt.Sprintf("is more than %d folders deep", c.bounds.depth), "hand in the program alone")
	}
	entries, err := c.list(name)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		inside := path.Join(name, entry.Name())
		if c.skips(name, entry.Name()) {
			continue
		}
		if err := c.entry(inside, entry.Type(), depth); err != nil {
			return err
		}
	}
	return nil
}

// list returns the sorted entries of a folder. It reads at most one more than the limit.
func (c *copier) list(name string) ([]fs.DirEntry, error) {
	folder, err := c.from.Open(name)
	if err != nil {
		return nil, unreadable(c.called(name), err)
	}
	defer folder.Close()
	entries, err := folder.ReadDir(c.bounds.entries + 1 - c.entries)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, unreadable(c.called(name), err)
	}
	c.entries += len(entries)
	if c.entries > c.bounds.entries {
		return nil, c.refuse(".", fmt.Sprintf("has more than %d files", c.bounds.entries), "hand in the program alone")
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

func (c *copier) skips(folder, name string) bool {
	exists := func(name string) bool {
		_, err := c.from.Lstat(name)
		return err == nil
	}
	inside := path.Join(folder, name)
	// The folder of temporary files may be inside the submission.
	return tempfolder.IsOurs(name) || slices.Contains(c.omit, inside) || toolfolder.Made(inside, exists)
}

func (c *copier) entry(name string, kind fs.FileMode, depth int) error {
	switch kind {
	case fs.ModeDir:
		if err := c.to.Mkdir(name, 0o755); err != nil {
			return fmt.Errorf("making a folder of the copy: %w", err)
		}
		return c.folder(name, depth+1)
	case fs.ModeSymlink:
		return c.link(name)
	case 0:
		return c.fileAs(name, name)
	}
	return c.refuse(name, "is neither a file nor a folder", "remove it (pipes, sockets and devices are not read)")
}

// link copies a link if its target is inside the submission.
func (c *copier) link(name string) error {
	target, err := c.from.Readlink(name)
	if err != nil {
		return unreadable(c.called(name), err)
	}
	if _, err := c.from.Stat(name); err != nil {
		return c.refuse(name, fmt.Sprintf("is a link to %q, which is not in this folder", target),
			"put the file itself there")
	}
	if led := path.Join(path.Dir(name), target); osfile.Within(name, led) {
		return c.refuse(name, fmt.Sprintf("is a link to %q, a folder that contains it", target), "remove the link")
	}
	if err := c.to.Symlink(target, name); err != nil {
		return fmt.Errorf("making a link of the copy: %w", err)
	}
	c.items = append(c.items, hashItem{kind: linkItem, path: name, size: int64(len(target)), sum: sha256.Sum256([]byte(target))})
	return nil
}

// fileAs copies the file name to the path as.
func (c *copier) fileAs(name, as string) error {
	// Do not block if the file was replaced by a pipe.
	in, err := c.from.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return unreadable(c.called(as), err)
	}
	defer in.Close()
	info, err := in.Stat()
	if err != nil {
		return unreadable(c.called(as), err)
	}
	if !info.Mode().IsRegular() {
		return c.refuse(as, "is not a plain file", "hand in a source file, a program or a folder")
	}
	if info.Size() > c.bounds.bytes-c.bytes {
		return c.tooBig()
	}
	return c.content(in, info, as)
}

// content copies an open file and its modification time, which make depends on.
func (c *copier) content(in io.Reader, info fs.FileInfo, name string) error {
	out, err := c.to.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644|info.Mode().Perm()&0o111)
	if err != nil {
		return fmt.Errorf("making a file of the copy: %w", err)
	}
	defer out.Close()
	item := hashItem{kind: fileItem, path: name}
	hash := sha256.New()
	item.size, err = io.Copy(io.MultiWriter(out, hash), io.LimitReader(in, c.bounds.bytes-c.bytes+1))
	if err != nil {
		return fmt.Errorf("copying %s: %w", c.called(name), err)
	}
	c.bytes += item.size
	if c.bytes > c.bounds.bytes {
		return c.tooBig()
	}
	hash.Sum(item.sum[:0])
	c.items = append(c.items, item)
	if err := out.Close(); err != nil {
		return fmt.Errorf("copying %s: %w", c.called(name), err)
	}
	if err := c.to.Chtimes(name, info.ModTime(), info.ModTime()); err != nil {
		return fmt.Errorf("setting the time of a copy: %w", err)
	}
	return nil
}

func (c *copier) tooBig() error {
	return c.refuse(".", fmt.Sprintf("holds more than %d MiB", c.bounds.bytes>>20), "hand in the program alone")
}

func (c *copier) called(name string) string { return filepath.Join(c.subject, name) }

func (c *copier) refuse(name, what, remedy string) error {
	inside := name
	if name == "." {
		inside = ""
	}
	return &UsageError{Subject: c.called(name), Inside: inside, What: what, Remedy: remedy}
}

// unreadable converts an error from reading a submission into a *UsageError.
func unreadable(subject string, err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return &UsageError{Subject: subject, What: "there is no such file or folder", Remedy: "check the spelling of its name"}
	case errors.Is(err, fs.ErrPermission):
		return &UsageError{Subject: subject, What: "permission to read it is denied", Remedy: "give yourself the permission to read it", Machine: true}
	}
	return &UsageError{Subject: subject, What: fmt.Sprintf("it cannot be read (%v)", err), Remedy: "hand in a readable file or folder", Machine: true}
}
