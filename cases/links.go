package cases

import (
	"io/fs"
	"path"
)

// skippedLinks returns the paths of the symbolic links in a folder that would be read if they were files or folders.
// The output of a pair is not among them if its input is there, because it is read or skipped with that input.
func skippedLinks(files fs.FS, root string) []string {
	var links []string
	// The folder has just been loaded, which reports any part of it that cannot be read.
	_ = fs.WalkDir(files, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || !isLink(files, name) || !isCaseName(name) {
			return nil
		}
		if !isOutput(name) || checkHasInput(files, name) != nil {
			links = append(links, path.Join(root, name))
		}
		return nil
	})
	return links
}

// HasLinkedInput reports whether name is the output of a pair whose input is a symbolic link. [Track.Load] skips such a
// pair, so a copy of the folder must leave out its output too.
func HasLinkedInput(files fs.FS, name string) bool {
	return isOutput(name) && isLink(files, inputOf(name))
}

func isLink(files fs.FS, name string) bool {
	info, err := fs.Lstat(files, name)
	return err == nil && info.Mode()&fs.ModeSymlink != 0
}
