package runner

import (
	"slices"

	"golang.org/x/sys/unix"

	"isrgrade/runner/internal/processtree"
	"isrgrade/runner/internal/tempfolder"
)

// heldResources measures the resources of the program that appear neither in its resident memory nor
// in its folders: pipe and socket buffers, and deleted files that still take up disk space. A deleted
// file that is open counts with its size. The size of a deleted file that is only mapped into memory
// cannot be read, so such a file counts with the largest size allowed. Files on a size-limited tmpfs are
// not counted, because the tmpfs enforces its own limit.
func (s *supervisor) heldResources(pids []int) processtree.Held {
	folders := s.foldersOnDisk()
	held := processtree.HeldBy(pids, devicesOf(folders))
	// Reading the memory maps is slow, so it is skipped if the program cannot have created a file on disk.
	if len(s.buildFolders.paths) > 0 || len(folders) > 0 && !s.scratchSnapshot.IsUnchanged() {
		held.UnlinkedBytes += int64(held.CountMappedOnly(pids, folders)) * s.config.Limits.fileSize()
	}
	return held
}

// foldersOnDisk returns the folders on disk that the program may write to. Its temporary working folder
// (Scratch) is one of them, except at LevelFull, the strongest confinement, where that is a tmpfs.
func (s *supervisor) foldersOnDisk() []string {
	if s.config.Level == LevelFull {
		return s.buildFolders.paths
	}
	return append(slices.Clone(s.buildFolders.paths), s.config.Scratch)
}

// devicesOf returns the set of devices that hold the folders. It skips folders that a program has
// removed.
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

// tmpfsBytes returns the bytes in the program's tmpfs folders, which no process's resident
// size includes.
func (s *supervisor) tmpfsBytes() (int64, error) {
	if s.config.Level != LevelFull {
		return 0, nil
	}
	var sum int64
	for _, folder := range s.config.Writable {
		used, _, err := tempfolder.FileSystemUsage(folder)
		if err != nil {
			return 0, err
		}
		sum += used
	}
	return sum, nil
}
