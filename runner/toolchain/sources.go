package toolchain

import (
	"cmp"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"isrgrade/internal/sourceline"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// Sources lists a folder's source files, for reports that must point to a file. The names are
// slash-separated and relative to the folder. Files of the named language come first. Among those, the
// files listed in preferred come first, followed by the likeliest main file. Sources returns nil if
// folder is not a folder.
func Sources(folder, languageName string, preferred []string) []string {
	all := lang.All()
	ranks := map[string]int{}
	var names []string
	entries := 0
	_ = fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if entries++; entries > fileinfo.MaxEntries {
			return fs.SkipAll
		}
		if err != nil || name == "." {
			return nil // skip unreadable entries
		}
		if entry.IsDir() && isToolFolder(entry.Name()) {
			return fs.SkipDir
		}
		at := slices.IndexFunc(all, func(l lang.Language) bool { return l.Owns(name) })
		if entry.Type().IsRegular() && (at >= 0 || slices.Contains([]string{".h", ".hpp"}, path.Ext(name))) {
			names = append(names, name)
			ranks[name] = sourceRank(name, at >= 0, at >= 0 && all[at].Name == languageName, preferred)
		}
		return nil
	})
	slices.SortStableFunc(names, func(a, b string) int {
		return cmp.Or(ranks[b]-ranks[a], strings.Count(a, "/")-strings.Count(b, "/"))
	})
	return names
}

// isToolFolder reports whether a folder holds settings, libraries or build products.
func isToolFolder(name string) bool {
	return strings.HasPrefix(name, ".") || slices.Contains([]string{"node_modules", "vendor", "venv", "target", "__pycache__"}, name)
}

// sourceRank returns a score that is higher the more likely the file is to be the main file.
func sourceRank(name string, compiled, inLanguage bool, preferred []string) int {
	base := strings.ToLower(fileinfo.Stem(path.Base(name)))
	rank := 0
	for _, holds := range []bool{ // the most important first
		compiled,
		inLanguage,
		slices.ContainsFunc(preferred, func(one string) bool { return sourceline.HasPathSuffix(name, one) }),
		slices.Contains(lang.CommonMainStems[:], base) || base == "index" || base == "__main__",
		!strings.Contains(strings.ToLower(name), "test"),
	} {
		if rank *= 2; holds {
			rank++
		}
	}
	return rank
}
