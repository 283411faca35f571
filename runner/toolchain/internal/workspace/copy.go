package workspace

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
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

// copyLimits bound the size of a submission.
type copyLimits struct {
	entries int   // files, folders and links
	bytes   int64 // all files together
	depth   int   // levels of nested folders
}

func defaultLimits() copyLimits {
	return copyLimits{entries: fileinfo.MaxEntries, bytes: 256 << 20, depth: fileinfo.MaxDepth}
}

// copier copies one submission. It opens both the source and the target as an os.Root, so links cannot
// lead outside either folder.
type copier struct {
	subject  string // the submission's name in messages
	from, to *os.Root
	limits   copyLimits
	omit     []string // paths that are not copied
	// omitsGrader leaves isrgrade's own executable out of the copy. It is still among the items, and so in the digest.
	omitsGrader bool
	entries     int // entries and bytes count what was copied so far
	bytes       int64
	items       []Item
}

// CopyFolder copies the folder source, without the paths in omit, into the empty folder target. It
// returns the copied files and links, for [HashFolder]. An executable named isrgrade is returned too, but not
// copied. If the submission cannot be copied, the error is a *UsageError.
func CopyFolder(source, target string, omit ...string) ([]Item, error) {
	return defaultLimits().copyFolder(source, target, omit...)
}

func (limits copyLimits) copyFolder(source, target string, omit ...string) ([]Item, error) {
	c := copier{subject: source, limits: limits, omit: omit, omitsGrader: true}
	if err := c.open(source, source, target); err != nil {
		return nil, err
	}
	defer c.close()
	err := c.copyFolder(".", 0)
	return c.items, err
}

// CopyFile copies one file into the folder target, under its own name.
func CopyFile(source, target string) (Item, error) { return defaultLimits().copyFile(source, target) }

func (limits copyLimits) copyFile(source, target string) (Item, error) {
	resolved, err := filepath.EvalSymlinks(source)
	if err != nil {
		return Item{}, failure.Unreadable(source, err)
	}
	c := copier{subject: filepath.Dir(source), limits: limits}
	if err := c.open(source, filepath.Dir(resolved), target); err != nil {
		return Item{}, err
	}
	defer c.close()
	if err := c.copyFile(filepath.Base(resolved), filepath.Base(source)); err != nil {
		return Item{}, err
	}
	return c.items[0], nil
}

// open opens the source and target folders. An error about the source folder refers to it as name.
func (c *copier) open(name, from, to string) (err error) {
	if c.from, err = os.OpenRoot(from); err != nil {
		return failure.Unreadable(name, err)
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

func (c *copier) copyFolder(name string, depth int) error {
	if depth > c.limits.depth {
		return c.refuse(name, fmt.Sprintf("is more than %d folders deep", c.limits.depth), "hand in the program alone")
	}
	entries, err := c.list(name)
	if err != nil {
		return err
	}
	for _, entry := range entries {
		if c.skips(name, entry.Name()) {
			continue
		}
		if err := c.copyEntry(path.Join(name, entry.Name()), entry.Type(), depth); err != nil {
			return err
		}
	}
	return nil
}

// list returns the sorted entries of a folder. It stops reading as soon as the submission exceeds the
// limit on entries.
func (c *copier) list(name string) ([]fs.DirEntry, error) {
	folder, err := c.from.Open(name)
	if err != nil {
		return nil, failure.Unreadable(c.pathOf(name), err)
	}
	defer folder.Close()
	entries, err := folder.ReadDir(c.limits.entries + 1 - c.entries)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, failure.Unreadable(c.pathOf(name), err)
	}
	c.entries += len(entries)
	if c.entries > c.limits.entries {
		return nil, c.refuse(".", fmt.Sprintf("has more than %d files", c.limits.entries), "hand in the program alone")
	}
	slices.SortFunc(entries, func(a, b fs.DirEntry) int { return strings.Compare(a.Name(), b.Name()) })
	return entries, nil
}

func (c *copier) skips(folder, name string) bool {
	inside := path.Join(folder, name)
	// Skip isrgrade's own temporary folders, since the system's temporary folder may be inside the
	// submission.
	return tempfolder.IsOurs(name) || slices.Contains(c.omit, inside) || osfile.TreeOnDisk(c.from.Name()).IsGenerated(inside)
}

func (c *copier) copyEntry(name string, kind fs.FileMode, depth int) error {
	switch kind {
	case fs.ModeDir:
		if err := c.to.Mkdir(name, 0o755); err != nil {
			return fmt.Errorf("making a folder of the copy: %w", err)
		}
		return c.copyFolder(name, depth+1)
	case fs.ModeSymlink:
		return c.copyLink(name)
	case 0: // a regular file
		return c.copyFile(name, name)
	}
	return c.refuse(name, "is neither a file nor a folder", "remove it (pipes, sockets and devices are not read)")
}

// copyLink copies a link if its target is inside the submission.
func (c *copier) copyLink(name string) error {
	target, err := c.from.Readlink(name)
	if err != nil {
		return failure.Unreadable(c.pathOf(name), err)
	}
	if _, err := c.from.Stat(name); err != nil {
		return c.refuse(name, fmt.Sprintf("is a link to %q, which is not in this folder", target),
			"put the file itself there")
	}
	if destination := path.Join(path.Dir(name), target); osfile.Within(name, destination) {
		return c.refuse(name, fmt.Sprintf("is a link to %q, a folder that contains it", target), "remove the link")
	}
	if err := c.to.Symlink(target, name); err != nil {
		return fmt.Errorf("making a link of the copy: %w", err)
	}
	c.items = append(c.items, Item{Kind: linkItem, Path: name, Size: int64(len(target)), Sum: sha256.Sum256([]byte(target))})
	return nil
}

// copyFile copies the file name to the path target in the target folder.
func (c *copier) copyFile(name, target string) error {
	// O_NONBLOCK keeps the call from blocking if the file has been replaced by a named pipe since it was listed.
	in, err := c.from.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return failure.Unreadable(c.pathOf(target), err)
	}
	defer in.Close()
	info, err := in.Stat()
	if err != nil {
		return failure.Unreadable(c.pathOf(target), err)
	}
	if !info.Mode().IsRegular() {
		return c.refuse(target, "is not a plain file", "hand in a source file, a program or a folder")
	}
	if info.Size() > c.limits.bytes-c.bytes {
		return c.tooBigError()
	}
	head := make([]byte, 256)
	length, _ := in.ReadAt(head, 0) // copying reports a file that cannot be read
	// A repository from "isrgrade export" has a copy of isrgrade, which would give a program the right answers.
	if c.omitsGrader && fileinfo.IsGrader(target) && fileinfo.KindOf(head[:length]) == fileinfo.NativeFile {
		return c.addItem(io.Discard, in, target)
	}
	permissions := 0o644 | info.Mode().Perm()&0o111
	if fileinfo.LacksPermission(info, head[:length]) {
		permissions = 0o755
	}
	return c.copyContent(in, permissions, target)
}

// copyContent copies an open file.
func (c *copier) copyContent(in io.Reader, permissions fs.FileMode, name string) error {
	out, err := c.to.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, permissions)
	if err != nil {
		return fmt.Errorf("making a file of the copy: %w", err)
	}
	defer out.Close()
	if err := c.addItem(out, in, name); err != nil {
		return err
	}
	if permissions&0o111 != 0 {
		err = closeProgram(out)
	} else {
		err = out.Close()
	}
	if err != nil {
		return fmt.Errorf("copying %s: %w", c.pathOf(name), err)
	}
	return nil
}

// addItem copies the content of the file name to out, and records its size and digest.
func (c *copier) addItem(out io.Writer, in io.Reader, name string) error {
	hash := sha256.New()
	size, err := io.Copy(io.MultiWriter(out, hash), io.LimitReader(in, c.limits.bytes-c.bytes+1))
	if err != nil {
		return fmt.Errorf("copying %s: %w", c.pathOf(name), err)
	}
	c.bytes += size
	if c.bytes > c.limits.bytes {
		return c.tooBigError()
	}
	item := Item{Kind: fileItem, Path: name, Size: size}
	hash.Sum(item.Sum[:0])
	c.items = append(c.items, item)
	return nil
}

func (c *copier) tooBigError() error {
	return c.refuse(".", fmt.Sprintf("holds more than %d MiB", c.limits.bytes>>20), "hand in the program alone")
}

func (c *copier) pathOf(name string) string { return filepath.Join(c.subject, name) }

// refuse returns the *UsageError for a file or folder that cannot be copied. The argument name is its path relative to the
// submission, or "." for the submission as a whole.
func (c *copier) refuse(name, what, remedy string) error {
	inside := name
	if name == "." {
		inside = ""
	}
	return &failure.UsageError{Subject: c.pathOf(name), Inside: inside, What: what, Remedy: remedy}
}

// CopyPaths copies files and folders below root to the same places below target.
func CopyPaths(root string, paths []string, target string) ([]Item, error) {
	var items []Item
	remaining := defaultLimits()
	for _, path := range paths {
		name, _ := filepath.Rel(root, path)
		if !fileinfo.IsFolder(path) {
			name = filepath.Dir(name)
		}
		folder := filepath.Join(target, name)
		if err := os.MkdirAll(folder, 0o755); err != nil {
			return nil, fmt.Errorf("making a folder of the copy: %w", err)
		}
		copied := make([]Item, 1)
		var err error
		if fileinfo.IsFolder(path) {
			copied, err = remaining.copyFolder(path, folder)
		} else {
			copied[0], err = remaining.copyFile(path, folder)
		}
		if err != nil {
			return nil, err
		}
		for _, item := range copied {
			item.Path = filepath.ToSlash(filepath.Join(name, item.Path))
			remaining.bytes -= item.Size
			items = append(items, item)
		}
	}
	return items, nil
}

// Replace makes the folder target a copy of the folder source, whatever target holds.
func Replace(target, source string) error {
	if err := errors.Join(tempfolder.RemoveAll(target), os.Mkdir(target, 0o755)); err != nil {
		return fmt.Errorf("making a fresh copy: %w", err)
	}
	_, err := CopyFolder(source, target)
	return err
}
