package mirror

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"golang.org/x/sync/errgroup"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/students"
	"isrgrade/internal/osfile"
)

const (
	maxDownloads = 4 // at a time
	maxReadings  = 3 // of a class whose files change during the download
)

// A Source is the assignment that a mirror copies.
type Source struct {
	Client    *moodle.Client
	Address   moodle.Address
	Worksheet Worksheet // the zero value if there is none
	// Progress is called before the first submission is downloaded, and after each. The calls do not overlap.
	Progress func(done, all int)
}

// Update brings the mirror in dir up to date, and downloads only the submissions that have changed. After an error, the
// mirror keeps its index, and the next call goes on where this one has stopped.
func Update(ctx context.Context, dir string, from Source, earlier Earlier) (err error) {
	for reading := 1; reading <= maxReadings; reading++ {
		if err = from.update(ctx, dir, earlier, reading == maxReadings); !errors.Is(err, moodle.ErrFileChanged) {
			break
		}
	}
	return err
}

func (from Source) update(ctx context.Context, dir string, earlier Earlier, isLastReading bool) error {
	class, err := from.Client.Class(ctx, from.Address.Module)
	if err != nil {
		return err
	}
	earlier.RecallNumbers(class)
	if err := earlier.checkLinks(class); err != nil {
		return err
	}
	dates, causes, err := from.Client.DueDates(ctx, class.Assignment, class.Students...)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	r := reading{class: class, dates: dates, now: time.Now(), worksheet: from.Worksheet}
	if last, err := Read(dir); err == nil { // The first reading has no index yet.
		r.lastSaved = last.WorksheetSaved
	}
	d, err := from.fetch(ctx, dir, r, earlier, isLastReading)
	if err != nil {
		return err
	}
	d.Notes = append(d.Notes, d.dueNotes(causes)...)
	if err := osfile.WriteFile(filepath.Join(dir, RosterFile), d.roster, 0o600); err != nil {
		return err
	}
	if err := d.write(dir); err != nil {
		return err
	}
	return d.removeOthers(dir)
}

// fetch downloads what has changed, and describes the class. If Moodle refuses the files of only some submissions,
// their authors are listed as students without a program. A missing file is such a refusal only in the last reading.
func (from Source) fetch(
	ctx context.Context, dir string, r reading, earlier Earlier, isLastReading bool,
) (*description, error) {
	d := r.describe(earlier)
	refusals, err := from.downloadChanged(ctx, dir, d)
	if err != nil {
		return nil, err
	}
	for i, s := range r.class.Students {
		id, _ := earlier.place(r.class, s)
		err := refusals[id]
		mayHaveChanged := errors.Is(err, moodle.ErrFileChanged) && !isLastReading
		if mayHaveChanged || err != nil && len(refusals) == len(d.Submissions) {
			return nil, fmt.Errorf("download the submission of %q: %w", s.FullName, err)
		}
		r.class.Students[i].Refusal = cmp.Or(err, s.Refusal)
	}
	if len(refusals) > 0 {
		d = r.describe(earlier)
	}
	d.Address = from.Address.String()
	return d, nil
}

// downloadChanged returns, by id, why Moodle does not give the files of some submissions.
func (from Source) downloadChanged(ctx context.Context, dir string, d *description) (map[string]error, error) {
	marker := func(s students.Student) string { return from.Address.String() + " " + s.Version.Moodle }
	changed := slices.DeleteFunc(slices.Clone(d.Submissions), func(s students.Student) bool {
		stored, _ := os.ReadFile(markerOf(dir, s.Program)) // what cannot be read is downloaded again
		return string(stored) == marker(s) && isWhole(filepath.Join(dir, s.Program), d.files[s.Program])
	})
	from.Progress(0, len(changed))
	group, groupCtx := errgroup.WithContext(ctx)
	group.SetLimit(maxDownloads)
	var mutex sync.Mutex
	done, refusals := 0, map[string]error{}
	for _, s := range changed {
		group.Go(func() error {
			err := from.download(groupCtx, dir, s.Program, d.files[s.Program], marker(s))
			mutex.Lock()
			defer mutex.Unlock()
			if moodle.IsRefusal(err) {
				refusals[s.ID] = err
			} else if err != nil {
				return fmt.Errorf("download the submission %q: %w", s.Person().Label(), err)
			}
			done++
			from.Progress(done, len(changed))
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return refusals, ctx.Err()
}

// isWhole reports whether a folder has as many files and bytes as were handed in.
func isWhole(folder string, files []moodle.File) bool {
	count, size := 0, int64(0)
	err := filepath.Walk(folder, func(_ string, info fs.FileInfo, err error) error {
		if err == nil && !info.IsDir() {
			count++
			size += info.Size()
		}
		return err
	})
	return err == nil && count == len(files) && size == sizeOf(files)
}

// download replaces the folder of one submission, once all of its files have arrived.
func (from Source) download(ctx context.Context, dir, name string, files []moodle.File, marker string) (err error) {
	contents := make([][]byte, len(files))
	for i, file := range files {
		if contents[i], err = from.Client.Download(ctx, file); err != nil {
			return err
		}
	}
	folder := filepath.Join(dir, name)
	if err := osfile.RemoveIfExists(markerOf(dir, name)); err != nil {
		return err
	}
	if err := errors.Join(os.RemoveAll(folder), os.Mkdir(folder, 0o700)); err != nil {
		return err
	}
	if err := writeFiles(folder, files, contents); err != nil {
		return err
	}
	return os.WriteFile(markerOf(dir, name), []byte(marker), 0o600)
}

// writeFiles stores each file under its own path if that is safe and possible, and otherwise under a numbered name.
func writeFiles(folder string, files []moodle.File, contents [][]byte) error {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return err
	}
	defer root.Close()
	for i, file := range files {
		err := create(root, strings.TrimPrefix(file.Folder, "/")+file.Name, contents[i])
		for number := 1; err != nil && number <= len(files); number++ { // another file may have that name too
			err = create(root, fmt.Sprintf("%d-%s", number, safeName(file.Name)), contents[i])
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// create writes a new file. The name must be relative, and have no element such as "..".
func create(root *os.Root, name string, content []byte) error {
	const maxPath = 512
	local, err := filepath.Localize(name)
	if err != nil || len(name) > maxPath {
		return fs.ErrInvalid
	}
	if err := root.MkdirAll(filepath.Dir(local), 0o700); err != nil {
		return err
	}
	file, err := root.OpenFile(local, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	_, err = file.Write(content)
	if err = errors.Join(err, file.Close()); err != nil {
		return errors.Join(err, root.Remove(local))
	}
	return nil
}

// safeName returns a short name that every system allows, with the same extension.
func safeName(name string) string {
	const maxStem, maxExtension = 120, 12 // bytes
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || strings.ContainsRune(`/\:*?"<>|`, r) {
			return -1
		}
		return r
	}, name)
	if len(name) <= maxStem+maxExtension {
		return name
	}
	extension := path.Ext(name)
	return strings.ToValidUTF8(name[:maxStem]+extension[:min(len(extension), maxExtension)], "")
}

// removeOthers removes the submissions that Moodle no longer has. It touches nothing that it did not download.
func (d *description) removeOthers(dir string) error {
	markers, err := fs.Glob(os.DirFS(dir), ".?*_assignsubmission_file"+markerSuffix)
	for _, marker := range markers {
		if name := strings.TrimSuffix(marker[1:], markerSuffix); d.files[name] == nil {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, name)), os.Remove(markerOf(dir, name)))
		}
	}
	return err
}
