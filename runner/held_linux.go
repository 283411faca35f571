package runner

import (
	"slices"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/diskusage"
	"isrgrade/runner/internal/processtree"
)

// held measures what the program holds outside resident memory and folders. On disk, unlinked
// files count: open ones by their size, and those that are only mapped at the maximum file
// size. A size-limited file system accounts for its own.
func (s *supervisor) held(pids []int) (processtree.Held, error) {
	folders := s.foldersOnDisk()
	var held processtree.Held
	err := s.monitor.do(func() error {
		held = processtree.HeldBy(pids, devicesOf(folders))
		if len(s.built.paths) > 0 || len(folders) > 0 && !s.snapshot.IsUnchanged() {
			held.Unlinked += int64(held.MappedOnly(pids, folders)) * s.config.Limits.fileSize()
		}
		return nil
	})
	return held, err
}

func (s *supervisor) foldersOnDisk() []string {
	if s.config.Level == LevelFull {
		return s.built.paths
	}
	return append(slices.Clone(s.built.paths), s.config.Scratch)
}

// devicesOf leaves out folders that a program has removed.
func devicesOf(folders []string) map[uint64]bool {
	devices := make(map[uint64]bool)
	for _, folder := range folders {
		var stat unix.Stat_t
		if unix.Stat(folder, &stat) == nil {
			devices[uint64(stat.Dev)] = true
		}
	}
	return devices
}

// memoryFiles returns the bytes in the program's tmpfs folders, which no process's resident
// size includes.
func (s *supervisor) memoryFiles() (int64, error) {
	if s.config.Level != LevelFull {
		return 0, nil
	}
	var sum int64
	for _, folder := range s.config.Writable {
		used, _, err := diskusage.FileSystem(folder)
		if err != nil {
			return 0, err
		}
		sum += used
	}
	return sum, nil
}
