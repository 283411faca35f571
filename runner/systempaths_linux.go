package runner

import (
	"os"
	"path/filepath"

	"isrgrade/internal/lists"
	"isrgrade/internal/osfile"
)

// SystemPaths returns what every program may read and execute: system programs, libraries, and
// the few settings that loaders and runtimes need. None holds user data or secrets.
func SystemPaths() []string {
	return []string{
		"/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32",
		"/nix/store", "/gnu/store",
		"/etc/ld.so.cache", "/etc/ld.so.conf", "/etc/ld.so.conf.d",
		"/etc/alternatives", "/etc/localtime", "/etc/timezone",
		"/etc/ssl/openssl.cnf", "/etc/pki/tls/openssl.cnf", "/etc/crypto-policies",
		"/etc/java", "/etc/java-8-openjdk", "/etc/java-11-openjdk", "/etc/java-17-openjdk",
		"/etc/java-21-openjdk", "/etc/java-25-openjdk",
		"/sys/devices/system/cpu", "/sys/kernel/mm/transparent_hugepage",
	}
}

// installedGraders returns the real paths of this executable, and of each isrgrade on PATH or in a system folder of
// programs. They know the right answers, so programs must not reach them. The command itself is left out, because a
// user may check "isrgrade expect" on purpose.
func installedGraders(options Options, command string) (graders []string) {
	const systemFolders = "/usr/local/bin:/usr/local/sbin:/usr/bin:/usr/sbin:/bin:/sbin:"
	candidates := []string{"/proc/self/exe", options.Executable}
	for _, folder := range filepath.SplitList(systemFolders + os.Getenv("PATH")) {
		candidates = append(candidates, filepath.Join(folder, "isrgrade"))
	}
	for _, candidate := range candidates {
		file, err := filepath.EvalSymlinks(candidate)
		if err == nil && osfile.IsFile(file) && !osfile.SameFile(file, command) {
			graders = lists.AppendNew(graders, file)
		}
	}
	return graders
}

// publicProcFiles returns the files in /proc that runtimes read and that reveal nothing about
// other processes. LevelFull mounts its own /proc instead.
func publicProcFiles() []string {
	return []string{
		"/proc/cpuinfo", "/proc/meminfo", "/proc/stat", "/proc/version", "/proc/filesystems", "/proc/uptime",
		"/proc/sys/kernel/osrelease", "/proc/sys/kernel/random", "/proc/sys/vm/overcommit_memory",
		"/proc/sys/vm/max_map_count", "/proc/sys/kernel/threads-max", "/proc/sys/kernel/pid_max",
	}
}

// deviceFiles returns the devices that every program may read and write. /dev/zero is excluded, because a shared
// mapping of it is memory that counts toward no process, and so would escape the memory limit.
func deviceFiles() []string {
	return []string{"/dev/null", "/dev/full", "/dev/random", "/dev/urandom"}
}
