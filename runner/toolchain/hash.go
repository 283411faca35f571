package toolchain

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
)

const (
	fileItem = "file"
	linkItem = "link"
)

// hashItem is one file or link of a folder.
type hashItem struct {
	kind string
	path string // relative, with slashes
	size int64
	sum  [sha256.Size]byte // of the content, or of a link's target
}

// hashFolder returns the digest of the items, sorted by path. Each adds a line with its kind, the
// digest and size of its content, the length of its path, and the path. Times, permissions and
// empty folders are ignored.
func hashFolder(items []hashItem) string {
	sorted := slices.Clone(items)
	slices.SortFunc(sorted, func(a, b hashItem) int { return strings.Compare(a.path, b.path) })
	digest := sha256.New()
	for _, item := range sorted {
		fmt.Fprintf(digest, "%s %x %d %d %s\n", item.kind, item.sum, item.size, len(item.path), item.path)
	}
	return hex.EncodeToString(digest.Sum(nil))
}

// hashCommand returns the digest of a command's arguments, each with its length, and of the items,
// which are the files that they name.
func hashCommand(words []string, items []hashItem) string {
	digest := sha256.New()
	for _, word := range words {
		fmt.Fprintf(digest, "%d %s\n", len(word), word)
	}
	fmt.Fprintln(digest, hashFolder(items))
	return hex.EncodeToString(digest.Sum(nil))
}

// hashFile hashes one file, keeping its name as given.
func hashFile(name string) (hashItem, error) {
	file, err := os.Open(name)
	if err != nil {
		return hashItem{}, unreadable(name, err)
	}
	defer file.Close()
	item := hashItem{kind: fileItem, path: name}
	digest := sha256.New()
	if item.size, err = io.Copy(digest, file); err != nil {
		return hashItem{}, unreadable(name, err)
	}
	digest.Sum(item.sum[:0])
	return item, nil
}
