package runner

import (
	"context"
	"fmt"
)

// openLevel returns a Runner for options.Level. The strongest level on Windows is LevelLimits, which
// limits resources with a Job Object. The higher levels exist only on Linux.
func openLevel(_ context.Context, options Options) (Runner, error) {
	const why = "isrgrade cannot confine programs on Windows; use WSL 2 or Linux"
	switch options.Level {
	case LevelNone:
		return newPlainRunner(options, Confinement{Level: LevelNone, Why: "demanded", NotEnforced: notEnforced(LevelNone)})
	case LevelAuto, LevelLimits:
		return newPlainRunner(options, Confinement{Level: LevelLimits, Why: why, NotEnforced: notEnforced(LevelLimits)})
	}
	return nil, fmt.Errorf("confinement %s is not available: %s", options.Level, why)
}

func notEnforced(level Level) []string {
	missing := []string{
		"reading and writing the user's other files", "network",
		"access to other processes of the same user", "number of threads", "size of files",
	}
	if level == LevelNone {
		missing = append(missing, "CPU time while the program runs", "memory", "number of processes")
	}
	return missing
}

// RunSupervisorIfAsked does nothing on this system, which has no sandbox supervisor.
func RunSupervisorIfAsked() {}
