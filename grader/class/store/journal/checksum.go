package journal

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"errors"
)

// The journal's records, and the JSON files beside it, end with a checksum, which detects damage and edits by hand.
// It is not a signature: anyone who can write to the output folder can compute one.

// ErrChecksum reports that a record does not match its checksum.
var ErrChecksum = errors.New("it was changed after it was written")

const (
	checksumBegin = `,"seal":"`
	checksumEnd   = `"}`
	checksumSize  = len(checksumBegin) + 2*sha256.Size + len(checksumEnd)
)

// WithChecksum returns a JSON object with its checksum added as the last member, "seal".
func WithChecksum(object []byte) []byte {
	body := bytes.TrimSuffix(object, []byte("}"))
	return append(body, checksumOf(body)...)
}

// HasChecksum reports whether a line ends with the checksum of its preceding bytes.
func HasChecksum(line []byte) bool {
	line = bytes.TrimSuffix(line, []byte("\n"))
	at := len(line) - checksumSize
	return at > 0 && bytes.Equal(line[at:], checksumOf(line[:at]))
}

func checksumOf(body []byte) []byte {
	sum := sha256.Sum256(body)
	return []byte(checksumBegin + hex.EncodeToString(sum[:]) + checksumEnd)
}

// HexDigest returns the hex SHA-256 of text.
func HexDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}
