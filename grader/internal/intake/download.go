package intake

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/runner/toolchain"
)

// Limits on the download of a whole class.
const (
	maxDownloadPacked   = 8 << 30
	maxDownloadUnpacked = 16 << 30
	maxDownloadItems    = 1_000_000
)

// Unpack unpacks the download of a whole class into a temporary folder, which [Listing.Remove] deletes. It leaves out
// links and other unsafe items, and returns a note that names them. It does not refuse the archive because of them, so
// that one submission cannot prevent the others from being graded.
func (c *Listing) Unpack(file string) (folder string, notes []string, err error) {
	scratch, err := toolchain.NewTempFolder("", "class")
	if err != nil {
		return "", nil, err
	}
	c.removals = append(c.removals, scratch.Remove)
	// Name the folder after the archive, because for some platforms Find reads the assignment's name
	// from the folder's name.
	folder = filepath.Join(scratch.Path, safeName(dirItem{name: filepath.Base(file)}.stem()))
	if err := os.Mkdir(folder, 0o700); err != nil {
		return "", nil, fmt.Errorf("make a folder for the submissions: %w", err)
	}
	var leftOut []string
	// All links in the archive are left out. This filter recognizes those that tools generate, which the note about omitted
	// files need not list.
	generated := fileFilter{tree: treeOf(nil)}
	unpacker := archive.NewUnpacker(archive.Limits{Packed: maxDownloadPacked, Unpacked: maxDownloadUnpacked, Items: maxDownloadItems})
	unpacker.OnBadItem = func(name string, _ *archive.RefusedError) { leftOut = append(leftOut, name) }
	err = unpacker.UnpackExcept(file, folder, func(item archive.Item) bool {
		if item.Link && !generated.skips(item) {
			leftOut = append(leftOut, item.Name)
		}
		return item.Link
	})
	if len(leftOut) > 0 {
		notes = []string{"links and unsafe names in the archive were left out: " + strings.Join(firstN(leftOut, maxStrayNames), ", ")}
	}
	return folder, notes, err
}

// Remove deletes the unpacked copies of downloads.
func (c Listing) Remove() {
	for _, remove := range c.removals {
		_ = remove() // if this fails, the next build of a program removes the leftover folder
	}
}
