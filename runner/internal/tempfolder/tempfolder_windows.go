package tempfolder

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

// lock does nothing on Windows, where a folder that is held open cannot be removed. Instead, a folder
// counts as in use while the process ID in its name is running. If the ID was reused, the folder
// merely stays a little longer.
func lock(string) (*os.File, error) { return nil, nil }

func unlock(*os.File) error { return nil }

func removeIfAbandoned(path string, pid int) {
	if !isRunning(pid) {
		_ = RemoveAll(path)
	}
}

// isRunning reports whether a process may still be running.
func isRunning(pid int) bool {
	process, err := windows.OpenProcess(windows.SYNCHRONIZE, false, uint32(pid))
	if err != nil {
		return !errors.Is(err, windows.ERROR_INVALID_PARAMETER)
	}
	defer windows.CloseHandle(process)
	event, _ := windows.WaitForSingleObject(process, 0)
	return event != windows.WAIT_OBJECT_0
}
