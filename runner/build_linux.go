package runner

import (
	"math"
	"strings"

	"isrgrade/runner/internal/diskusage"
)

// maxBuiltEntries limits the number of files and folders that a build may create. For comparison, a
// compiler's cache of its standard library has a few thousand files.
const maxBuiltEntries = 1 << 18

// buildFolders are the folders of Spec.Write, to which a compiler writes. Unlike a program's temporary
// folders, they are on disk at every confinement level, may already hold files, and outlive the run.
type buildFolders struct {
	paths  []string
	before diskusage.Usage // the disk usage at the start of the run
}

// newBuildFolders returns the folders of config.Spec.Write. It omits a folder that is inside another,
// so that no file is counted twice.
func newBuildFolders(config sandboxConfig) buildFolders {
	var b buildFolders
	for _, path := range config.Spec.Write { // sorted, so parents come first
		if !b.hold(path) {
			b.paths = append(b.paths, path)
		}
	}
	return b
}

func (b buildFolders) hold(path string) bool {
	for _, outer := range b.paths {
		if strings.HasPrefix(path, outer+"/") {
			return true
		}
	}
	return false
}

// outgrown reports whether the folders have grown by more than the limits allow.
func (b buildFolders) outgrown(now diskusage.Usage, limits Limits) bool {
	return now.Bytes-b.before.Bytes > limits.Scratch || now.Entries-b.before.Entries > maxBuiltEntries
}

func (s *supervisor) measureBuildBefore() (err error) {
	if len(s.built.paths) > 0 {
		s.built.before, err = s.monitor.usage(math.MaxInt, s.built.paths...)
	}
	return err
}

func (s *supervisor) checkBuild(unlinked int64) (Ending, error) {
	if len(s.built.paths) == 0 {
		return Exited, nil
	}
	now, err := s.monitor.usage(s.built.before.Entries+maxBuiltEntries, s.built.paths...)
	now.Bytes += unlinked
	if err == nil && s.built.outgrown(now, s.config.Limits) {
		return ScratchLimit, nil
	}
	return Exited, err
}

// checkBuildAtEnd checks the size of the build folders once more after the run, because files written
// since the last periodic check would otherwise stay on disk uncounted.
func (s *supervisor) checkBuildAtEnd(r *report) error {
	if r.Stopped != Exited {
		return nil
	}
	ending, err := s.checkBuild(0)
	r.Stopped = ending
	return err
}
