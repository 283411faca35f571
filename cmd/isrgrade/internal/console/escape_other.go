//go:build !windows

package main

// enableEscapeSequences does nothing: only Windows consoles need it.
func enableEscapeSequences() {}
