package restrict

import (
	"fmt"
	"maps"
	"slices"
	"unsafe"

	seccomp "github.com/elastic/go-seccomp-bpf"
	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// threadIdentity identifies the thread that starts the programs. The programs share that thread's
// Landlock domain, so Landlock lets them signal it. The seccomp filter must prevent this, because a
// signal could kill the thread's whole process.
type threadIdentity struct{ process, thread int }

// noSuchCall makes a call fail as if the kernel lacked it, so that C libraries use their fallback.
const noSuchCall = seccomp.ActionErrno | seccomp.Action(unix.ENOSYS)

// notSupported makes a call fail as if the file system lacked the feature.
const notSupported = seccomp.ActionErrno | seccomp.Action(unix.EOPNOTSUPP)

// noEffect makes a call report success without being performed. The kernel does that for the error number 0, which the
// seccomp library would turn into EPERM, so [installFilter] removes the number that is used here.
const noEffect = seccomp.ActionErrno | 0xFFFF

// filterSystemCalls installs filters that allow every system call known to the seccomp library, except
// the denied ones. Newer calls and those of other architectures are refused.
func filterSystemCalls(self threadIdentity, rules Rules) error {
	info, err := arch.GetInfo("")
	if err != nil {
		return fmt.Errorf("find the list of system calls: %w", err)
	}
	for _, policy := range systemCallPolicies(info, self, rules) {
		if _, err := installFilter(policy, 0); err != nil {
			return err
		}
	}
	return nil
}

// installFilter applies a policy to the calling thread, which must have set no_new_privs. It returns the descriptor
// that the flags ask for, if any, which the seccomp library would drop.
func installFilter(policy seccomp.Policy, flags uintptr) (uintptr, error) {
	instructions, err := policy.Assemble()
	if err != nil {
		return 0, err
	}
	for i, instruction := range instructions {
		if instruction == (bpf.RetConstant{Val: uint32(noEffect)}) {
			instructions[i] = bpf.RetConstant{Val: uint32(seccomp.ActionErrno)}
		}
	}
	raw, err := bpf.Assemble(instructions)
	if err != nil {
		return 0, err
	}
	var filter []unix.SockFilter
	for _, each := range raw {
		filter = append(filter, unix.SockFilter{Code: each.Op, Jt: each.Jt, Jf: each.Jf, K: each.K})
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	descriptor, _, errno := unix.Syscall(
		unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER, flags, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return 0, errno
	}
	return descriptor, nil
}

// systemCallPolicies returns the seccomp filters, all of which a system call must pass. The first allows or refuses
// each call regardless of its arguments. Each further filter refuses one call for certain arguments. The filters cannot
// be combined into one, because the seccomp library miscompiles jumps of over 255 instructions in a filter that has
// conditions on arguments.
func systemCallPolicies(info *arch.Info, self threadIdentity, rules Rules) []seccomp.Policy {
	policies := []seccomp.Policy{listPolicy(info, rules)}
	for _, denial := range conditionalDenials(info, self, rules) {
		policies = append(policies, seccomp.Policy{
			DefaultAction: seccomp.ActionAllow,
			Syscalls: []seccomp.SyscallGroup{
				{NamesWithCondtions: []seccomp.NameWithConditions{denial.call}, Action: denial.action},
			},
		})
	}
	return policies
}

// listPolicy returns the seccomp filter that allows or refuses each system call regardless of its arguments.
func listPolicy(info *arch.Info, rules Rules) seccomp.Policy {
	refused := slices.Concat(deniedCalls...)
	if !rules.AllowMetadataChanges {
		refused = append(refused, metadataCalls...)
	}
	if rules.SetpgidKey != 0 { // programs must stay in their process group
		refused = append(refused, "setsid")
	}
	refused, absent, unsupported := knownCalls(info, refused), knownCalls(info, absentCalls), knownCalls(info, unsupportedCalls)
	return seccomp.Policy{
		DefaultAction: seccomp.ActionErrno,
		Syscalls: []seccomp.SyscallGroup{
			{Names: refused, Action: seccomp.ActionErrno},
			{Names: absent, Action: noSuchCall},
			{Names: unsupported, Action: notSupported},
			{Names: otherCalls(info, refused, absent, unsupported), Action: seccomp.ActionAllow},
		},
	}
}

// knownCalls returns the names that are system calls on this architecture.
func knownCalls(info *arch.Info, names []string) []string {
	var kept []string
	for _, name := range names {
		if _, ok := info.SyscallNames[name]; ok {
			kept = append(kept, name)
		}
	}
	return kept
}

// otherCalls returns the system calls that are in none of the lists.
func otherCalls(info *arch.Info, lists ...[]string) []string {
	listed := slices.Concat(lists...)
	names := slices.Sorted(maps.Keys(info.SyscallNames))
	return slices.DeleteFunc(names, func(name string) bool { return slices.Contains(listed, name) })
}

// lowWordIs returns conditions that match if the low 32 bits of the argument equal value. The kernel
// uses only those bits of a pid or command. seccomp.Equal compares all 64 bits, so a program could
// evade it by setting the upper half.
func lowWordIs(argument uint32, value uint32) seccomp.ArgumentConditions {
	conditions := seccomp.ArgumentConditions{
		{Argument: argument, Operation: seccomp.BitsNotSet, Value: uint64(^value)},
	}
	for bit := uint32(1); bit != 0; bit <<= 1 {
		if value&bit != 0 {
			conditions = append(conditions, seccomp.Condition{
				Argument: argument, Operation: seccomp.BitsSet, Value: uint64(bit),
			})
		}
	}
	return conditions
}
