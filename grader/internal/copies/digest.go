// Package copies finds the submissions of a class that are the same program.
package copies

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/source/scan"
)

// isUncompared reports whether a source file is left out of digests. The digests in existing output folders omit these
// extensions, and new digests must be comparable with them.
func isUncompared(file string) bool {
	return slices.Contains([]string{".bash", ".cjs", ".lua", ".php"}, strings.ToLower(filepath.Ext(file)))
}

// maxComparedBytes limits the source bytes that are hashed for one submission.
const maxComparedBytes = 4 << 20

// Digest returns the hex SHA-256 of the sources in some files and folders, ignoring comments, white
// space and file names. It returns "" if there are no readable sources. The digest points the
// instructor to similar programs and affects no grade. The function commentsOf reports false for a file that is no source.
func Digest(commentsOf func(file string) (scan.Comments, bool), paths ...string) string {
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
			digests = append(digests, hexDigest(code))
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
	return hexDigest(strings.Join(digests, " "))
}

// stripSource removes comments, white space and a byte order mark. It leaves quoted strings unchanged. Whatever the language,
// it knows only plain strings, because stored digests were computed that way.
func stripSource(source string, comments scan.Comments) string {
	withoutSpace := strings.NewReplacer(" ", "", "\t", "", "\r", "", "\n", "", "\v", "", "\f", "")
	syntax := scan.Syntax{Comments: comments, Literals: scan.Plain}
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

func hexDigest(text string) string { return fmt.Sprintf("%x", sha256.Sum256([]byte(text))) }
