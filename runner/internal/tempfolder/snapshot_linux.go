package tempfolder

import (
	"fmt"
	"time"

	"golang.org/x/sys/unix"
)

// Snapshot records the state of folders, to detect whether a program changed them.
type Snapshot struct {
	folders []string
	before  []folderState
}

// folderState holds the attributes of a folder that a program could change, and so use to pass
// information to the next program. Adding or removing an entry updates ctime, which cannot be set
// back.
type folderState struct {
	inode               uint64
	mode                uint32
	links               uint64
	size                int64
	atime, mtime, ctime unix.Timespec
}

// NewSnapshot records the state of the folders. File timestamps come from a coarse clock, so
// NewSnapshot waits until that clock has advanced. Any later change then gets a different timestamp.
func NewSnapshot(folders []string) (Snapshot, error) {
	s := Snapshot{folders: folders}
	for _, folder := range s.folders {
		state, err := stateOf(folder)
		if err != nil {
			return Snapshot{}, fmt.Errorf("stat a scratch folder: %w", err)
		}
		s.before = append(s.before, state)
		if err := waitPast(state.ctime); err != nil {
			return Snapshot{}, err
		}
	}
	return s, nil
}

func waitPast(moment unix.Timespec) error {
	for {
		var now unix.Timespec
		if err := unix.ClockGettime(unix.CLOCK_REALTIME_COARSE, &now); err != nil {
			return fmt.Errorf("read the clock: %w", err)
		}
		if now.Nano() > moment.Nano() {
			return nil
		}
		time.Sleep(time.Millisecond)
	}
}

func stateOf(folder string) (folderState, error) {
	var stat unix.Stat_t
	err := unix.Lstat(folder, &stat)
	return folderState{
		inode: stat.Ino, mode: stat.Mode, links: uint64(stat.Nlink), size: stat.Size,
		atime: stat.Atim, mtime: stat.Mtim, ctime: stat.Ctim,
	}, err
}

// IsUnchanged reports whether the folders are as they were recorded.
func (s Snapshot) IsUnchanged() bool {
	for i, folder := range s.folders {
		if now, err := stateOf(folder); err != nil || now != s.before[i] {
			return false
		}
	}
	return true
}
