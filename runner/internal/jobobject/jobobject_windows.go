// Package jobobject limits, measures and kills a tree of processes on Windows.
package jobobject

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/windows"
)

// These are the system calls that x/sys/windows lacks. NtResumeProcess resumes a whole process; it is
// needed because os/exec keeps no handle with which to resume the first thread.
var (
	ntResumeProcess      = windows.NewLazySystemDLL("ntdll.dll").NewProc("NtResumeProcess")
	getProcessMemoryInfo = windows.NewLazySystemDLL("kernel32.dll").NewProc("K32GetProcessMemoryInfo")
)

// Job is a Windows Job Object, which holds a program and all its descendants. Windows kills these
// processes when the last handle of the job is closed, so they also die if the grader exits.
type Job struct{ handle windows.Handle }

// New creates a job that allows maxProcesses at once; 0 means any number.
func New(maxProcesses int) (Job, error) {
	handle, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return Job{}, err
	}
	var info windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION
	basic := &info.BasicLimitInformation
	// Without DIE_ON_UNHANDLED_EXCEPTION, a program that crashes would hang in an error dialog.
	basic.LimitFlags = windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | windows.JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION
	if maxProcesses > 0 {
		basic.LimitFlags |= windows.JOB_OBJECT_LIMIT_ACTIVE_PROCESS
		basic.ActiveProcessLimit = uint32(maxProcesses)
	}
	// SetInformationJobObject takes the address as a uintptr, so info is pinned to keep it from
	// moving.
	var pinner runtime.Pinner
	pinner.Pin(&info)
	defer pinner.Unpin()
	_, err = windows.SetInformationJobObject(handle, windows.JobObjectExtendedLimitInformation, uintptr(unsafe.Pointer(&info)), uint32(unsafe.Sizeof(info)))
	if err != nil {
		return Job{}, errors.Join(err, windows.CloseHandle(handle))
	}
	return Job{handle}, nil
}

// Close releases the job, which kills its processes.
func (j Job) Close() { _ = windows.CloseHandle(j.handle) }

// Adopt puts a suspended process into the job and resumes it.
func (j Job) Adopt(process *os.Process) (err error) {
	handleErr := process.WithHandle(func(handle uintptr) {
		if err = windows.AssignProcessToJobObject(j.handle, windows.Handle(handle)); err != nil {
			return
		}
		if status, _, _ := ntResumeProcess.Call(handle); status != 0 {
			err = windows.NTStatus(status)
		}
	})
	return errors.Join(handleErr, err)
}

// Kill terminates all processes of the job. It waits until they are gone, because Windows cannot
// remove files that they still have open.
func (j Job) Kill() error {
	if err := windows.TerminateJobObject(j.handle, 1); err != nil {
		return err
	}
	for deadline := time.Now().Add(10 * time.Second); time.Now().Before(deadline); time.Sleep(time.Millisecond) {
		if used, err := j.Accounting(); err != nil || used.ActiveProcesses == 0 {
			return err
		}
	}
	return errors.New("some are still running after 10 s")
}

// query calls QueryInformationJobObject, which stores the job's information of the given class in buffer. The buffer
// has size bytes.
func (j Job) query(class int32, buffer unsafe.Pointer, size uintptr) error {
	var pinner runtime.Pinner
	pinner.Pin(buffer)
	defer pinner.Unpin()
	if err := windows.QueryInformationJobObject(j.handle, class, uintptr(buffer), uint32(size), nil); err != nil {
		return fmt.Errorf("query the Job Object: %w", err)
	}
	return nil
}

// Accounting holds the CPU time and the process counts of a job. It mirrors the Windows structure
// JOBOBJECT_BASIC_ACCOUNTING_INFORMATION. Times are in units of 100 ns.
type Accounting struct {
	TotalUserTime, TotalKernelTime int64
	_                              [2]int64
	_                              [2]uint32
	ActiveProcesses                uint32
	_                              uint32
}

// CPU returns the user and kernel time together.
func (a Accounting) CPU() time.Duration {
	return time.Duration(a.TotalUserTime+a.TotalKernelTime) * 100 * time.Nanosecond
}

// Accounting returns the CPU time and the number of processes of the job.
func (j Job) Accounting() (Accounting, error) {
	var info Accounting
	err := j.query(windows.JobObjectBasicAccountingInformation, unsafe.Pointer(&info), unsafe.Sizeof(info))
	return info, err
}

// Resident returns the resident memory of the job in bytes: the sum of the working sets of up to
// maxProcesses processes. The memory limit that Job Objects offer is unsuitable for two reasons. It
// counts committed pages, of which a JVM has far more than it uses, and it makes allocations fail
// instead of ending the program.
func (j Job) Resident(maxProcesses int) (int64, error) {
	// JOBOBJECT_BASIC_PROCESS_ID_LIST is two 32-bit counts and then the IDs.
	const word = unsafe.Sizeof(uintptr(0))
	const header = int(8 / word)
	list := make([]uintptr, header+maxProcesses)
	err := j.query(windows.JobObjectBasicProcessIdList, unsafe.Pointer(&list[0]), uintptr(len(list))*word)
	if err != nil && !errors.Is(err, windows.ERROR_MORE_DATA) {
		return 0, err
	}
	var sum int64
	for _, pid := range list[header:] {
		if pid != 0 {
			sum += workingSet(uint32(pid))
		}
	}
	return sum, nil
}

// memoryCounters mirrors the Windows structure PROCESS_MEMORY_COUNTERS, which describes the memory use of one process.
type memoryCounters struct {
	_              [2]uint32
	_              uintptr
	WorkingSetSize uintptr
	_              [6]uintptr
}

func workingSet(pid uint32) int64 {
	process, err := windows.OpenProcess(windows.PROCESS_QUERY_LIMITED_INFORMATION|windows.PROCESS_VM_READ, false, pid)
	if err != nil {
		return 0
	}
	defer windows.CloseHandle(process)
	var counters memoryCounters
	_, _, _ = getProcessMemoryInfo.Call(uintptr(process), uintptr(unsafe.Pointer(&counters)), unsafe.Sizeof(counters))
	return int64(counters.WorkingSetSize)
}
