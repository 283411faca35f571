package archive

import (
	"archive/tar"
	"bufio"
	"bytes"
	"compress/bzip2"
	"compress/gzip"
	"encoding/binary"
	"errors"
	"hash/crc32"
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
	if hasXZFilter(file) {
		return Refuse(subject, useZip, "xz archives with a filter such as BCJ or delta are not supported")
	}
	plain, err := xz.ReaderConfig{DictCap: int(DefaultLimits().Unpacked)}.NewReader(bufio.NewReader(file))
	if err != nil {
		return u.damaged(err)
	}
	return unpackTarStream(u, plain)
}

// hasXZFilter reports whether the header of an xz file's first block is intact, and lists another filter
// before LZMA2.
func hasXZFilter(file *os.File) bool {
	// The block header follows the stream header. Its first byte is its size in units of four bytes, without
	// the CRC at its end. The low bits of the second byte count the filters besides the last.
	const streamHeader, filterCount = 12, 0x03
	header := make([]byte, 1024)
	_, _ = file.ReadAt(header, streamHeader) // a short file is reported when it is unpacked
	size := 4 * int(header[0])
	return header[1]&filterCount != 0 && size > 0 && crc32.ChecksumIEEE(header[:size]) == binary.LittleEndian.Uint32(header[size:])
}

func unpackTarBzip2(u *Unpacker, file *os.File, _ int64) error {
	return unpackTarStream(u, bzip2.NewReader(file))
}

func unpackTarStream(u *Unpacker, stream io.Reader) error {
	limit := u.limits.maxDecompressed() + int64(u.limits.Items)*maxTarHeader - u.streamed
	limited := &io.LimitedReader{R: stream, N: limit}
	defer func() { u.streamed += limit - limited.N }()
	reader := tar.NewReader(limited)
	before := u.listed
	for {
		header, err := reader.Next()
		switch {
		case errors.Is(err, io.EOF):
			return checkTarEnd(u, limited)
		case limited.N <= 0:
			return u.tooLarge()
		case u.listed == before && errors.Is(err, tar.ErrHeader):
			return Refuse(subject, useZip, "it is not a tar archive; a single compressed file is not supported")
		case err != nil:
			return u.damaged(err)
		}
		if err := u.skipBadItem(header.Name, unpackTarItem(u, header, reader)); err != nil {
			return err
		}
	}
}

// checkTarEnd reads what follows the end of a tar archive, because gzip's checksum or a second archive may be there.
// Anything else is padding, which tools write in many forms.
func checkTarEnd(u *Unpacker, rest io.Reader) error {
	block := make([]byte, tarBlockSize)
	for {
		switch _, err := io.ReadFull(rest, block); {
		case errors.Is(err, gzip.ErrChecksum):
			return u.damaged(err)
		case err != nil:
			return nil
		case isTarHeader(block):
			return Refuse(subject, useZip, "a second tar archive follows the end of the first")
		}
	}
}

const tarBlockSize = 512

func isTarHeader(block []byte) bool {
	const magicAt = 257
	return bytes.HasPrefix(block[magicAt:], []byte("ustar"))
}

func unpackTarItem(u *Unpacker, header *tar.Header, content io.Reader) error {
	if header.Typeflag == tar.TypeXGlobalHeader { // not a file, but metadata such as "git archive" writes
		return nil
	}
	name, keep, err := u.admit(Item{header.Name, header.Size, header.Typeflag == tar.TypeSymlink || header.Typeflag == tar.TypeLink})
	if err != nil || !keep {
		return err
	}
	switch header.Typeflag {
	case tar.TypeReg:
		return u.writeFile(name, header.FileInfo().Mode(), content)
	case tar.TypeDir:
		return u.makeFolder(name)
	case tar.TypeLink: // tar stores the second name of a file as a link to the first
		first, err := u.root.Open(decodeName(header.Linkname))
		if err != nil {
			return u.refuseSpecial(header.Name, "a link")
		}
		defer first.Close()
		if info, err := first.Stat(); err == nil && info.Mode().IsRegular() {
			return u.writeFile(name, info.Mode(), first)
		}
		fallthrough
	case tar.TypeSymlink:
		return u.refuseSpecial(header.Name, "a link")
	default:
		return u.refuseSpecial(header.Name, "neither a file nor a folder")
	}
}
