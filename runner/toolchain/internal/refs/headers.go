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

// An IncludeFolder is a folder in which a compiler must look for headers, with the flag that passes it: -I or -iquote.
type IncludeFolder struct{ Flag, Path string }

// maxIncludeFolders keeps the compiler's command line short.
const maxIncludeFolders = 64

var includeLine = regexp.MustCompile(`(?m)^[ \t\x{feff}]*#[ \t]*include[ \t]*(["<])([^">\n]+)`)

// systemHeader matches the names of C library headers that a student may also give to a header of their own. In angle
// brackets, as in <time.h>, such a name means the system's header, even if the submission has a file time.h.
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

// CompetingHeaders finds the #include lines that match several headers below root. It returns pairs of the header that
// [Headers] chose, and another matching header whose text differs.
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

// An include is a name in an #include line, together with the header file that the name was resolved to.
type include struct {
	name, header string
	folder       IncludeFolder // zero if the header is found relative to the including file, and so needs no flag
}

// includes returns the distinct includes of the sources and of their headers that name a file below root.
func includes(root string, sources []string) (found []include) {
	if !lang.OfSource(sources[0]).HasHeaders() {
		return nil
	}
	all := byLikelihood(root, sources[0], fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader))
	files := slices.Clone(sources)
	for i := 0; i < min(len(files), maxReferenced) && len(found) < maxReferenced; i++ {
		for _, match := range includeLine.FindAllStringSubmatch(lang.CodeOf(files[i]), maxReferenced) {
			if include, ok := resolveInclude(root, files[i], match[1], match[2], all); ok {
				found, files = lists.AppendNew(found, include), lists.AppendNew(files, include.header)
			}
		}
	}
	return found
}

// resolveInclude finds the header for an #include line in file. The argument name is the included name, and bracket is the
// character before it, " or <. A name in quotes is first looked up relative to file. Otherwise the result is the first
// header in all whose path ends with name.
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

// folderOf returns the include folder with which "#include name" finds header: for the header a/b/c.h and the name b/c.h,
// that is a. It reports false if the header's path does not end with name, or if the folder is outside root.
func folderOf(header, name, root string) (string, bool) {
	folder, ok := strings.CutSuffix(header, string(filepath.Separator)+filepath.Clean(name))
	return folder, ok && osfile.Within(folder, root)
}

// WithPortableIncludes returns the text of file, after correcting the #include lines that work only on Windows or macOS
// because they have backslashes or the wrong letter case. The argument all lists the sources and headers below root. An
// include is corrected only if exactly one of those files matches it. Each element of changes holds the old and the new
// name of an include.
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
		// Correct only the spelling of each path element, and add no folders to the name, so that the same include folders
		// still find the header.
		elements, actual := strings.Split(slashed, "/"), strings.Split(filepath.ToSlash(fits[0]), "/")
		for i := 1; i <= len(elements) && elements[len(elements)-i] != ".."; i++ {
			elements[len(elements)-i] = actual[len(actual)-i]
		}
		changes = append(changes, [2]string{name, path.Join(elements...)})
		return strings.TrimSuffix(line, name) + path.Join(elements...)
	})
	return text, changes
}

// Included returns the files below root that the sources of a C or C++ program include, directly or indirectly.
func Included(root string, sources []string) (files []string) {
	for _, source := range sources {
		if lang.OfSource(source).HasHeaders() {
			files = lists.AppendNew(files, Referenced(source, root).WithoutMain()...)
		}
	}
	return files
}
