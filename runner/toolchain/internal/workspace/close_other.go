//go:build !linux

package workspace

import "os"

// closeProgram closes a file that was just written. Only Linux needs more than that before the file can be executed.
func closeProgram(out *os.File) error { return out.Close() }
