package intake

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
)

// A stored result is reused while the digest of the submission's uploads (files, folders or archives) stays
// the same. An upload has two names: As is the student's, and Item is the one in the platform's download.

// Digest returns the hex SHA-256 of everything that affects what is graded: each file's name, execute
// permission and content, and the instructor's choice of program. If there is only one upload, only the
// extension of its name counts, because students often name the file after themselves. For an unsafe or
// oversized upload, Digest returns an *archive.RefusedError.
func Digest(uploads []Upload, choice string) (string, error) {
	return digest(uploads, choice, true /* folderNames */)
}

// DigestWithoutFolderNames is like [Digest], but ignores the names of uploaded folders, as release 1.2.0 did. It is used to
// recognize unchanged submissions in that release's output folders.
func DigestWithoutFolderNames(uploads []Upload, choice string) (string, error) {
	return digest(uploads, choice, false /* folderNames */)
}

func digest(uploads []Upload, choice string, folderNames bool) (string, error) {
	d := digester{hash: sha256.New()}
	for i, upload := range withNeutralName(uploads) {
		if i > 0 && upload.Attempt != uploads[i-1].Attempt {
			fmt.Fprintln(d.hash, "next attempt")
		}
		if name := folderName(uploads, i); folderNames && name != neutralFolder {
			fmt.Fprintf(d.hash, "name %q %q\n", name, upload.As)
		}
		if err := d.hashUpload(upload, func(root string, visit visitor) error { return folderFilter(root).walk(root, visit) }); err != nil {
			return "", err
		}
	}
	if choice != "" {
		fmt.Fprintf(d.hash, "choice %q\n", choice)
	}
	return hex.EncodeToString(d.hash.Sum(nil)), nil
}

// OldDigest returns the digest that releases up to 1.1.0 computed for the uploads. The leftOut argument
// names the uploads that the stored result lists as ignored. Those releases hashed everything in a
// folder except .git.
func OldDigest(uploads []Upload, leftOut []string) (string, error) {
	uploads = slices.DeleteFunc(slices.Clone(uploads), func(upload Upload) bool {
		// If the platform adds version numbers to file names (Numbered), leftOut has the student's name for the upload (As)
		// instead of its name in the download (Item).
		return slices.Contains(leftOut, upload.Item) || upload.Numbered && slices.Contains(leftOut, upload.As)
	})
	slices.SortFunc(uploads, func(a, b Upload) int { return strings.Compare(a.Item, b.Item) })
	if len(uploads) == 1 {
		uploads[0].As = neutralName(uploads[0].As, filepath.Ext(uploads[0].As))
	}
	d := digester{hash: sha256.New()}
	for _, upload := range uploads {
		if err := d.hashUpload(upload, walkWithoutGit); err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(d.hash.Sum(nil)), nil
}

// RefusalDigest returns a substitute digest for a submission that [Digest] or [OldDigest] refused to
// read. The texts below look like messages but must never be reworded, because stored results are
// looked up by their digests.
func RefusalDigest(refused *archive.RefusedError) string {
	text := map[archive.Reason]string{
		archive.IsLink:       refused.Subject + " is a link; put the file itself there",
		archive.NotRegular:   refused.Subject + " is neither a file nor a folder; hand in a file, a folder or an archive",
		archive.TooManyFiles: "the folder holds more than 10000 files; hand in the program alone",
		archive.TooManyBytes: "more than 256 MiB were handed in; hand in the program alone",
	}[refused.Reason]
	sum := sha256.Sum256([]byte(refused.Subject + ": " + text))
	return hex.EncodeToString(sum[:])
}

type visitor = func(name string, entry fs.DirEntry) error

func walkWithoutGit(root string, visit visitor) error {
	return filepath.WalkDir(root, func(file string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && entry.Name() == ".git" {
			return fs.SkipDir
		}
		name, _ := filepath.Rel(root, file)
		return visit(filepath.ToSlash(name), entry)
	})
}

// WithNeutralFileName gives the upload a neutral name if it is the only one. Identical submissions share one
// result, which therefore must not depend on a student's name for the file, nor quote it. The neutral name
// is chosen not to occur in the file's text, so that a report can safely replace it with the student's name.
func WithNeutralFileName(uploads []Upload) []Upload {
	if SingleFileName(uploads) == "" {
		return withNeutralName(uploads)
	}
	only := withNeutralName(uploads)[0]
	text, _ := readFileStart(only.Path) // Stage reports an unreadable file
	extension := filepath.Ext(only.As)
	const maxNumber = 100
	for number := 2; extension != "" && number < maxNumber && bytes.Contains(text, []byte(only.As)); number++ {
		only.As = fmt.Sprintf("program%d%s", number, extension)
	}
	return []Upload{only}
}

// neutralFolder is the name under which an uploaded folder is graded, unless its own name matters.
const neutralFolder = "program"

// folderName returns the name for the copy of uploads[i], if that is a folder. Usually this is neutralFolder, so that
// identical submissions get identical results. The folder keeps its name if it is a Python package that imports itself by that
// name, or if the reports must distinguish it from other uploads of the same attempt.
func folderName(uploads []Upload, i int) string {
	upload := uploads[i]
	if info, err := os.Lstat(upload.Path); err != nil || !info.IsDir() {
		return neutralFolder
	}
	inSameAttempt := func(other Upload) bool { return other != upload && other.Attempt == upload.Attempt }
	if slices.ContainsFunc(uploads, inSameAttempt) || importsItself(upload.Path) {
		return filepath.Base(upload.Path)
	}
	return neutralFolder
}

// importsItself reports whether a Python file in a folder imports a package of the folder's name.
func importsItself(folder string) bool {
	name, found := filepath.Base(folder), false
	_ = folderFilter(folder).walk(folder, func(file string, _ fs.DirEntry) error {
		if filepath.Ext(file) != ".py" {
			return nil
		}
		text, _ := readFileStart(filepath.Join(folder, file))
		if found = bytes.Contains(text, []byte("from "+name)) || bytes.Contains(text, []byte("import "+name)); found {
			return fs.SkipAll
		}
		return nil
	})
	return found
}

// withNeutralName renames the upload to program.EXT or archive.EXT, if it is the only one.
func withNeutralName(uploads []Upload) []Upload {
	if len(uploads) != 1 {
		return uploads
	}
	only := uploads[0]
	only.As = neutralName(only.As, filepath.Ext(sourceName(only.As)))
	return []Upload{only}
}

func neutralName(name, extension string) string {
	if packed := archive.Extension(name); packed != "" {
		return "archive" + packed
	}
	if filepath.Base(extension) == extension { // the extension is not empty, and has no path separator
		return "program" + extension
	}
	return "program"
}

// SingleFileName returns the student's name for an upload that is alone and neither an archive nor a
// folder, or "".
func SingleFileName(uploads []Upload) string {
	if len(uploads) != 1 {
		return ""
	}
	name := originalName(uploads, uploads[0])
	if info, err := os.Lstat(uploads[0].Path); err != nil || info.IsDir() || archive.Extension(name) != "" {
		return ""
	}
	return safeName(name)
}

// digester hashes the files of a submission, within the limits on its size.
type digester struct {
	hash hash.Hash
	budget
}

// budget counts the files and bytes read from a submission, in order to enforce the size limits.
type budget struct {
	items int
	bytes int64
}

func (b *budget) countItem(folder string) error {
	if b.items++; b.items > archive.DefaultLimits().Items {
		return archive.TooManyFiles.Refuse(folder, "hand in the program alone", "the folder holds more than %d files", archive.DefaultLimits().Items)
	}
	return nil
}

func (b *budget) copy(out io.Writer, in io.Reader, name string) error {
	limit := archive.DefaultLimits().Unpacked
	count, err := io.Copy(out, io.LimitReader(in, limit-b.bytes+1))
	if b.bytes += count; err != nil {
		return fmt.Errorf("read %s: %w", name, err)
	}
	if b.bytes > limit {
		return archive.TooManyBytes.Refuse(name, "hand in the program alone", "more than %d MiB were handed in", limit>>20)
	}
	return nil
}

func (d *digester) hashUpload(upload Upload, walk func(root string, visit visitor) error) error {
	info, err := os.Lstat(upload.Path)
	if err != nil {
		return fmt.Errorf("stat %s: %w", upload.Path, err)
	}
	if !info.IsDir() {
		return d.hashFile(upload.Path, upload.As)
	}
	return walk(upload.Path, func(name string, entry fs.DirEntry) error {
		path, name := filepath.Join(upload.Path, name), filepath.FromSlash(name)
		if err := d.countItem(upload.As); err != nil {
			return err
		}
		switch {
		case entry.IsDir():
			fmt.Fprintf(d.hash, "folder %q\n", name)
			return nil
		case entry.Type()&fs.ModeSymlink != 0:
			target, err := os.Readlink(path)
			fmt.Fprintf(d.hash, "link %q %q\n", name, target)
			return err
		}
		return d.hashFile(path, name)
	})
}

func (d *digester) hashFile(path, name string) error {
	in, info, err := archive.OpenRegular(path, name)
	if err != nil {
		return err
	}
	defer in.Close()
	fmt.Fprintf(d.hash, "file %q %03o %d\n", name, info.Mode().Perm()&0o111, info.Size())
	return d.copy(d.hash, in, name)
}
