package archive

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/ulikunitz/xz/lzma"

	"isrgrade/internal/osfile"
)

// maxDepth limits the nesting of folders. Without it, a small archive could create thousands of nested
// folders, each of which takes a disk block.
const maxDepth = 40

// OpenRegular opens a regular file and returns its description. It refuses links and special files, and does
// not block on a named pipe. Errors refer to the file by the name argument.
func OpenRegular(file, name string) (*os.File, fs.FileInfo, error) {
	in, err := osfile.OpenNoFollow(file)
	if errors.Is(err, syscall.ELOOP) {
		return nil, nil, IsLink.Refuse(name, "put the file itself there", "%s is a link", name)
	}
	if err != nil {
		return nil, nil, fmt.Errorf("open %s: %w", name, err)
	}
	info, err := in.Stat()
	if err != nil {
		in.Close()
		return nil, nil, fmt.Errorf("stat %s: %w", name, err)
	}
	if !info.Mode().IsRegular() {
		in.Close()
		return nil, nil, NotRegular.Refuse(name, "hand in a file, a folder or an archive",
			"%s is neither a file nor a folder", name)
	}
	return in, info, nil
}

// admit validates the name of an item, counts the item against the limits, and returns the cleaned
// name. The keep result is false for skipped items and for macOS metadata.
func (u *Unpacker) admit(item Item) (clean string, keep bool, err error) {
	if u.listed++; u.listed > u.limits.maxListed() {
		return "", false, u.tooMany()
	}
	name := decodeName(item.Name)
	clean = path.Clean(strings.ReplaceAll(name, `\`, "/"))
	if !filepath.IsLocal(clean) || strings.Contains(name, "\x00") || hasDrive(clean) {
		return "", false, badItem.Refuse(subject, packAgain, "the name %q in the archive leads out of its folder", name)
	}
	if depth := strings.Count(clean, "/"); depth > maxDepth {
		return "", false, badItem.Refuse(subject, packAgain, "a name in the archive has %d nested folders; at most %d are unpacked", depth, maxDepth)
	}
	if item.Name = clean; clean == "." || isMacMetadata(clean) || u.skip(item) {
		return clean, false, nil
	}
	return clean, true, u.countItem()
}

// skipBadItem passes the refusal of a single item to u.OnBadItem. It returns any other error unchanged.
func (u *Unpacker) skipBadItem(name string, err error) error {
	if refused, ok := errors.AsType[*RefusedError](err); ok && refused.Reason == badItem && u.OnBadItem != nil {
		u.OnBadItem(decodeName(name), refused)
		return nil
	}
	return err
}

// countItem counts a file or folder that is about to be created, and returns an error if that exceeds the limit on their
// number.
func (u *Unpacker) countItem() error {
	u.items++
	if u.items > u.limits.Items {
		return u.tooMany()
	}
	return nil
}

// hasDrive reports whether a name starts like C:/leader.py.
func hasDrive(name string) bool { return len(name) > 2 && name[1:3] == ":/" }

// isMacMetadata reports whether a name is metadata that macOS adds to archives.
func isMacMetadata(name string) bool {
	return strings.HasPrefix(name, "__MACOSX/") || name == "__MACOSX" || path.Base(name) == ".DS_Store"
}

// makeFolder creates a folder and its parents, and counts each new one.
func (u *Unpacker) makeFolder(name string) error {
	if info, err := u.root.Lstat(name); err == nil && info.IsDir() {
		return nil
	}
	if err := u.makeFolder(path.Dir(name)); err != nil {
		return err
	}
	if err := u.countItem(); err != nil {
		return err
	}
	return u.writeError(name, u.root.Mkdir(name, 0o755))
}

// writeFile writes one file. Only the execute bits of mode are used.
func (u *Unpacker) writeFile(name string, mode fs.FileMode, content io.Reader) error {
	if err := u.makeFolder(path.Dir(name)); err != nil {
		return err
	}
	out, err := u.root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644|mode.Perm()&0o111)
	if err != nil {
		return u.writeError(name, err)
	}
	count, err := io.Copy(out, io.LimitReader(content, u.limits.Unpacked-u.bytes+1))
	u.bytes += count
	if err := errors.Join(err, out.Close()); err != nil {
		return u.writeError(name, err)
	}
	if u.bytes > u.limits.Unpacked {
		return u.tooLarge()
	}
	return nil
}

// refuseSpecial refuses an item that is not a file or folder. The argument what says what it is instead.
func (u *Unpacker) refuseSpecial(name, what string) error {
	return badItem.Refuse(subject, packAgain, "%q in the archive is %s", name, what)
}

// writeError classifies an error from writing an item. An invalid or duplicate name and damaged
// content are the archive's fault and yield a *RefusedError. Other errors, such as a full disk, are
// internal errors.
func (u *Unpacker) writeError(name string, err error) error {
	var system *fs.PathError
	switch {
	case err == nil:
		return nil
	case errors.Is(err, fs.ErrExist), errors.Is(err, syscall.ENOTDIR), errors.Is(err, syscall.EISDIR):
		return badItem.Refuse(subject, packAgain, "the archive holds %q twice", name)
	case errors.Is(err, syscall.ENAMETOOLONG), errors.Is(err, syscall.EINVAL), errors.Is(err, syscall.EILSEQ):
		return badItem.Refuse(subject, packAgain, "the archive holds an invalid file name: %q", name)
	case errors.As(err, &system):
		return fmt.Errorf("unpack %s: %w", subject, err)
	default:
		return u.damaged(err)
	}
}

func (u *Unpacker) damaged(err error) error {
	if errors.As(err, new(*lzma.ErrDictSize)) {
		return Refuse(subject, useZip, "unpacking it needs more than %d MiB of memory", DefaultLimits().Unpacked>>20)
	}
	return Refuse(subject, packAgain, "the archive is damaged (%v)", err)
}

func (u *Unpacker) tooMany() error {
	return Refuse(subject, packAgain, "the archive holds more than %d files and folders", u.limits.Items)
}

func (u *Unpacker) tooLarge() error {
	return Refuse(subject, packAgain, "the archive unpacks to more than %d MiB", u.limits.Unpacked>>20)
}
