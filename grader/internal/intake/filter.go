package intake

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/archive"
	"isrgrade/internal/toolfolder"
)

// filter excludes the files that editors and build tools generate from a folder or an archive, so that
// they do not count against the size limits.
type filter struct {
	exists func(name string) bool
	// crowded is set if the submission is too large even without the generated files. The filter then
	// also excludes optional folders, such as node_modules, which a program may or may not need.
	crowded bool
	dropped []string // the optional folders that were left out
}

// skipsFolder reports whether a folder is excluded. It assumes that the folder's parents are not.
func (f *filter) skipsFolder(name string) bool {
	if toolfolder.Made(name, f.exists) {
		return true
	}
	skipped := f.crowded && toolfolder.Optional(path.Base(name))
	if skipped && !slices.Contains(f.dropped, name) {
		f.dropped = append(f.dropped, name)
	}
	return skipped
}

// skips reports whether an item of an archive is left out.
func (f *filter) skips(item archive.Item) bool {
	for i, letter := range item.Name {
		if letter == '/' && f.skipsFolder(item.Name[:i]) {
			return true
		}
	}
	return item.Link && isOptional(item.Name) || toolfolder.Made(item.Name, f.exists)
}

// isOptional reports whether a path is or is inside an optional folder. No program needs the
// links that tools put there, such as those in node_modules/.bin.
func isOptional(name string) bool {
	return slices.ContainsFunc(strings.Split(name, "/"), toolfolder.Optional)
}

// wellWithinLimits reports whether the counts are at most three quarters of the limits. The margin is
// needed because unpacking counts a folder twice: when it reads the archive's entry and when it creates
// the folder.
func wellWithinLimits(items int, bytes int64) bool {
	limits := archive.DefaultLimits()
	return items <= limits.Items*3/4 && bytes <= limits.Unpacked*3/4
}

func archiveFilter(items []archive.Item) *filter {
	names := map[string]bool{}
	for _, item := range items {
		names[item.Name] = true
	}
	f := &filter{exists: func(name string) bool { return names[name] }}
	count, bytes := 0, int64(0)
	for _, item := range items {
		if !f.skips(item) {
			count, bytes = count+1, bytes+min(item.Size, 1<<40)
		}
	}
	f.crowded = !wellWithinLimits(count, bytes)
	return f
}

func folderFilter(root string) *filter {
	f := &filter{exists: func(name string) bool {
		_, err := os.Lstat(filepath.Join(root, name))
		return err == nil
	}}
	count, bytes := 0, int64(0)
	errCrowded := errors.New("too large")
	err := f.walk(root, func(_ string, entry fs.DirEntry) error {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			bytes += info.Size()
		}
		if count++; !wellWithinLimits(count, bytes) {
			return errCrowded
		}
		return nil
	})
	f.crowded = errors.Is(err, errCrowded) // other errors recur when the folder is read
	return f
}

// walk calls visit, in lexical order, for each file and folder under root that is not excluded. The
// names are relative to root and use forward slashes.
func (f *filter) walk(root string, visit func(name string, entry fs.DirEntry) error) error {
	return filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		relative, _ := filepath.Rel(root, file)
		name := filepath.ToSlash(relative)
		switch {
		case name != "." && entry.IsDir() && f.skipsFolder(name):
			return fs.SkipDir
		case entry.Type()&fs.ModeSymlink != 0 && (isOptional(name) || toolfolder.Made(name, f.exists)):
			return nil
		}
		return visit(name, entry)
	})
}
