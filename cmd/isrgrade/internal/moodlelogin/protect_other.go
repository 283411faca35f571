//go:build !linux

package moodlelogin

// canHide returns false, since only the sandbox of Linux protects files.
func canHide() bool { return false }

// closeMemory does nothing on this system.
func closeMemory() error { return nil }
