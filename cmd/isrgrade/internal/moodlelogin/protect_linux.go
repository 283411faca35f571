package moodlelogin

import (
	"golang.org/x/sys/unix"

	"isrgrade/runner"
)

// canHide reports whether the sandbox can keep programs from the file of the tokens.
func canHide() bool { return !reachesTokens(runner.SystemPaths()) }

// closeMemory keeps the user's other processes from reading this one's memory, which may hold a token or a password.
// It does not stop root.
func closeMemory() error { return unix.Prctl(unix.PR_SET_DUMPABLE, 0, 0, 0, 0) }
