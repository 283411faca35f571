package program

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/fsnotify/fsnotify"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain"
)

// settleTime is how long a file must stay unchanged to count as saved. The delay is needed because editors
// write a file in several steps.
const settleTime = 150 * time.Millisecond

// pollInterval is how often the files are examined for changes that send no event, such as those in a
// Windows folder under WSL.
const pollInterval = 500 * time.Millisecond

// Watch returns a channel that receives nil each time a file of the submission is saved. The channel is
// closed when ctx ends, or after it has delivered an error.
func Watch(ctx context.Context, submission toolchain.Submission) (<-chan error, error) {
	watcher, err := fsnotify.NewWatcher()
	if err != nil {
		return nil, fmt.Errorf("watch files: %w", err)
	}
	watched := watchedFiles{watcher: watcher, files: map[string]bool{}}
	for _, path := range append([]string{submission.Path}, submission.Command...) {
		if err := watched.add(path); err != nil {
			return nil, errors.Join(err, watcher.Close())
		}
	}
	if len(watcher.WatchList()) == 0 {
		return nil, errors.Join(usage.Errorf("--watch: %s names no file or folder to watch", Name(submission)), watcher.Close())
	}
	saved := make(chan error, 1)
	go watched.run(ctx, watched.versions(), saved)
	return saved, nil
}

// watchedFiles watches single files and whole folders. For a single file it watches the containing
// folder, because many editors save by replacing the file, which would end a watch on the file itself.
type watchedFiles struct {
	watcher *fsnotify.Watcher
	files   map[string]bool
	folders []string
}

// add watches a file or a folder. It ignores a path that is neither.
func (w *watchedFiles) add(path string) error {
	info, err := os.Stat(path)
	if path == "" || err != nil {
		return nil // the check itself reports a missing program
	}
	if !info.IsDir() {
		w.files[filepath.Clean(path)] = true
		return w.watchFolder(filepath.Dir(path))
	}
	w.folders = append(w.folders, filepath.Clean(path))
	return filepath.WalkDir(path, func(folder string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || !entry.IsDir():
			return nil // skip files, and folders that cannot be read
		case folder != path && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir // skip hidden folders such as .git
		}
		return w.watchFolder(folder)
	})
}

func (w *watchedFiles) watchFolder(folder string) error {
	if err := w.watcher.Add(folder); err != nil {
		return fmt.Errorf("watch %s: %w", folder, err)
	}
	return nil
}

// isAffectedBy reports whether an event changes a watched file.
func (w *watchedFiles) isAffectedBy(event fsnotify.Event) bool {
	name := filepath.Clean(event.Name)
	base := filepath.Base(name)
	switch {
	case event.Op == fsnotify.Chmod:
		return false
	case w.files[name]:
		return true
	case strings.HasPrefix(base, ".") || strings.HasSuffix(base, "~") || strings.HasSuffix(base, ".swp"):
		return false // an editor's temporary file
	}
	// A watched source file may import other source files in its folder, so a change of those counts too.
	for file := range w.files {
		if filepath.Dir(file) == filepath.Dir(name) && toolchain.IsSource(file) && toolchain.IsSource(name) {
			return true
		}
	}
	for _, folder := range w.folders {
		if strings.HasPrefix(name, folder+string(filepath.Separator)) || folder == "." {
			return true
		}
	}
	return false
}

// fileVersion is the size and the modification time of a file. Polling compares them to notice a change without reading the
// file.
type fileVersion struct{ size, modified int64 }

// versions returns the current version of each watched file.
func (w *watchedFiles) versions() map[string]fileVersion {
	found := map[string]fileVersion{}
	for file := range w.files {
		w.addVersions(found, filepath.Dir(file), false /* recursive */)
	}
	for _, folder := range w.folders {
		w.addVersions(found, folder, true /* recursive */)
	}
	return found
}

func (w *watchedFiles) addVersions(found map[string]fileVersion, folder string, recursive bool) {
	entries, _ := os.ReadDir(folder) // the files of an unreadable folder count as removed
	for _, entry := range entries {
		name := filepath.Join(folder, entry.Name())
		switch {
		case !w.isAffectedBy(fsnotify.Event{Name: name, Op: fsnotify.Write}): // not watched
		case !entry.IsDir():
			if info, err := os.Stat(name); err == nil && !info.IsDir() {
				found[name] = fileVersion{info.Size(), info.ModTime().UnixNano()}
			}
		case recursive && !osfile.IsOptionalFolder(entry.Name()) && !osfile.TreeOnDisk(folder).IsGenerated(entry.Name()):
			// Descend, except into folders that tools create, such as node_modules, which are too large to poll.
			w.addVersions(found, name, recursive)
		}
	}
}

// run sends to saved once the files have changed and then stayed unchanged for settleTime. It notices
// changes by events, and by comparing the files with the known versions.
func (w *watchedFiles) run(ctx context.Context, known map[string]fileVersion, saved chan<- error) {
	defer close(saved)
	// The watcher writes nothing, so an error from closing it can be ignored.
	defer func() { _ = w.watcher.Close() }()
	debounce := time.NewTimer(settleTime)
	debounce.Stop()
	poll := time.NewTicker(pollInterval)
	defer poll.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case err := <-w.watcher.Errors:
			saved <- fmt.Errorf("watch files: %w", err)
			return
		case event := <-w.watcher.Events:
			if info, err := os.Stat(event.Name); err == nil && info.IsDir() && event.Has(fsnotify.Create) && len(w.folders) > 0 {
				// Ignore an error, because the new folder may already have been removed.
				_ = w.watchFolder(event.Name)
			}
			if w.isAffectedBy(event) {
				debounce.Reset(settleTime)
			}
		case <-poll.C:
			if now := w.versions(); !maps.Equal(known, now) {
				known = now
				debounce.Reset(settleTime)
			}
		case <-debounce.C:
			known = w.versions() // so that the next poll does not report this save again
			select {
			case saved <- nil:
			default: // an earlier save is still pending
			}
		}
	}
}
