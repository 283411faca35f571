package tempfolder

import (
	"errors"
	"os"
	"strings"
	"unicode"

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

// forAnyCodePage returns a path for folder that can be written in any Windows code page. Java and gcc read their
// arguments in the system's code page, which may lack some letters of the path. So if the path has non-ASCII letters,
// forAnyCodePage returns its short (8.3) form, provided that the volume keeps such names.
func forAnyCodePage(folder string) string {
	if !strings.ContainsFunc(folder, func(r rune) bool { return r > unicode.MaxASCII }) {
		return folder
	}
	short := make([]uint16, windows.MAX_PATH)
	size, err := windows.GetShortPathName(windows.StringToUTF16Ptr(folder), &short[0], uint32(len(short)))
	if err != nil || int(size) > len(short) {
		return folder
	}
	return windows.UTF16ToString(short)
}
