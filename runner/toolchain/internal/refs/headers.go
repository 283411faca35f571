package refs

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
)

// An IncludeFolder is a folder in which a compiler must look for headers.
type IncludeFolder struct{ Flag, Path string }

// maxIncludeFolders keeps the compiler's command line short.
const maxIncludeFolders = 64

var includeLine = regexp.MustCompile(`(?m)^[ \t]*#[ \t]*include[ \t]*(["<])([^">\n]+)`)

// systemHeader matches the headers of the C library whose names a student may also use. In <time.h> the system's
// is meant, even if the submission has a "time.h".
var systemHeader = regexp.MustCompile(`^(?:assert|ctype|errno|inttypes|limits|math|signal|std\w+|strings?|time|unistd|sys/\w+)\.h$`)

// Headers returns the headers below root that sources in C or C++ include, directly or indirectly, and the
// folders that the compiler needs to find them. The first source is the main file.
func Headers(root string, sources []string) (headers []string, folders []IncludeFolder) {
	if !lang.OfSource(sources[0]).HasHeaders() {
		return nil, nil
	}
	all := byLikelihood(root, sources[0], fileinfo.FilesBelow(root, fileinfo.Recursive, lang.IsHeader))
	files := slices.Clone(sources)
	for i := 0; i < min(len(files), maxReferenced); i++ {
		for _, match := range includeLine.FindAllStringSubmatch(fileinfo.TextOf(files[i]), maxReferenced) {
			flag, name := "-iquote", match[2]
			header := filepath.Join(filepath.Dir(files[i]), name)
			if match[1] == "<" {
				flag, header = "-I", ""
			}
			if flag == "-I" && systemHeader.MatchString(name) {
				continue
			}
			if header == "" || !osfile.Within(header, root) || !fileinfo.IsFile(header) {
				var folder string
				if header, folder = findHeader(root, name, all); header == "" {
					continue
				}
				folders = appendNew(folders, IncludeFolder{flag, folder})
			}
			files = appendNew(files, header)
		}
	}
	return files[len(sources):], folders[:min(len(folders), maxIncludeFolders)]
}

// findHeader returns the first of all headers that has the given name in some folder of root, and that folder.
func findHeader(root, name string, all []string) (header, folder string) {
	for _, header := range all {
		if folder, ok := strings.CutSuffix(header, string(filepath.Separator)+filepath.Clean(name)); ok && osfile.Within(folder, root) {
			return header, folder
		}
	}
	return "", ""
}

func appendNew[T comparable](list []T, item T) []T {
	if slices.Contains(list, item) {
		return list
	}
	return append(list, item)
}
