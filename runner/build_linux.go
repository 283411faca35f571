package runner

import (
	"fmt"
	"math"
	"strings"

	"isrgrade/runner/internal/tempfolder"
)

// This file limits what a compiler writes to disk. It runs in the supervisor, the process that watches a
// confined program.

// maxBuildEntries limits the number of files and folders that a build may create. For comparison, a
// compiler's cache of its standard library has a few thousand files.
const maxBuildEntries = 1 << 18

// buildFolders are the folders of Spec.Write, to which a compiler writes. Unlike a program's temporary
// folders, they are on disk at every confinement level, may already hold files, and outlive the run.
type buildFolders struct {
	paths  []string
	before tempfolder.DiskUsage // the disk usage at the start of the run
}

// newBuildFolders returns the folders of config.Spec.Write. It omits a folder that is inside another,
// so that no file is counted twice.
func newBuildFolders(config sandboxConfig) buildFolders {
	var b buildFolders
	for _, path := range config.Spec.Write { // sorted, so parents come first
		if !b.contains(path) {
			b.paths = append(b.paths, path)
		}
	}
	return b
}

// contains reports whether path is inside one of the folders.
func (b buildFolders) contains(path string) bool {
	for _, outer := range b.paths {
		if strings.HasPrefix(path, outer+"/") {
			return true
		}
	}
	return false
}

// grewTooMuch reports whether the folders have grown by more than the limits allow.
func (b buildFolders) grewTooMuch(now tempfolder.DiskUsage, limits Limits) bool {
	return now.Bytes-b.before.Bytes > limits.Scratch || now.Entries-b.before.Entries > maxBuildEntries
}

// diskUsage returns the total disk usage of folders. It stops measuring a folder once it has seen more
// than maxEntries entries there.
func diskUsage(maxEntries int, folders ...string) (tempfolder.DiskUsage, error) {
	var sum tempfolder.DiskUsage
	for _, folder := range folders {
		used, err := tempfolder.Measure(folder, maxEntries)
		if err != nil {
			return sum, fmt.Errorf("measure what programs write: %w", err)
		}
		sum.Bytes += used.Bytes
		sum.Entries += used.Entries
	}
	return sum, nil
}

func (s *supervisor) recordBuildUsage() error {
	if len(s.buildFolders.paths) == 0 {
		return nil
	}
	return s.monitor.runUnrestricted(func() (err error) {
		s.buildFolders.before, err = diskUsage(math.MaxInt, s.buildFolders.paths...)
		return err
	})
}

// checkBuild returns ScratchLimit if a compiler has added more to the folders of Spec.Write than Limits.Scratch allows.
// The argument unlinked is the size in bytes of the deleted files that are still open, which count too.
func (s *supervisor) checkBuild(unlinked int64) (Ending, error) {
	if len(s.buildFolders.paths) == 0 {
		return withinLimits, nil
	}
	now, err := diskUsage(s.buildFolders.before.Entries+maxBuildEntries, s.buildFolders.paths...)
	now.Bytes += unlinked
	if err == nil && s.buildFolders.grewTooMuch(now, s.config.Limits) {
		return ScratchLimit, nil
	}
	return withinLimits, err
}

// checkBuildAtEnd checks the size of the build folders once more after the run, because files written
// since the last periodic check would otherwise stay on disk uncounted.
func (s *supervisor) checkBuildAtEnd(r *runReport) error {
	if r.Stopped != withinLimits || len(s.buildFolders.paths) == 0 {
		return nil
	}
	return s.monitor.runUnrestricted(func() (err error) {
		r.Stopped, err = s.checkBuild(0) // no process is left to hold a deleted file open
		return err
	})
}
