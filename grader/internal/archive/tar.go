package archive

import (
	"archive/tar"
	"bufio"
	"compress/bzip2"
	"compress/gzip"
	"errors"
	"io"
	"os"

	"github.com/ulikunitz/xz"
)

// maxTarHeader is the average header size allowed per item. It stops archives that consist of
// huge headers.
const maxTarHeader = 16 << 10

func unpackTar(u *Unpacker, file *os.File, _ int64) error { return unpackTarStream(u, file) }

func unpackTarGzip(u *Unpacker, file *os.File, _ int64) error {
	plain, err := gzip.NewReader(file)
	if err != nil {
		return u.damaged(err)
	}
	defer plain.Close()
	return unpackTarStream(u, plain)
}

func unpackTarXZ(u *Unpacker, file *os.File, _ int64) error {
	plain, err := xz.NewReader(bufio.NewReader(file))
	if err != nil {
		return u.damaged(err)
	}
	return unpackTarStream(u, plain)
}

func unpackTarBzip2(u *Unpacker, file *os.File, _ int64) error {
	return unpackTarStream(u, bzip2.NewReader(file))
}

func unpackTarStream(u *Unpacker, stream io.Reader) error {
	limit := u.limits.Unpacked + int64(u.limits.Items)*maxTarHeader - u.streamed
	limited := &io.LimitedReader{R: stream, N: limit}
	defer func() { u.streamed += limit - limited.N }()
	reader := tar.NewReader(limited)
	before := u.named
	for {
		header, err := reader.Next()
		switch {
		case errors.Is(err, io.EOF):
			return nil
		case limited.N <= 0:
			return u.tooLarge()
		case u.named == before && errors.Is(err, tar.ErrHeader):
			return Refuse(subject, useZip, "it is not a tar archive; a single compressed file is not supported")
		case err != nil:
			return u.damaged(err)
		}
		if err := unpackTarItem(u, header, reader); err != nil {
			return err
		}
	}
}

func unpackTarItem(u *Unpacker, header *tar.Header, content io.Reader) error {
	if header.Typeflag == tar.TypeXGlobalHeader { // git archive writes one
		return nil
	}
	name, keep, err := u.place(Item{header.Name, header.Size, header.Typeflag == tar.TypeSymlink || header.Typeflag == tar.TypeLink})
	if err != nil || !keep {
		return err
	}
	switch header.Typeflag {
	case tar.TypeReg:
		return u.file(name, header.FileInfo().Mode(), content)
	case tar.TypeDir:
		return u.folder(name)
	case tar.TypeSymlink, tar.TypeLink:
		return u.special(header.Name, "a link")
	default:
		return u.special(header.Name, "neither a file nor a folder")
	}
}
