package workspace

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
)

const (
	fileItem = "file"
	linkItem = "link"
)

// Item is one file or link of a folder.
type Item struct {
	Kind string
	Path string // relative, with slashes
	Size int64
	Sum  [sha256.Size]byte // the digest of the file's content, or of a link's target path
}

// HashFolder returns the SHA-256 digest of a listing of the items, sorted by path. The listing has one
// line for each item, with its kind, the digest and size of its content, the length of its path, and
// the path. Times, permissions and empty folders are ignored.
func HashFolder(items []Item) string {
	sorted := slices.Clone(items)
	slices.SortFunc(sorted, func(a, b Item) int { return strings.Compare(a.Path, b.Path) })
	digest := sha256.New()
	for _, item := range sorted {
		fmt.Fprintf(digest, "%s %x %d %d %s\n", item.Kind, item.Sum, item.Size, len(item.Path), item.Path)
	}
	return hex.EncodeToString(digest.Sum(nil))
}

// HashCommand returns a digest that covers the words of a command, and the files that its arguments name.
func HashCommand(words []string) (string, error) {
	var items []Item
	for _, word := range words[1:] {
		if strings.HasPrefix(word, "-") || !fileinfo.IsFile(word) {
			continue
		}
		item, err := hashFile(word)
		if err != nil {
			return "", failure.Unreadable(word, err)
		}
		items = append(items, item)
	}
	digest := sha256.New()
	for _, word := range words {
		fmt.Fprintf(digest, "%d %s\n", len(word), word)
	}
	fmt.Fprintln(digest, HashFolder(items))
	return hex.EncodeToString(digest.Sum(nil)), nil
}

// hashFile hashes one file, keeping its name as given.
func hashFile(name string) (Item, error) {
	file, err := os.Open(name)
	if err != nil {
		return Item{}, err
	}
	defer file.Close()
	item := Item{Kind: fileItem, Path: name}
	digest := sha256.New()
	item.Size, err = io.Copy(digest, file)
	digest.Sum(item.Sum[:0])
	return item, err
}
