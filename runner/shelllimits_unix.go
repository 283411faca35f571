//go:build unix

package runner

import (
	"fmt"
	"time"
)

// maxOpenFiles is the number of descriptors that a process may have open.
const maxOpenFiles = 1024

// shellLimits returns a shell command that lowers its own resource limits and then execs argv. These
// limits are only a backstop, since [groupWatch] also measures the running program. A limit that the
// system refuses is therefore skipped. The usual reason for a refusal is that a lower limit is already
// in force.
func shellLimits(argv []string, limits Limits) []string {
	// The unit of ulimit -f is 512 bytes, but 1024 in bash 3, which is the sh of macOS.
	const unit = `case $BASH_VERSION in 3.*) unit=1024;; *) unit=512;; esac; `
	seconds := int64((limits.CPU + time.Second - 1) / time.Second)
	script := unit + fmt.Sprintf(`umask 022; { ulimit -c 0; ulimit -t %d; ulimit -f $((%d / unit + 1)); ulimit -n %d; } 2>/dev/null; exec "$@"`,
		seconds+1, limits.fileSize(), maxOpenFiles)
	return append([]string{"/bin/sh", "-c", script, "sh"}, argv...)
}
