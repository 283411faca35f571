package console

import (
	"golang.org/x/sys/windows"
)

// EnableEscapeSequences makes the console interpret ANSI escape sequences on standard error, which the
// progress line needs. The color package does the same for standard output.
func EnableEscapeSequences() {
	var mode uint32
	if windows.GetConsoleMode(windows.Stderr, &mode) == nil {
		_ = windows.SetConsoleMode(windows.Stderr, mode|windows.ENABLE_PROCESSED_OUTPUT|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING)
	}
}
