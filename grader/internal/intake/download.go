package intake

import (
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/grader/internal/intake/archive"
)

// UnpackDownload unpacks the download of a whole class into a new folder inside scratch. It returns
// that folder and the names of the links and other unsafe items that it left out. They are not refused,
// so that one submission does not prevent the others from being graded.
func UnpackDownload(file, scratch string) (folder string, leftOut []string, err error) {
	// Name the folder after the archive, because for some platforms Find reads the assignment's name
	// from the folder's name.
	folder = filepath.Join(scratch, safeName(item{name: filepath.Base(file)}.stem()))
	if err := os.Mkdir(folder, 0o700); err != nil {
		return "", nil, fmt.Errorf("make a folder for the submissions: %w", err)
	}
	limits := archive.Limits{Packed: 8 << 30, Unpacked: 16 << 30, Items: 1_000_000}
	tools, unpacker := filter{tree: treeOf(nil)}, archive.NewUnpacker(limits)
	unpacker.OnBadItem = func(name string, _ *archive.RefusedError) { leftOut = append(leftOut, name) }
	err = unpacker.UnpackExcept(file, folder, func(one archive.Item) bool {
		if one.Link && !tools.skips(one) {
			leftOut = append(leftOut, one.Name)
		}
		return one.Link
	})
	return folder, leftOut, err
}
