package refs

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// An IncludeFolder is a folder in which a compiler must look for headers.
type IncludeFolder struct{ Flag, Path string }

// maxIncludeFolders keeps the compiler's command line short.
const maxIncludeFolders = 64

var includeLine = regexp.MustCompile(`(?m)^[ \t\x{feff}]*#[ \t]*include[ \t]*(["<])([^">\n]+)`)

// systemHeader matches the headers of the C library whose names a student may also use. In <time.h> the system's
// is meant, even if the submission has a "time.h".
var systemHeader = regexp.MustCompile(`^(?:assert|ctype|errno|inttypes|limits|math|signal|std\w+|strings?|time|unistd|sys/\w+)\.h$`)

// Headers returns the headers below root that sources in C or C++ include, directly or indirectly, and the
// folders that the compiler needs to find them. The first source is the main file.
func Headers(root string, sources []string) (headers []string, folders []IncludeFolder) {
	for _, include := range includes(root, sources) {
		if !slices.Contains(sources, include.header) {
			headers = lists.AppendNew(headers, include.header)
		}
		if include.folder.Path != "" {
			folders = lists.AppendNew(folders, include.folder)
		}
	}
	return headers, folders[:min(len(folders), maxIncludeFolders)]
}

// CompetingHeaders returns pairs of a header that [Headers] has chosen for an include, and a different one that fits it too.
func CompetingHeaders(root string, sources []string) (pairs [][2]string) {
	all := fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader)
	for _, include := range includes(root, sources) {
		for _, other := range all {
			if _, fits := folderOf(other, include.name, root); fits && include.folder.Path != "" && fileinfo.TextOf(other) != fileinfo.TextOf(include.header) {
				pairs = lists.AppendNew(pairs, [2]string{include.header, other})
			}
		}
	}
	return pairs
}

// An include is a name in an #include line, and the header that is taken for it.
type include struct {
	name, header string
	folder       IncludeFolder // zero if the header is found from the file that includes it
}

// includes returns the distinct includes of the sources and of their headers that name a file below root.
func includes(root string, sources []string) (found []include) {
	if !lang.OfSource(sources[0]).HasHeaders() {
		return nil
	}
	all := byLikelihood(root, sources[0], fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader))
	files := slices.Clone(sources)
	for i := 0; i < min(len(files), maxReferenced) && len(found) < maxReferenced; i++ {
		for _, match := range includeLine.FindAllStringSubmatch(fileinfo.TextOf(files[i]), maxReferenced) {
			if include, ok := resolveInclude(root, files[i], match[1], match[2], all); ok {
				found, files = lists.AppendNew(found, include), lists.AppendNew(files, include.header)
			}
		}
	}
	return found
}

// resolveInclude finds the header that a file includes by name, after the given bracket. Unless it is beside the file, it is the
// first of all headers that fits.
func resolveInclude(root, file, bracket, name string, all []string) (include, bool) {
	flag := "-I"
	if bracket == `"` {
		flag = "-iquote"
		if header := filepath.Join(filepath.Dir(file), name); osfile.Within(header, root) && fileinfo.IsFile(header) {
			return include{name: name, header: header}, true
		}
	} else if systemHeader.MatchString(name) {
		return include{}, false
	}
	for _, header := range all {
		if folder, fits := folderOf(header, name, root); fits {
			return include{name, header, IncludeFolder{flag, folder}}, true
		}
	}
	return include{}, false
}

// folderOf returns the folder from which a header has the given name, and reports whether root has such a folder.
func folderOf(header, name, root string) (string, bool) {
	folder, ok := strings.CutSuffix(header, string(filepath.Separator)+filepath.Clean(name))
	return folder, ok && osfile.Within(folder, root)
}

// WithPortableIncludes returns the text of a file with the includes corrected that only Windows or macOS can resolve, because
// they have backslashes or another letter case. It corrects those that just one of all files below root fits, and returns the old
// and the new name of each.
func WithPortableIncludes(root, file string, all []string) (text string, changes [][2]string) {
	text = includeLine.ReplaceAllStringFunc(fileinfo.TextOf(file), func(line string) string {
		match := includeLine.FindStringSubmatch(line)
		name := match[2]
		if _, found := resolveInclude(root, file, match[1], name, all); found || systemHeader.MatchString(name) {
			return line
		}
		slashed := path.Clean(strings.ReplaceAll(name, `\`, "/"))
		fits := slices.DeleteFunc(slices.Clone(all), func(other string) bool { return !strings.EqualFold(other, filepath.Join(filepath.Dir(file), slashed)) })
		if len(fits) == 0 {
			fits = slices.DeleteFunc(slices.Clone(all), func(other string) bool {
				return !strings.HasSuffix("/"+strings.ToLower(fileinfo.Relative(root, other)), "/"+strings.ToLower(slashed))
			})
		}
		if len(fits) != 1 {
			return line
		}
		// Keep as many elements as the name had, so that the same include folders apply.
		elements, actual := strings.Split(slashed, "/"), strings.Split(filepath.ToSlash(fits[0]), "/")
		for i := 1; i <= len(elements) && elements[len(elements)-i] != ".."; i++ {
			elements[len(elements)-i] = actual[len(actual)-i]
		}
		changes = append(changes, [2]string{name, path.Join(elements...)})
		return strings.TrimSuffix(line, name) + path.Join(elements...)
	})
	return text, changes
}
