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
)

// comments is a language's comment syntax.
type comments struct {
	line, begin, end string // "" if the language has no such marker
}

// commentsIn maps a file extension to the comment syntax of its language. Digest ignores files with
// other extensions.
var commentsIn = func() map[string]comments {
	known := map[string]comments{}
	for _, extension := range strings.Fields(".c .h .cc .cpp .cxx .hpp .cs .go .java .js .kt .mjs .rs .swift .ts") {
		known[extension] = comments{"//", "/*", "*/"}
	}
	for _, extension := range strings.Fields(".pl .py .rb .sh") {
		known[extension] = comments{line: "#"}
	}
	return known
}()

// maxCompared limits the source bytes that are hashed for one submission.
const maxCompared = 4 << 20

// Digest returns the hex SHA-256 of the sources in a file or folder, ignoring comments, white
// space and file names. It returns "" if there are no readable sources. The digest points the
// instructor to similar programs and affects no grade.
func Digest(path string) string {
	var digests []string
	left := int64(maxCompared)
	_ = filepath.WalkDir(path, func(path string, entry fs.DirEntry, err error) error {
		style, known := commentsIn[strings.ToLower(filepath.Ext(path))]
		if err != nil || !known || !entry.Type().IsRegular() {
			return nil
		}
		if info, err := entry.Info(); err != nil || info.Size() > left {
			return nil
		}
		text, err := os.ReadFile(path)
		left -= int64(len(text))
		if bare := style.strip(string(text)); err == nil && bare != "" {
			digests = append(digests, statefile.HexDigest(bare))
		}
		return nil
	})
	if len(digests) == 0 {
		return ""
	}
	slices.Sort(digests)
	return statefile.HexDigest(strings.Join(digests, " "))
}

// strip removes comments, white space and a byte order mark. It leaves quoted strings unchanged. A
// string is taken to end at the end of its line at the latest, because an apostrophe does not always
// start a string.
func (c comments) strip(source string) string {
	var bare strings.Builder
	source = strings.TrimPrefix(source, "\ufeff")
	for source != "" {
		switch {
		case c.line != "" && strings.HasPrefix(source, c.line):
			source = after(source, "\n")
		case c.begin != "" && strings.HasPrefix(source, c.begin):
			source = after(source[len(c.begin):], c.end)
		case source[0] == '"' || source[0] == '\'':
			length := quotedLength(source)
			bare.WriteString(source[:length])
			source = source[length:]
		default:
			if !strings.ContainsRune(" \t\r\n\v\f", rune(source[0])) {
				bare.WriteByte(source[0])
			}
			source = source[1:]
		}
	}
	return bare.String()
}

func after(text, mark string) string {
	_, rest, _ := strings.Cut(text, mark)
	return rest
}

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
