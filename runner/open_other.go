//go:build unix && !linux

package runner

import "runtime"

// whyNoSandbox is the reason why the levels above LevelLimits are not available.
const whyNoSandbox = runtime.GOOS + " has neither Landlock nor namespaces; use Linux, or a Linux virtual machine"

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
