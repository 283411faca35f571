package class

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/runner/toolchain"
)

// This file hashes the source files of a submission, to find identical programs.

// commentsOf returns the comment syntax of a file. It reports false if the file is not source code.
func commentsOf(file string) (toolchain.Comments, bool) {
	extension := strings.ToLower(filepath.Ext(file))
	// isrgrade cannot run Swift, so the toolchain has no comment syntax for it. The digests in existing output folders include
	// Swift files, however, so treat them like C.
	if extension == ".swift" {
		extension = ".c"
	}
	return toolchain.CommentsOf(extension)
}

// isUncompared reports whether a source file is left out of digests. The digests in existing output folders omit these
// extensions, and new digests must be comparable with them.
func isUncompared(file string) bool {
	return slices.Contains([]string{".bash", ".cjs", ".lua", ".php"}, strings.ToLower(filepath.Ext(file)))
}

// maxComparedBytes limits the source bytes that are hashed for one submission.
const maxComparedBytes = 4 << 20

// sourceDigest returns the hex SHA-256 of the sources in some files and folders, ignoring comments, white
// space and file names. It returns "" if there are no readable sources. The digest points the
// instructor to similar programs and affects no grade.
func sourceDigest(paths ...string) string {
	var digests []string
	left := int64(maxComparedBytes)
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
		if code := stripSource(string(text), comments); err == nil && code != "" {
			digests = append(digests, journal.HexDigest(code))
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
	return journal.HexDigest(strings.Join(digests, " "))
}

// stripSource removes comments, white space and a byte order mark. It leaves quoted strings unchanged. A
// string is taken to end at the end of its line at the latest, because an apostrophe does not always
// start a string.
func stripSource(source string, comments toolchain.Comments) string {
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
