//go:build !linux

package runner

import (
	"context"
	"fmt"
)

// openLevel returns a Runner for options.Level. The strongest level on this system is LevelLimits, which limits the
// resources of a process group or, on Windows, of a Job Object. The higher levels exist only on Linux.
func openLevel(_ context.Context, options Options) (Runner, error) {
	level, why := LevelLimits, whyNoSandbox
	if options.Level == LevelNone {
		level, why = LevelNone, "demanded"
	} else if options.Level != LevelAuto && options.Level != LevelLimits {
		return nil, fmt.Errorf("confinement %s is not available: %s", options.Level, why)
	}
	return newPlainRunner(options, Confinement{Level: level, Why: why, NotEnforced: notEnforced(level)})
}
