package intake

import (
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/internal/osfile"
)

// fileFilter excludes the files that editors and build tools generate from a folder or an archive, so that
// they do not count against the size limits.
type fileFilter struct {
	tree osfile.Tree
	// tooLarge is set if the submission is too large even without the generated files. The filter then
	// also excludes optional folders, such as node_modules, which a program may or may not need.
	tooLarge bool
	dropped  []string // the optional folders that were left out
}

// skipsFolder reports whether a folder is excluded. It assumes that the folder's parents are not.
func (f *fileFilter) skipsFolder(name string) bool {
	if f.tree.IsGenerated(name) {
		return true
	}
	skipped := f.tooLarge && osfile.IsOptionalFolder(path.Base(name))
	if skipped && !slices.Contains(f.dropped, name) {
		f.dropped = append(f.dropped, name)
	}
	return skipped
}

// skips reports whether an item of an archive is left out.
func (f *fileFilter) skips(item archive.Item) bool {
	for i, letter := range item.Name {
		if letter == '/' && f.skipsFolder(item.Name[:i]) {
			return true
		}
	}
	return item.Link && inOptionalFolder(item.Name) || f.tree.IsGenerated(item.Name)
}

// inOptionalFolder reports whether a path is or is inside an optional folder. No program needs the
// links that tools put there, such as those in node_modules/.bin.
func inOptionalFolder(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), osfile.IsOptionalFolder)
}

// wellWithinLimits reports whether the counts are at most three quarters of the limits. The margin is
// needed because unpacking counts a folder twice: when it reads the archive's entry and when it creates
// the folder.
func wellWithinLimits(items int, bytes int64) bool {
	limits := archive.DefaultLimits()
	return items <= limits.Items*3/4 && bytes <= limits.Unpacked*3/4
}

// treeOf returns the files of an archive as a tree. An archive need not list its folders.
func treeOf(items []archive.Item) osfile.Tree {
	exists, entries := map[string]bool{}, map[string][]string{}
	for _, item := range items {
		for name := item.Name; name != "." && !exists[name]; name = path.Dir(name) {
			exists[name], entries[path.Dir(name)] = true, append(entries[path.Dir(name)], path.Base(name))
		}
	}
	return osfile.Tree{Exists: func(name string) bool { return exists[name] }, List: func(folder string) []string { return entries[folder] }}
}

// archiveFilter returns the filter for an archive with the given items.
func archiveFilter(items []archive.Item) *fileFilter {
	f := &fileFilter{tree: treeOf(items)}
	count, bytes := 0, int64(0)
	for _, item := range items {
		if !f.skips(item) {
			count, bytes = count+1, bytes+min(item.Size, 1<<40) // a forged size must not overflow the sum
		}
	}
	f.tooLarge = !wellWithinLimits(count, bytes)
	return f
}

// folderFilter returns the filter for the folder root.
func folderFilter(root string) *fileFilter {
	f := &fileFilter{tree: osfile.TreeOnDisk(root)}
	count, bytes := 0, int64(0)
	errTooLarge := errors.New("too large")
	err := f.walk(root, func(_ string, entry fs.DirEntry) error {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			bytes += info.Size()
		}
		if count++; !wellWithinLimits(count, bytes) {
			return errTooLarge
		}
		return nil
	})
	f.tooLarge = errors.Is(err, errTooLarge) // any other error is reported later, when the folder is copied or hashed
	return f
}

// walk calls visit, in lexical order, for each file and folder under root that is not excluded. The
// names are relative to root and use forward slashes.
func (f *fileFilter) walk(root string, visit func(name string, entry fs.DirEntry) error) error {
	return filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		relative, _ := filepath.Rel(root, file)
		name := filepath.ToSlash(relative)
		switch {
		case name != "." && entry.IsDir() && f.skipsFolder(name):
			return fs.SkipDir
		case entry.Type()&fs.ModeSymlink != 0 && (inOptionalFolder(name) || f.tree.IsGenerated(name)):
			return nil
		}
		return visit(name, entry)
	})
}
