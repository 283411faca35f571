// Package sources reads the source files of a submission, to show them on the student's page
// and to find identical programs.
package sources

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/statefile"
	"isrgrade/runner/toolchain"
)

// commentsOf returns the comment syntax of a file. It reports false if the file is not source code.
func commentsOf(file string) (toolchain.Comments, bool) {
	extension := strings.ToLower(filepath.Ext(file))
	if extension == ".swift" { // isrgrade cannot run Swift, but digests in existing output folders include such files
		extension = ".c"
	}
	return toolchain.CommentsOf(extension)
}

// isUncompared reports whether a source file is left out of digests. The digests in existing output folders omit these
// extensions, and new digests must be comparable with them.
func isUncompared(file string) bool {
	return slices.Contains([]string{".bash", ".cjs", ".lua", ".php"}, strings.ToLower(filepath.Ext(file)))
}

// maxCompared limits the source bytes that are hashed for one submission.
const maxCompared = 4 << 20

// Digest returns the hex SHA-256 of the sources in some files and folders, ignoring comments, white
// space and file names. It returns "" if there are no readable sources. The digest points the
// instructor to similar programs and affects no grade.
func Digest(paths ...string) string {
	var digests []string
	left := int64(maxCompared)
	visit := func(path string, entry fs.DirEntry, err error) error {
		comments, isSource := commentsOf(path)
		if err != nil || !isSource || isUncompared(path) || !entry.Type().IsRegular() {
			return nil
		}
		if info, err := entry.Info(); err != nil || info.Size() > left {
			return nil
		}
		text, err := os.ReadFile(path)
		left -= int64(len(text))
		if code := strip(string(text), comments); err == nil && code != "" {
			digests = append(digests, statefile.HexDigest(code))
		}
		return nil
	}
	for _, path := range paths {
		_ = filepath.WalkDir(path, visit)
	}
	if len(digests) == 0 {
		return ""
	}
	slices.Sort(digests)
	return statefile.HexDigest(strings.Join(digests, " "))
}

// strip removes comments, white space and a byte order mark. It leaves quoted strings unchanged. A
// string is taken to end at the end of its line at the latest, because an apostrophe does not always
// start a string.
func strip(source string, comments toolchain.Comments) string {
	var code strings.Builder
	source = strings.TrimPrefix(source, "\ufeff")
	startsWith := func(marker string) bool { return marker != "" && strings.HasPrefix(source, marker) }
	for source != "" {
		switch {
		case startsWith(comments.BlockStart):
			_, source, _ = strings.Cut(source[len(comments.BlockStart):], comments.BlockEnd)
		case slices.ContainsFunc(comments.Line, startsWith):
			_, source, _ = strings.Cut(source, "\n")
		case source[0] == '"' || source[0] == '\'':
			length := quotedLength(source)
			code.WriteString(source[:length])
			source = source[length:]
		default:
			if !strings.ContainsRune(" \t\r\n\v\f", rune(source[0])) {
				code.WriteByte(source[0])
			}
			source = source[1:]
		}
	}
	return code.String()
}

// quotedLength returns the length of the quoted string at the start of source.
func quotedLength(source string) int {
	for i := 1; i < len(source); i++ {
		switch source[i] {
		case '\\':
			i++
		case '\n':
			return i
		case source[0]:
			return i + 1
		}
	}
	return len(source)
}
