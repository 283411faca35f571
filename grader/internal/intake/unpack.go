package intake

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/archive"
)

// These limit how deeply the archives of one submission may be nested, and how many of them are opened.
const (
	maxNesting  = 4
	maxArchives = 20
)

// Part is a folder or a file that is searched for programs. It is an uploaded folder, the content of an
// archive, or the loose files of one attempt, which are those that were uploaded individually.
type Part struct {
	Path string
	// Label is the prefix of the part's file names in reports, such as "code.zip".
	Label string

	upload       int            // the index of the upload that it comes from
	looseUploads map[string]int // for loose files, the upload index of each file, by name
	// renamedPath is a copy of the part in which files such as leader.py.txt have lost their .txt, or "".
	renamedPath string
}

// refusal records an uploaded file, archive or folder that was refused, and the reason.
type refusal struct {
	name string
	err  *archive.RefusedError
}

// attempt is an unpacked copy of the files that a student handed in at one time.
type attempt struct {
	parts    []Part
	unopened []refusal // the uploads and archives that were refused as a whole
	leftOut  []refusal // the single files that were left out of an archive or a folder
	notes    []string
	jars     []jar
}

// unpacker copies the attempts of one submission. Its limits hold for all of them together.
type unpacker struct {
	scratch           string
	lister, extractor *archive.Unpacker // separate, so that listing does not count against the limits of extracting
	numOpened         int
	budget            // counts the files and bytes copied
	attempt           // the attempt that is being copied
}

func newUnpacker(scratch string) *unpacker {
	limits := archive.DefaultLimits()
	u := &unpacker{scratch: scratch, lister: archive.NewUnpacker(limits), extractor: archive.NewUnpacker(limits)}
	u.lister.OnBadItem = func(string, *archive.RefusedError) {} // ignore bad items when listing; unpacking records them
	return u
}

// copyAttempt copies the uploads of one attempt. The loose files become one [Part], and each folder or
// archive another. An upload's As field is the name that the student gave it.
func (u *unpacker) copyAttempt(uploads []Upload, number int) (attempt, error) {
	u.attempt = attempt{}
	var files, others []int // indexes of uploads; the others are folders and archives
	for i, upload := range uploads {
		info, err := os.Lstat(upload.Path)
		switch {
		case upload.Attempt != number:
		case err != nil:
			return attempt{}, fmt.Errorf("stat %s: %w", upload.As, err)
		case info.IsDir() || archive.Extension(upload.As) != "":
			others = append(others, i)
		default:
			files = append(files, i)
		}
	}
	if err := u.copyLooseFiles(uploads, files); err != nil {
		return attempt{}, err
	}
	slices.SortStableFunc(others, func(a, b int) int { return strings.Compare(uploads[a].As, uploads[b].As) })
	for _, i := range others {
		part := Part{upload: i}
		// Reports prefix a part's file names with the name of its upload if the attempt has several uploads. They also do so
		// for an archive if there are other attempts, to show which one was graded.
		if len(files)+len(others) > 1 || len(uploads) > 1 && archive.Extension(uploads[i].As) != "" {
			part.Label = uploads[i].As
		}
		if err := u.recordRefusal(part.Label, u.copyFolderOrArchive(uploads[i].Path, folderName(uploads, i), part)); err != nil {
			return attempt{}, err
		}
	}
	err := u.openJars()
	return u.attempt, err
}

// recordRefusal records err and returns nil if err is an *archive.RefusedError, so that the other uploads
// can still be graded. It returns any other error unchanged.
func (u *unpacker) recordRefusal(name string, err error) error {
	if refused, ok := errors.AsType[*archive.RefusedError](err); ok {
		u.unopened = append(u.unopened, refusal{name, refused})
		return nil
	}
	return err
}

// newFolder creates an empty folder with the given name. Each folder gets a separate parent, so that a
// program does not find the other parts next to its own.
func (u *unpacker) newFolder(name string) (string, error) {
	parent, err := os.MkdirTemp(u.scratch, "")
	if err == nil {
		err = os.Mkdir(filepath.Join(parent, name), 0o755)
	}
	if err != nil {
		return "", fmt.Errorf("make a folder for the submission: %w", err)
	}
	return filepath.Join(parent, name), nil
}

// copyLooseFiles copies files into one folder, under the names that the student gave them.
func (u *unpacker) copyLooseFiles(uploads []Upload, indexes []int) error {
	if len(indexes) == 0 {
		return nil
	}
	folder, err := u.newFolder("files")
	if err != nil {
		return err
	}
	part := Part{Path: folder, looseUploads: map[string]int{}, upload: indexes[len(indexes)-1]}
	for _, i := range indexes {
		name := safeName(originalName(uploads, uploads[i]))
		part.looseUploads[name] = i
		if err := u.recordRefusal(name, u.copyFile(uploads[i].Path, filepath.Join(folder, name), name)); err != nil {
			return err
		}
	}
	if entries, _ := os.ReadDir(folder); len(entries) == 0 {
		return nil
	}
	return u.addPart(part, true /* unwrap */, 0 /* depth */)
}

// safeName reduces a name to a single path element.
func safeName(name string) string {
	if name = filepath.Base(filepath.Clean(name)); name == "." || name == ".." || name == "/" {
		return "program"
	}
	return name
}

func (u *unpacker) copyFolderOrArchive(source, folder string, part Part) error {
	if info, err := os.Lstat(source); err != nil || !info.IsDir() {
		return u.openArchive(source, part, 1 /* depth */)
	}
	var err error
	if part.Path, err = u.newFolder(folder); err != nil {
		return err
	}
	filter := folderFilter(source)
	err = filter.walk(source, func(name string, entry fs.DirEntry) error {
		if err := u.countItem(folder); err != nil {
			return err
		}
		return u.copyItem(filepath.Join(source, name), filepath.Join(part.Path, name), name, entry)
	})
	if err != nil {
		return err
	}
	u.noteDropped(filter, part)
	return u.addPart(part, false /* unwrap */, 0 /* depth */)
}

func (u *unpacker) copyItem(source, target, name string, entry fs.DirEntry) error {
	switch {
	case entry.IsDir():
		return os.MkdirAll(target, 0o755)
	case entry.Type()&fs.ModeSymlink != 0:
		link, err := os.Readlink(source)
		if err != nil {
			return err
		}
		return os.Symlink(link, target)
	}
	return u.copyFile(source, target, name)
}

// copyFile copies a regular file.
func (u *unpacker) copyFile(source, target, name string) error {
	in, info, err := archive.OpenRegular(source, name)
	if err != nil {
		return err
	}
	defer in.Close()
	out, err := os.OpenFile(target, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644|info.Mode().Perm()&0o111)
	if os.IsExist(err) {
		return archive.Refuse(name, "give each file a name of its own", "two files have this name")
	}
	if err != nil {
		return fmt.Errorf("copy %s: %w", name, err)
	}
	if err := errors.Join(u.copy(out, in, name), out.Close()); err != nil {
		return errors.Join(err, os.Remove(target))
	}
	return nil
}

// openArchive unpacks an archive into a new folder, and records that as a [Part]. The depth is 1 for an uploaded archive, and
// one more for each archive around it.
func (u *unpacker) openArchive(file string, part Part, depth int) error {
	if depth > maxNesting {
		return archive.Refuse("the archive", "pack the source files once", "it holds more than %d archives inside one another", maxNesting)
	}
	if u.numOpened++; u.numOpened > maxArchives {
		return archive.Refuse("the archive", "pack the source files once", "at most %d archives of a submission are opened", maxArchives)
	}
	items, err := u.lister.List(file)
	if err != nil {
		return err
	}
	if part.Path, err = u.newFolder("unpacked"); err != nil {
		return err
	}
	filter := archiveFilter(items)
	u.extractor.OnBadItem = func(name string, reason *archive.RefusedError) { u.leaveOut(part, name, reason) }
	if err := u.extractor.UnpackExcept(file, part.Path, filter.skips); err != nil {
		return err
	}
	u.noteDropped(filter, part)
	return u.addPart(part, true /* unwrap */, depth)
}

func (u *unpacker) noteDropped(filter *fileFilter, part Part) {
	for _, name := range firstN(filter.dropped, maxListed) {
		u.notes = append(u.notes, fmt.Sprintf("The folder %q was left out, because the submission is too large with it.", path.Join(part.Label, name)))
	}
}

// addPart records a copied [Part], and unpacks the archives in it. If unwrap is true and the Part's folder
// holds only one file, the Part is changed to refer to that file. A file given directly can be recognized
// as a script even if it has no extension. The depth is the number of archives around the Part's files.
func (u *unpacker) addPart(part Part, unwrap bool, depth int) error {
	root := part.Path
	archives, txtSources, err := u.cleanCopy(part)
	if err == nil && len(txtSources) > 0 {
		part.renamedPath, err = u.copyRenamed(root, txtSources)
	}
	if err != nil {
		return err
	}
	if unwrap {
		part.Path, part.renamedPath = onlyFile(root), onlyFile(part.renamedPath)
	}
	u.parts = append(u.parts, part)
	for _, name := range archives {
		inner := Part{Label: path.Join(part.Label, name), upload: part.upload}
		if err := u.recordRefusal(inner.Label, u.openArchive(filepath.Join(root, name), inner, depth+1)); err != nil {
			return err
		}
	}
	return nil
}

// onlyFile returns the file in a folder that holds nothing else, and otherwise the folder.
func onlyFile(folder string) string {
	if entries, _ := os.ReadDir(folder); len(entries) == 1 && entries[0].Type().IsRegular() {
		return filepath.Join(folder, entries[0].Name())
	}
	return folder
}
