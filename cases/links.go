package cases

import (
	"io/fs"
	"path"
)

// skippedLinks returns the paths of the symbolic links in a folder that [Track.Load] skips, but would have read if they were
// regular files or folders. A link NAME.out or NAME.ans is not listed if NAME.in exists, because an output file is read
// whenever its input is, even through a link.
func skippedLinks(files fs.FS, root string) []string {
	var links []string
	// Errors are ignored here, because the caller has just loaded the folder and would have failed on any unreadable part.
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !isLink(files, name) || !isCaseName(name) {
			return nil
		}
		if !IsOutputFile(name) || checkHasInput(files, name) != nil {
			links = append(links, path.Join(root, name))
		}
		return nil
	})
	return links
}

// HasLinkedInput reports whether name is an output file, NAME.out or NAME.ans, whose input NAME.in is a symbolic link.
// [Track.Load] skips both files. Code that copies the folder without its links must omit the output file too, because an
// output without an input is an error.
func HasLinkedInput(files fs.FS, name string) bool {
	return IsOutputFile(name) && isLink(files, inputOf(name))
}

func isLink(files fs.FS, name string) bool {
	info, err := fs.Lstat(files, name)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}
