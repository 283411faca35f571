package archive

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"math/bits"

	"github.com/ulikunitz/xz/lzma"
)

// This file validates the header of a 7z archive before the sevenzip library reads it. It is a
// recursive-descent parser that follows the grammar in 7zFormat.txt of the LZMA SDK, and keeps only counts
// and sizes. In that grammar a "folder" is a block of compressed data, a "coder" is one compression method
// or filter of a block, and "substreams" are the files in a block.

// The ids that introduce the parts of a header.
const (
	idEnd, idHeader, idMainStreams, idFiles = 0x00, 0x01, 0x04, 0x05
	idPackInfo, idUnpackInfo, idSubStreams  = 0x06, 0x07, 0x08
	idSize, idCRC, idFolder, idUnpackSize   = 0x09, 0x0a, 0x0b, 0x0c
	idStreamCount, idEncodedHeader          = 0x0d, 0x17
)

// The ids of the compression methods and filters ("coders") that a 7z header can name, from Methods.txt of the LZMA SDK.
const (
	methodCopy, methodLZMA, methodLZMA2     = "\x00", "\x03\x01\x01", "\x21"
	methodPPMd, methodAES, methodDelta      = "\x03\x04\x01", "\x06\xf1\x07\x01", "\x03"
	methodDeflate, methodBzip2, methodARM64 = "\x04\x01\x08", "\x04\x02\x02", "\x0a"
	methodBCJ, methodBCJ2                   = "\x03\x03\x01\x03", "\x03\x03\x01\x1b"
)

// These are masks for the flags byte that starts the description of a coder (a compression method or filter).
const coderMethodSize, coderHasStreamCounts, coderHasProperties = 0x0f, 0x10, 0x20

// A 7z archive starts with a signature block of signatureSize bytes. The other constants are positions in that block. It ends
// with the offset and the length of the archive's header, which are preceded by a CRC of both.
const signatureSize, crcAt, offsetAt, lengthAt = 32, 8, 12, 20

// maxCoders limits the compression methods and filters of one block, and maxPropertyBytes the size of the parameters of each.
const maxCoders, maxPropertyBytes = 8, 64

// maxDictionaries bounds the total memory that the decoders of an archive may need for their dictionaries, as a multiple of
// DefaultLimits().Unpacked.
const maxDictionaries = 16

var errHeader = errors.New("invalid 7z header")

// check7z checks the counts and sizes in the header of a 7z archive. The sevenzip library allocates as
// much memory as the header asks for, so a tiny archive could otherwise exhaust the memory and end the
// grading of the whole class.
func (u *Unpacker) check7z(file io.ReaderAt, size int64) error {
	start := make([]byte, signatureSize)
	if _, err := file.ReadAt(start, 0); err != nil || !bytes.HasPrefix(start, []byte("7z\xbc\xaf\x27\x1c")) ||
		crc32.ChecksumIEEE(start[offsetAt:]) != binary.LittleEndian.Uint32(start[crcAt:]) {
		return u.damaged(errHeader)
	}
	maxHeader := uint64(u.limits.maxListed()) * maxZipEntry // allow as many header bytes per item as in a zip archive
	offset, length := binary.LittleEndian.Uint64(start[offsetAt:]), binary.LittleEndian.Uint64(start[lengthAt:])
	if offset > uint64(size) || length > maxHeader {
		return u.damaged(errHeader)
	}
	s := &headerScanner{u: u, data: make([]byte, length)}
	if _, err := file.ReadAt(s.data, signatureSize+int64(offset)); err != nil {
		return u.damaged(err)
	}
	if s.accept(idEncodedHeader) { // the real header is itself a compressed block
		if s.streams(); s.err != nil {
			return s.err
		}
		if len(s.coders) != 1 || s.unpacked > maxHeader || s.position > uint64(size) {
			return u.damaged(errHeader)
		}
		data, err := s.coders[0].decode(io.NewSectionReader(file, signatureSize+int64(s.position), size), s.unpacked)
		if err != nil {
			return u.damaged(err)
		}
		s = &headerScanner{u: u, data: data}
	}
	s.expect(idHeader)
	if s.accept(idMainStreams) {
		s.streams()
	}
	if s.accept(idFiles) {
		s.count()
	}
	return s.err
}

type coder struct {
	method     string
	properties []byte
	memory     uint64 // the size of the decoder's dictionary
}

func (c coder) decode(packed io.Reader, size uint64) (data []byte, err error) {
	switch c.method {
	case methodCopy:
	case methodLZMA: // the reader expects the header of an .lzma file: the properties, then the size
		packed, err = lzma.NewReader(io.MultiReader(bytes.NewReader(binary.LittleEndian.AppendUint64(bytes.Clone(c.properties), size)), packed))
	case methodLZMA2:
		packed, err = lzma.Reader2Config{DictCap: int(c.memory)}.NewReader2(packed)
	default:
		err = errHeader
	}
	if err != nil {
		return nil, err
	}
	data = make([]byte, size)
	_, err = io.ReadFull(packed, data)
	return data, err
}

// headerScanner reads the fields of a 7z header in the same order as the sevenzip library. After an
// error, every read returns zero.
type headerScanner struct {
	u    *Unpacker
	data []byte // the unread part of the header
	err  error

	coders   []coder
	position uint64 // the offset of the packed data after the signature
	unpacked uint64 // the total size of the blocks after unpacking
	// memory is the sum of the dictionary sizes of the coders (a block's decoding steps, such as LZMA), in bytes.
	memory uint64
}

func (s *headerScanner) fail(err error) {
	if s.err == nil {
		s.err, s.data = err, nil
	}
}

func (s *headerScanner) take(n int) []byte {
	if n > len(s.data) {
		s.fail(s.u.damaged(errHeader))
		return make([]byte, n)
	}
	taken := s.data[:n]
	s.data = s.data[n:]
	return taken
}

func (s *headerScanner) accept(id byte) (found bool) {
	s.data, found = bytes.CutPrefix(s.data, []byte{id})
	return found
}

func (s *headerScanner) expect(id byte) {
	if !s.accept(id) {
		s.fail(s.u.damaged(errHeader))
	}
}

// number reads a variable-length integer. The number of leading one bits in its first byte is the
// number of bytes that follow.
func (s *headerScanner) number() uint64 {
	first := s.take(1)[0]
	extra := bits.LeadingZeros8(^first)
	var low [8]byte
	copy(low[:], s.take(extra))
	return binary.LittleEndian.Uint64(low[:]) | uint64(first&(0x7f>>extra))<<(8*extra)
}

// boundedNumber reads a number, and fails with err if it exceeds limit.
func (s *headerScanner) boundedNumber(limit int, err error) int {
	n := s.number()
	if n > uint64(limit) {
		s.fail(err)
		return 0
	}
	return int(n)
}

// count reads a number that counts files or blocks, and fails if it exceeds the limit on the items of an archive.
func (s *headerScanner) count() int { return s.boundedNumber(s.u.limits.maxListed(), s.u.tooMany()) }

func (s *headerScanner) skipNumbers(n int) {
	for range n {
		s.number()
	}
}

func (s *headerScanner) skipChecksums(n int) {
	if !s.accept(idCRC) {
		return
	}
	defined := n
	if allDefined := s.take(1)[0] != 0; !allDefined { // a bit vector says which items have a CRC
		defined = 0
		mask := s.take((n + 7) / 8)
		for i := range n {
			defined += int(mask[i/8] >> (7 - i%8) & 1)
		}
	}
	s.take(crc32.Size * defined)
}

// streams reads the part of the header that the 7z format calls StreamsInfo. It describes the packed data, the compressed
// blocks, and the files in them.
func (s *headerScanner) streams() {
	if s.accept(idPackInfo) {
		s.position = s.number()
		n := s.count()
		if s.accept(idSize) {
			s.skipNumbers(n)
		}
		s.skipChecksums(n)
		s.expect(idEnd)
	}
	folders := 0
	if s.accept(idUnpackInfo) {
		folders = s.folders()
	}
	if s.accept(idSubStreams) {
		s.subStreams(folders)
	}
	s.expect(idEnd)
}

// folders reads the descriptions of the compressed blocks, which the 7z format calls folders, and returns their number.
func (s *headerScanner) folders() int {
	s.expect(idFolder)
	outputs := make([]int, s.count())
	s.expect(0) // the "external" flag must be 0: the blocks are described inline
	for i := range outputs {
		outputs[i] = s.folder()
	}
	s.expect(idUnpackSize)
	limit := uint64(s.u.limits.maxDecompressed())
	for _, n := range outputs {
		var largest uint64
		for range n {
			largest = max(largest, s.number())
		}
		if s.unpacked += largest; largest > limit || s.unpacked > limit {
			s.fail(s.u.tooLarge())
		}
	}
	s.skipChecksums(len(outputs))
	s.expect(idEnd)
	return len(outputs)
}

// folder reads the description of one compressed block, which lists its coders (decoding steps, such as LZMA). It returns
// the total number of their output streams.
func (s *headerScanner) folder() (outputs int) {
	invalid, inputs := s.u.damaged(errHeader), 0
	for range s.boundedNumber(maxCoders, invalid) {
		flags := s.take(1)[0]
		c := coder{method: string(s.take(int(flags & coderMethodSize)))}
		in, out := 1, 1
		if flags&coderHasStreamCounts != 0 {
			in, out = s.boundedNumber(maxCoders, invalid), s.boundedNumber(maxCoders, invalid)
		}
		if flags&coderHasProperties != 0 {
			c.properties = s.take(s.boundedNumber(maxPropertyBytes, invalid))
		}
		inputs, outputs = inputs+in, outputs+out
		s.addCoder(c)
	}
	pairs := outputs - 1 // every output but the last is bound to the input of another coder
	s.skipNumbers(2 * pairs)
	if packed := inputs - pairs; packed > 1 {
		s.skipNumbers(packed)
	}
	return outputs
}

// addCoder checks a coder's method and the dictionary size that its properties encode.
func (s *headerScanner) addCoder(c coder) {
	switch p := c.properties; {
	case (c.method == methodLZMA || c.method == methodPPMd) && len(p) == 5: // a byte of parameters, then the size
		c.memory = uint64(binary.LittleEndian.Uint32(p[1:]))
	case c.method == methodLZMA2 && len(p) == 1 && p[0] <= 40: // the byte encodes 4, 6, 8, 12, 16 ... KiB
		c.memory = uint64(2|p[0]&1) << (p[0]/2 + 11)
	case c.method == methodAES:
		s.fail(Refuse(subject, "pack it again without a password", "it is encrypted"))
	case c.method == methodCopy, c.method == methodDelta, c.method == methodDeflate, c.method == methodBzip2,
		c.method == methodBCJ, c.method == methodBCJ2, c.method == methodARM64:
	default:
		s.fail(Refuse(subject, useZip, "the 7z compression method %x is not supported", c.method))
	}
	limit := uint64(DefaultLimits().Unpacked)
	if s.memory += c.memory; c.memory > limit || s.memory > maxDictionaries*limit {
		s.fail(Refuse(subject, useZip, "unpacking it needs more than %d MiB of memory", limit>>20))
	}
	s.coders = append(s.coders, c)
}

func (s *headerScanner) subStreams(folders int) {
	files, sizes := folders, 0
	if s.accept(idStreamCount) {
		files = 0
		for range folders {
			n := s.count()
			files, sizes = files+n, sizes+max(n-1, 0) // the size of a block's last file is implied
		}
	}
	if files > s.u.limits.maxListed() {
		s.fail(s.u.tooMany())
		return
	}
	if s.accept(idSize) {
		s.skipNumbers(sizes)
	}
	s.skipChecksums(files)
	s.expect(idEnd)
}
