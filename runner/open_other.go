//go:build unix && !linux

package runner

import (
	"context"
	"fmt"
	"runtime"
)

// openLevel returns a Runner for options.Level. The strongest level on this system is LevelLimits,
// which limits the resources of a process group. The higher levels exist only on Linux.
func openLevel(_ context.Context, options Options) (Runner, error) {
	why := fmt.Sprintf("%s has neither Landlock nor namespaces; use Linux, or a Linux virtual machine", runtime.GOOS)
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
		"signals to other processes of the same user, and inspecting them",
		"number of threads", "size of the scratch folder as a whole",
		"processes that leave the program's process group",
	}
	if level == LevelNone {
		missing = append(missing, "CPU time, memory and number of processes while the program runs", "size of files")
	}
	return missing
}

// RunSupervisorIfAsked does nothing on this system, which has no sandbox supervisor.
func RunSupervisorIfAsked() {}
