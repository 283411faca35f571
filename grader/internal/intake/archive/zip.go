package archive

import (
	"archive/zip"
	"compress/bzip2"
	"errors"
	"io"
	"io/fs"
	"math"
	"os"
	"strings"
)

const (
	zipEncrypted = 0x1 // a bit in a header's flags
	zipBzip2     = 12  // a compression method

	// maxZipEntry is the average size allowed for an entry in a zip's central directory.
	maxZipEntry = 180
	// zipEnd is the number of bytes that may be read to find the central directory. Its location is stored
	// near the end of the file, followed only by a comment of variable length.
	zipEnd = 80 << 10
)

var errLongList = errors.New("the list of files is too long")

// directoryReader limits the bytes read while a zip is opened. The central directory is loaded into
// memory before its entries can be counted, and the count that it states may be false.
type directoryReader struct {
	file   io.ReaderAt
	budget int64
}

func (r *directoryReader) ReadAt(into []byte, at int64) (int, error) {
	if r.budget -= int64(len(into)); r.budget < 0 {
		return 0, errLongList
	}
	return r.file.ReadAt(into, at)
}

func unpackZip(u *Unpacker, file *os.File, size int64) error {
	limit := int64(u.limits.maxListed())*maxZipEntry + zipEnd
	list := &directoryReader{file, limit}
	reader, err := zip.NewReader(list, size)
	switch {
	case errors.Is(err, errLongList):
		return Refuse(subject, packAgain, "the archive holds more than %d files and folders, or their names are too long", u.limits.Items)
	case err != nil:
		return u.damaged(err)
	case len(reader.File) > u.limits.maxListed():
		return u.tooMany()
	}
	list.budget = math.MaxInt64 // the directory is loaded; file contents have their own limit
	reader.RegisterDecompressor(zipBzip2, func(r io.Reader) io.ReadCloser { return io.NopCloser(bzip2.NewReader(r)) })
	for _, entry := range reader.File {
		if err := u.skipBadItem(entry.Name, unpackZipItem(u, entry)); err != nil {
			return err
		}
	}
	return nil
}

func unpackZipItem(u *Unpacker, entry *zip.File) error {
	name, keep, err := u.admit(Item{entry.Name, int64(min(entry.UncompressedSize64, math.MaxInt64)), entry.Mode()&fs.ModeSymlink != 0})
	if err != nil || !keep {
		return err
	}
	mode := entry.Mode()
	switch {
	case entry.Flags&zipEncrypted != 0:
		return Refuse(subject, packAgain, "%q in the archive is encrypted", entry.Name)
	case mode&fs.ModeSymlink != 0:
		return u.refuseSpecial(entry.Name, "a link")
	case mode.IsDir() || strings.HasSuffix(entry.Name, `\`):
		return u.makeFolder(name)
	case !mode.IsRegular():
		return u.refuseSpecial(entry.Name, "neither a file nor a folder")
	}
	content, err := entry.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return Refuse(subject, "pack it again with Deflate, the usual method", "the zip compression method %d is not supported", entry.Method)
	}
	if err != nil {
		return u.damaged(err)
	}
	defer content.Close()
	return u.writeFile(name, mode, content)
}
