package restrict

import (
	seccomp "github.com/elastic/go-seccomp-bpf"
	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/sys/unix"
)

// deniedCalls are the system calls that the seccomp filter fails with EPERM. They are grouped by reason.
var deniedCalls = [][]string{
	networkCalls, hiddenMemoryCalls, watchCalls, otherProcessCalls, sharedObjectCalls, mountCalls, machineCalls, kernelCalls, ownerCalls,
}

var (
	// Creating a socket is denied, because a program may communicate only through stdin and stdout. The call socketpair
	// stays allowed, because its sockets have no address and are connected only to each other.
	networkCalls = []string{"socket"}

	// These calls could hide memory from the memory limit. sendmsg and sendmmsg can pass a file descriptor through a
	// socket. While in transit, the descriptor belongs to no process, so the memory behind it is not counted.
	// setsockopt can enlarge a socket's buffers, and that extra memory is not counted either.
	hiddenMemoryCalls = []string{"sendmsg", "sendmmsg", "setsockopt"}

	// File system watches would reveal activity in files that the program may not read.
	watchCalls = []string{"inotify_init", "inotify_init1", "inotify_add_watch", "fanotify_init", "fanotify_mark"}

	// These calls inspect or control other processes of the same user, which include the grader and
	// the sandbox's supervisor process.
	otherProcessCalls = []string{
		"ptrace", "process_vm_readv", "process_vm_writev", "process_madvise", "process_mrelease",
		"kcmp", "pidfd_getfd", "get_robust_list", "migrate_pages", "move_pages",
		"sched_setparam", "sched_setattr", "setpriority", "ioprio_set",
	}

	// These calls use System V and POSIX IPC objects. Such objects outlive their process, and their memory does not
	// count toward the memory limit.
	sharedObjectCalls = []string{
		"shmget", "shmat", "shmctl", "shmdt", "semget", "semop", "semctl", "semtimedop",
		"msgget", "msgsnd", "msgrcv", "msgctl", "mq_open", "mq_unlink",
	}

	mountCalls = []string{
		"mount", "umount2", "pivot_root", "chroot", "unshare", "setns",
		"fsopen", "fsconfig", "fsmount", "fspick", "move_mount", "open_tree", "mount_setattr",
		"name_to_handle_at", "open_by_handle_at", "quotactl", "quotactl_fd",
	}

	machineCalls = []string{
		"reboot", "swapon", "swapoff", "sethostname", "setdomainname", "settimeofday", "clock_settime",
		"clock_adjtime", "adjtimex", "acct", "syslog", "vhangup", "iopl", "ioperm",
		"init_module", "finit_module", "delete_module", "kexec_load", "kexec_file_load",
	}

	// These calls expose large, rarely needed parts of the kernel that have a history of
	// vulnerabilities.
	kernelCalls = []string{"bpf", "perf_event_open", "userfaultfd", "add_key", "request_key", "keyctl", "lookup_dcookie", "modify_ldt"}

	ownerCalls = []string{"chown", "lchown", "fchown", "fchownat"}

	// unsupportedCalls fail with EOPNOTSUPP, as on a file system without extended attributes. They are
	// blocked because Landlock cannot limit them to the allowed paths. With another error, "cp -p" and "install" would
	// fail instead of using chmod.
	unsupportedCalls = []string{
		"getxattr", "lgetxattr", "fgetxattr", "getxattrat", "listxattr", "llistxattr", "flistxattr", "listxattrat",
		"setxattr", "lsetxattr", "fsetxattr", "setxattrat",
		"removexattr", "lremovexattr", "fremovexattr", "removexattrat",
	}

	// metadataCalls change the modes and times of files, which Landlock cannot limit to the allowed
	// paths. Compilers need these calls; a student's program does not.
	metadataCalls = []string{
		"chmod", "fchmod", "fchmodat", "fchmodat2", "utime", "utimes", "utimensat", "futimesat", "file_setattr",
	}

	// absentCalls fail with ENOSYS, as if the kernel lacked them. They are blocked because a seccomp
	// filter cannot see clone3's flags, io_uring bypasses the filter, memfds hold memory that is not
	// counted, and pidfds can signal single threads.
	absentCalls = []string{
		"clone3", "io_uring_setup", "io_uring_enter", "io_uring_register",
		"memfd_create", "memfd_secret", "pidfd_open", "pidfd_send_signal",
	}
)

const newNamespaces = unix.CLONE_NEWNS | unix.CLONE_NEWUSER | unix.CLONE_NEWPID | unix.CLONE_NEWNET |
	unix.CLONE_NEWIPC | unix.CLONE_NEWUTS | unix.CLONE_NEWCGROUP

// conditionalDenial is a [denial] in the form that the seccomp library takes, together with the action that selects the
// error which the refused call returns.
type conditionalDenial struct {
	call   seccomp.NameWithConditions
	action seccomp.Action
}

// denial names a system call, and the conditions on its arguments under which it is refused.
type denial struct {
	call string
	when seccomp.ArgumentConditions
}

// conditionalDenials converts the result of [denials] for the seccomp library. It omits the system calls that this
// architecture lacks. A refused fallocate fails with EOPNOTSUPP, and any other call with EPERM.
func conditionalDenials(info *arch.Info, self threadIdentity, rules Rules) []conditionalDenial {
	var conditions []conditionalDenial
	for _, d := range denials(self, rules) {
		if _, ok := info.SyscallNames[d.call]; !ok {
			continue
		}
		action := seccomp.ActionErrno
		if d.call == "fallocate" {
			action = notSupported
		}
		conditions = append(conditions, conditionalDenial{seccomp.NameWithConditions{Name: d.call, Conditions: d.when}, action})
	}
	// MSBuild sets the usual scheduling policy for each of its threads, and stops if that fails. A filter cannot tell
	// whose thread is meant, so the call is not performed.
	usualPolicy := seccomp.ArgumentConditions{{Argument: 1, Operation: seccomp.Equal, Value: unix.SCHED_NORMAL}}
	ignored := seccomp.NameWithConditions{Name: "sched_setscheduler", Conditions: usualPolicy}
	return append(conditions, conditionalDenial{ignored, noEffect})
}

// denials lists the calls that are refused for some arguments. The argument self is the thread that starts
// the programs. lowWordIs(n, value) matches if the low 32 bits of argument n equal value.
func denials(self threadIdentity, rules Rules) []denial {
	process, thread := uint32(self.process), uint32(self.thread)
	all := []denial{
		{"clone", seccomp.ArgumentConditions{{Argument: 0, Operation: seccomp.BitsSet, Value: newNamespaces}}},
		{"socketpair", seccomp.ArgumentConditions{{Argument: 0, Operation: seccomp.NotEqual, Value: unix.AF_UNIX}}},
		// Deny anonymous shared memory. Its pages persist after munmap or madvise, and would then not
		// count toward the memory limit.
		{"mmap", seccomp.ArgumentConditions{
			{Argument: 3, Operation: seccomp.BitsSet, Value: unix.MAP_SHARED},
			{Argument: 3, Operation: seccomp.BitsSet, Value: unix.MAP_ANONYMOUS},
		}},
		// Deny access to the resource limits of other processes of the same user.
		{"prlimit64", seccomp.ArgumentConditions{{Argument: 0, Operation: seccomp.NotEqual, Value: 0}}},
		// A thread may choose only its own processors, which .NET does for each thread that it starts.
		{"sched_setaffinity", seccomp.ArgumentConditions{{Argument: 0, Operation: seccomp.NotEqual, Value: 0}}},
		// The usual policy is not set either; see [conditionalDenials].
		{"sched_setscheduler", seccomp.ArgumentConditions{
			{Argument: 1, Operation: seccomp.NotEqual, Value: unix.SCHED_NORMAL},
		}},
		// Deny signals to the thread that starts programs.
		{"kill", lowWordIs(0, thread)},
		{"tkill", lowWordIs(0, thread)},
		{"rt_sigqueueinfo", lowWordIs(0, thread)},
		{"tgkill", lowWordIs(0, process)},
		{"rt_tgsigqueueinfo", lowWordIs(0, process)},
		// Deny signaling that thread indirectly, by making it the owner of a descriptor.
		{"fcntl", lowWordIs(1, unix.F_SETOWN)},
		{"fcntl", lowWordIs(1, unix.F_SETOWN_EX)},
		{"fcntl", lowWordIs(1, unix.F_SETSIG)},
		// Deny injecting input into a terminal.
		{"ioctl", lowWordIs(1, unix.TIOCSTI)},
		{"ioctl", lowWordIs(1, unix.TIOCLINUX)},
		// Deny allocating space beyond the end of a file, which the limit on file size does not cover.
		{"fallocate", seccomp.ArgumentConditions{{Argument: 1, Operation: seccomp.NotEqual, Value: 0}}},
		// Deny resizing pipes, because the memory accounting assumes the default capacity.
		{"fcntl", lowWordIs(1, unix.F_SETPIPE_SZ)},
		// Deny becoming non-dumpable, which would hide the process's descriptors in /proc.
		{"prctl", lowWordIs(0, unix.PR_SET_DUMPABLE)},
	}
	// Keep programs in their process group: setpgid works only with a secret value.
	if rules.SetpgidKey != 0 {
		all = append(all, denial{"setpgid", seccomp.ArgumentConditions{{Argument: 1, Operation: seccomp.NotEqual, Value: rules.SetpgidKey}}})
	}
	return all
}
