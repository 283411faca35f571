// Package archive unpacks untrusted zip, tar and 7z archives. Nothing is written
// outside the target folder, no link is made, and size and file count are limited.
package archive

import (
	"bytes"
	"fmt"
	"os"
	"strings"
	"unicode"
)

// Limits bounds the size of a submission.
type Limits struct {
	Packed   int64 // the maximum size of an archive, in bytes
	Unpacked int64 // the maximum total size of the files in an archive or folder, in bytes
	Items    int   // the maximum number of files and folders
}

// maxListed returns how many items an archive may list, including skipped ones: six times Items, but no
// more than a million unless Items itself is larger.
func (l Limits) maxListed() int { return min(6*l.Items, max(l.Items, 1_000_000)) }

// maxDecompressed returns how many bytes may be decompressed, including those of skipped files. In a tar
// or 7z archive, a file cannot be skipped without decompressing it.
func (l Limits) maxDecompressed() int64 { return 8 * l.Unpacked }

// Item is a file, folder or link of an archive.
type Item struct {
	Name string // the cleaned path, with forward slashes
	Size int64  // the size that the archive declares, which may be false
	Link bool
}

// DefaultLimits returns limits that are far above the size of any honest submission.
func DefaultLimits() Limits { return Limits{Packed: 256 << 20, Unpacked: 256 << 20, Items: 10_000} }

const (
	// subject is how errors refer to an archive. Using the archive's file name would make the reports
	// of identical submissions differ.
	subject   = "the archive"
	packAgain = "pack the source files again, without anything else"
	useZip    = "hand in a .zip or .tar.gz file"
)

type format struct {
	name       string
	extensions []string
	magic      string                                             // the bytes that a file of this format starts with, or ""
	unpack     func(u *Unpacker, file *os.File, size int64) error // nil if unsupported
}

// formats lists the known archive formats. Within each, longer extensions come before shorter ones.
func formats() []format {
	return []format{
		{"zip", []string{".zip"}, "PK\x03\x04", unpackZip},
		{"gzip", []string{".tar.gz", ".tgz", ".gz"}, "\x1f\x8b", unpackTarGzip},
		{"xz", []string{".tar.xz", ".txz", ".xz"}, "\xfd7zXZ\x00", unpackTarXZ},
		{"bzip2", []string{".tar.bz2", ".tbz2", ".tbz", ".bz2"}, "BZh", unpackTarBzip2},
		{"7z", []string{".7z"}, "7z\xbc\xaf\x27\x1c", unpack7z},
		{"tar", []string{".tar"}, "", unpackTar},
		{"RAR", []string{".rar"}, "Rar!\x1a\x07", nil},
		{"Zstandard", []string{".tar.zst", ".tzst", ".zst"}, "\x28\xb5\x2f\xfd", nil},
		{"lzip", []string{".tar.lz", ".lz"}, "LZIP", nil},
		{"LZMA", []string{".tar.lzma", ".lzma"}, "", nil},
		{"LZ4", []string{".tar.lz4", ".lz4"}, "\x04\x22\x4d\x18", nil},
		{"cabinet", []string{".cab"}, "MSCF", nil},
		{"zipx", []string{".zipx"}, "", nil},
		{"disk image", []string{".dmg", ".iso"}, "", nil},
	}
}

// Extension returns the extension of an archive's name in lower case, whether or not
// its format is supported, with any spaces after it; "" for other names.
func Extension(name string) string {
	_, extension := formatByName(name)
	return extension
}

func formatByName(name string) (format, string) {
	visible := strings.TrimRightFunc(name, unicode.IsSpace)
	lower := strings.ToLower(visible)
	for _, f := range formats() {
		for _, extension := range f.extensions {
			if strings.HasSuffix(lower, extension) && len(visible) > len(extension) {
				return f, extension + name[len(visible):]
			}
		}
	}
	return format{}, ""
}

// detectFormat returns the format of an archive. It trusts the content over the name, because students rename
// archives to get them past upload filters.
func detectFormat(file *os.File, name string) format {
	head := make([]byte, tarBlockSize)
	_, _ = file.ReadAt(head, 0) // a short file is reported when it is unpacked
	if isTarHeader(head) {
		return format{unpack: unpackTar}
	}
	for _, f := range formats() {
		if f.magic != "" && bytes.HasPrefix(head, []byte(f.magic)) {
			return f
		}
	}
	f, _ := formatByName(name)
	return f
}

// Unpacker unpacks the archives of one submission. Its limits hold for all of them
// together, so that nesting archives gains nothing.
type Unpacker struct {
	// OnBadItem, if not nil, is called for each item that cannot be unpacked, such as a link or a file
	// with an unsafe name. The item is then left out. If OnBadItem is nil, the archive is refused.
	OnBadItem func(name string, why *RefusedError)

	limits   Limits
	root     *os.Root // the target folder; os.Root keeps links from leading out of it
	items    int      // the number of items unpacked and folders created so far
	listed   int      // the number of items seen so far, including skipped ones
	skip     func(Item) bool
	bytes    int64 // the number of bytes written so far
	streamed int64 // bytes read from tar streams, including headers and skipped files
}

// NewUnpacker returns an Unpacker with the given limits.
func NewUnpacker(limits Limits) *Unpacker { return &Unpacker{limits: limits} }

// List returns the items of an archive, and writes nothing.
func (u *Unpacker) List(file string) ([]Item, error) {
	var items []Item
	err := u.UnpackExcept(file, "", func(item Item) bool {
		items = append(items, item)
		return true
	})
	return items, err
}

// UnpackExcept unpacks the archive at file into the empty folder target, without the items for which skip returns true.
// Those do not count against the limits on files and bytes. An invalid or unsafe archive is a *RefusedError.
func (u *Unpacker) UnpackExcept(file, target string, skip func(Item) bool) error {
	u.skip = skip
	in, info, err := OpenRegular(file, subject)
	if err != nil {
		return err
	}
	defer in.Close()
	size := info.Size()
	if size > u.limits.Packed {
		return Refuse(subject, packAgain, "it has %d MiB; at most %d are unpacked", size>>20, u.limits.Packed>>20)
	}
	f := detectFormat(in, file)
	if f.unpack == nil {
		return Refuse(subject, useZip, "%s archives are not supported", f.name)
	}
	if target == "" { // List skips every item, and so needs no folder
		return f.unpack(u, in, size)
	}
	if u.root, err = os.OpenRoot(target); err != nil {
		return fmt.Errorf("open the folder to unpack into: %w", err)
	}
	defer u.root.Close()
	return f.unpack(u, in, size)
}
