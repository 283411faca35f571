//go:build !windows

package console

// EnableEscapeSequences does nothing: only Windows consoles need it.
func EnableEscapeSequences() {}
