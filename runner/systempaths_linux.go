package runner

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
