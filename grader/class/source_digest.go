package class

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/journal"
	"isrgrade/internal/source/scan"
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

// stripSource removes comments, white space and a byte order mark. It leaves quoted strings unchanged. Whatever the language,
// it knows only plain strings, because stored digests were computed that way.
func stripSource(source string, comments toolchain.Comments) string {
	withoutSpace := strings.NewReplacer(" ", "", "\t", "", "\r", "", "\n", "", "\v", "", "\f", "")
	syntax := scan.Syntax{Comments: scan.Comments(comments), Literals: scan.Plain}
	return syntax.Map(strings.TrimPrefix(source, "\ufeff"), func(kind scan.Kind, text string) string {
		switch kind {
		case scan.Comment:
			return ""
		case scan.Code:
			return withoutSpace.Replace(text)
		}
		return text
	})
}
