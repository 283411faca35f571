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

// encrypted is a bit in a zip header's flags.
const encrypted = 0x1

const zipBzip2 = 12

// maxZipEntry is the average size allowed for an entry in a zip's central directory.
const maxZipEntry = 180

// zipEnd is the number of bytes that may be read to find the central directory. Its location is stored
// near the end of the file, followed only by a comment of variable length.
const zipEnd = 80 << 10

var errLongList = errors.New("the list of files is too long")

// listReader limits the bytes read while a zip is opened. The central directory is loaded into
// memory before its entries can be counted, and the count that it states may be false.
type listReader struct {
	file io.ReaderAt
	left int64
}

func (r *listReader) ReadAt(into []byte, at int64) (int, error) {
	if r.left -= int64(len(into)); r.left < 0 {
		return 0, errLongList
	}
	return r.file.ReadAt(into, at)
}

func unpackZip(u *Unpacker, file *os.File, size int64) error {
	limit := int64(u.limits.listed())*maxZipEntry + zipEnd
	list := &listReader{file, limit}
	reader, err := zip.NewReader(list, size)
	switch {
	case errors.Is(err, errLongList):
		return Refuse(subject, packAgain, "the archive holds more than %d files and folders, or their names are too long", u.limits.Items)
	case err != nil:
		return u.damaged(err)
	case len(reader.File) > u.limits.listed():
		return u.tooMany()
	}
	list.left = math.MaxInt64
	reader.RegisterDecompressor(zipBzip2, func(r io.Reader) io.ReadCloser { return io.NopCloser(bzip2.NewReader(r)) })
	for _, one := range reader.File {
		if err := u.tolerate(one.Name, unpackZipItem(u, one)); err != nil {
			return err
		}
	}
	return nil
}

func unpackZipItem(u *Unpacker, one *zip.File) error {
	name, keep, err := u.place(Item{one.Name, int64(min(one.UncompressedSize64, math.MaxInt64)), one.Mode()&fs.ModeSymlink != 0})
	if err != nil || !keep {
		return err
	}
	mode := one.Mode()
	switch {
	case one.Flags&encrypted != 0:
		return Refuse(subject, packAgain, "%q in the archive is encrypted", one.Name)
	case mode&fs.ModeSymlink != 0:
		return u.special(one.Name, "a link")
	case mode.IsDir() || strings.HasSuffix(one.Name, `\`):
		return u.folder(name)
	case !mode.IsRegular():
		return u.special(one.Name, "neither a file nor a folder")
	}
	content, err := one.Open()
	if errors.Is(err, zip.ErrAlgorithm) {
		return Refuse(subject, "pack it again with Deflate, the usual method", "the zip compression method %d is not supported", one.Method)
	}
	if err != nil {
		return u.damaged(err)
	}
	defer content.Close()
	return u.file(name, mode, content)
}
