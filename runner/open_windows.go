package runner

// whyNoSandbox is the reason why the levels above LevelLimits are not available.
const whyNoSandbox = "isrgrade cannot confine programs on Windows; use WSL 2 or Linux"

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
