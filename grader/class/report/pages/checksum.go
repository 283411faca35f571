package pages

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
)

// A colleague may download a student's page from the platform, add a remark and upload it again. A new page must not
// replace that one. So each page ends with a hash of its text, by which any output folder can tell that it is unedited.

const checksumStart, checksumFormat = "<!-- isrgrade sha256:", checksumStart + "%x -->\n"

// withChecksum writes a page, and then its hash.
func withChecksum(page io.Writer, write func(io.Writer) error) error {
	hash := sha256.New()
	if err := write(io.MultiWriter(page, hash)); err != nil {
		return err
	}
	_, err := fmt.Fprintf(page, checksumFormat, hash.Sum(nil))
	return err
}

func hasChecksum(page []byte) bool {
	at := bytes.LastIndex(page, []byte(checksumStart))
	return at >= 0 && string(page[at:]) == fmt.Sprintf(checksumFormat, sha256.Sum256(page[:at]))
}

// UneditedFunc returns a function that reports whether a file is a page just as isrgrade has written it.
func UneditedFunc(out folder.Folder) func(file []byte) bool {
	old, _ := oldPages(out)
	return func(file []byte) bool {
		return hasChecksum(file) || slices.Contains(old, journal.HexDigest(string(file)))
	}
}

// SaysTheSame reports whether a student would read nothing new if page replaced the one that was sent. Releases up to
// 3.0.0 had no dates among the facts of the run, which end a page. Those alone are no reason to notify a student.
func SaysTheSame(sent, page []byte) bool {
	before, now := Body(sent), Body(page)
	if !hasChecksum(sent) {
		facts := []byte(`<dl class="facts">`)
		before, _, _ = bytes.Cut(before, facts)
		now, _, _ = bytes.Cut(now, facts)
	}
	return bytes.Equal(before, now)
}

// RecordOldPages stores the hashes of the pages of a release up to 3.0.0, which end with none. It must be called before
// the pages or their archive are replaced.
func RecordOldPages(out folder.Folder) error {
	if old, isStored := oldPages(out); old != nil && !isStored {
		return out.WriteOldPages(old)
	}
	return nil
}

// oldPages returns those hashes. If none are stored, it takes them from the pages that are still there.
func oldPages(out folder.Folder) (digests []string, isStored bool) {
	if stored, err := out.OldPages(); err == nil {
		return stored, true
	}
	names, _ := fs.Glob(os.DirFS(string(out)), folder.PageFolder+"/*.html") // The pattern is valid.
	for _, name := range names {
		page, _ := folder.ReadRegularFile(filepath.Join(string(out), name)) // What cannot be read is no page.
		if hasChecksum(page) {
			return nil, false
		}
		if IsPage(page) {
			digests = append(digests, journal.HexDigest(string(page)))
		}
	}
	for _, zipped := range zippedPages(string(out)) { // These differ if the folder's pages reveal hidden cases.
		if reader, err := zipped.Open(); err == nil {
			page, _ := io.ReadAll(reader)
			digests = append(digests, journal.HexDigest(string(page)))
		}
	}
	slices.Sort(digests)
	return slices.Compact(digests), false
}
