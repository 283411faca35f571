//go:build unix

package runner

import (
	"fmt"
	"time"
)

const openFiles = 1024

// shellLimits returns a shell command that lowers its own resource limits and then execs argv. These
// limits are only a backstop, since [groupWatch] also measures the running program. A limit that the
// system refuses is therefore skipped. The usual reason for a refusal is that a lower limit is already
// in force.
func shellLimits(argv []string, limits Limits) []string {
	const blockSize = 512 // the unit of ulimit -f, in bytes
	seconds := int64((limits.CPU + time.Second - 1) / time.Second)
	script := fmt.Sprintf(`umask 022; { ulimit -c 0; ulimit -t %d; ulimit -f %d; ulimit -n %d; } 2>/dev/null; exec "$@"`,
		seconds+1, limits.fileSize()/blockSize+1, openFiles)
	return append([]string{"/bin/sh", "-c", script, "sh"}, argv...)
}
