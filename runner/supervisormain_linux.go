package runner

import (
	"errors"
	"fmt"
	"math"
	"os"
	"os/signal"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"syscall"

	"isrgrade/runner/internal/restrict"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/internal/view"

	"golang.org/x/sys/unix"
)

// A supervisor, the child process that sets up a sandbox and runs programs in it, is this executable, started again
// under another name. Taking over here, before main, confines the programs of every caller. The supervisor needs only
// this package and its imports, which are initialized by now.
func init() {
	if os.Args[0] != supervisorName {
		return
	}
	// Use syscall.Exit, because the grader waits for this process and os.Exit is slow under the race
	// detector.
	if err := supervisorMain(); err != nil {
		_ = sendReply(supervisorSocket, reply{Fault: err.Error()})
		syscall.Exit(1)
	}
	syscall.Exit(0)
}

// supervisorMain sets up the sandbox and serves requests until the grader exits or closes the socket. The work is split
// between two threads. A new thread drops its privileges and starts the programs. The calling thread keeps its
// privileges and acts as the [monitor], which measures and kills processes on behalf of the restricted thread.
func supervisorMain() error {
	config, err := readConfig(supervisorConfig)
	if err != nil {
		return err
	}
	if config.ScratchParent != "" {
		if err := makeScratch(config); err != nil {
			return err
		}
		defer func() { _ = tempfolder.RemoveAll(config.ScratchParent) }()
	}
	pids := pidCounter{}
	if config.Level == LevelFull {
		pids = openPIDCounter()
	}
	if err := setUpProcess(config); err != nil {
		return fmt.Errorf("set up confinement %s: %w", config.Level, err)
	}
	reduceLatency()
	makeThreads(spareThreads)
	m := newMonitor()
	ended := make(chan error, 1)
	onOtherThread(func() { ended <- serve(config, m, pids) })
	return m.work(ended)
}

// makeScratch creates the programs' temporary working folder and its parent. It fails if the parent
// already exists, since that folder may belong to another process.
func makeScratch(config sandboxConfig) error {
	if err := os.Mkdir(config.ScratchParent, 0o700); err != nil {
		return fmt.Errorf("make a scratch folder: %w", err)
	}
	if err := os.Mkdir(config.Scratch, 0o700); err != nil {
		return errors.Join(fmt.Errorf("make a scratch folder: %w", err), tempfolder.RemoveAll(config.ScratchParent))
	}
	return nil
}

// setUpProcess applies the process-wide settings. Restrictions that are only for programs are
// applied later, to the thread that starts them.
func setUpProcess(config sandboxConfig) error {
	if err := setCloseOnExec(); err != nil {
		return fmt.Errorf("keep descriptors from programs: %w", err)
	}
	catchSignals(config.Level)
	if err := dieWithGrader(config.Level); err != nil {
		return err
	}
	syscall.Umask(0o022)
	if config.Level == LevelFull {
		if err := buildRoot(config); err != nil {
			return err
		}
	} else if err := unix.Prctl(unix.PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0); err != nil {
		return fmt.Errorf("become the parent of orphans: %w", err)
	}
	if err := unix.Prctl(unix.PR_SET_DUMPABLE, 0, 0, 0, 0); err != nil {
		return fmt.Errorf("close the supervisor's memory to others: %w", err)
	}
	return applyRlimits(rlimits(config.Limits, countsProcesses(config.Level)))
}

// setCloseOnExec prevents programs from inheriting the supervisor's descriptors, including
// those that the grader itself inherited.
func setCloseOnExec() error {
	err := unix.CloseRange(supervisorSocket, math.MaxUint32, unix.CLOSE_RANGE_CLOEXEC)
	if !errors.Is(err, unix.ENOSYS) && !errors.Is(err, unix.EINVAL) {
		return err
	}
	open, err := os.ReadDir("/proc/self/fd") // the fallback for kernels before Linux 5.11
	if err != nil {
		return err
	}
	for _, entry := range open {
		if fd, err := strconv.Atoi(entry.Name()); err == nil && fd >= supervisorSocket {
			unix.CloseOnExec(fd)
		}
	}
	return nil
}

// countsProcesses reports whether RLIMIT_NPROC counts exactly this sandbox's processes. The kernel
// counts processes per user and user namespace, so the sandbox needs its own namespace. The limit does
// not apply to root.
func countsProcesses(level Level) bool { return level == LevelFull && os.Getuid() != 0 }

// buildRoot gives the sandbox its own host name and root directory.
func buildRoot(config sandboxConfig) error {
	if err := unix.Sethostname([]byte("isrgrade")); err != nil {
		return fmt.Errorf("set the host name: %w", err)
	}
	return view.Build(view.Plan{
		Base: config.Base, System: SystemPaths(), Read: config.Spec.Read, Write: config.Spec.Write,
		Hide: config.Hide, Temporary: config.Writable, Size: config.Limits.Scratch,
	})
}

// catchSignals catches all signals, so that a program cannot kill the supervisor with one. Below
// LevelFull, SIGTERM means that the grader has died, so the handler shuts down the socket, which makes
// the supervisor clean up and exit.
func catchSignals(level Level) {
	signals := make(chan os.Signal, 16)
	signal.Notify(signals)
	// These two signals are harmless, and catching them would cost two wakeups per run.
	signal.Reset(syscall.SIGCHLD, syscall.SIGURG)
	go func() {
		for sig := range signals {
			if sig == syscall.SIGTERM && level != LevelFull {
				_ = unix.Shutdown(supervisorSocket, unix.SHUT_RD)
			}
		}
	}()
}

// dieWithGrader asks the kernel to signal the supervisor when the grader dies, in case the supervisor
// does not see the socket close. At LevelFull the signal is SIGKILL, because the death of the
// supervisor kills every process in its PID namespace. At other levels it is SIGTERM, because the
// supervisor must survive to kill the programs itself.
func dieWithGrader(level Level) error {
	sig := syscall.SIGTERM
	if level == LevelFull {
		sig = syscall.SIGKILL
	}
	if err := unix.Prctl(unix.PR_SET_PDEATHSIG, uintptr(sig), 0, 0, 0); err != nil {
		return fmt.Errorf("tie the supervisor's life to the grader's: %w", err)
	}
	return nil
}

// spareThreads is the number of threads that makeThreads creates in advance. It is more than the supervisor ever needs
// in addition to its initial threads.
const spareThreads = 6

// makeThreads makes the Go runtime create n threads in advance. An untrusted program may use up the allowed number of
// processes and threads, and the supervisor's runtime would crash if it then needed a new thread.
func makeThreads(n int) {
	var ready sync.WaitGroup
	all := make(chan struct{})
	ready.Add(n)
	for range n {
		go func() {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			reduceLatency()
			ready.Done()
			<-all
		}()
	}
	ready.Wait()
	close(all)
}

// onOtherThread calls its argument on a dedicated thread, so that the called function can permanently
// drop that thread's privileges. The main thread must keep its privileges, because they decide who may
// send signals to the process. If the new goroutine happens to run on the main thread, it therefore
// blocks that thread forever and starts another goroutine.
func onOtherThread(work func()) {
	go func() {
		runtime.LockOSThread()
		if unix.Gettid() == unix.Getpid() {
			onOtherThread(work)
			select {}
		}
		work()
	}()
}

// serve restricts the calling thread, tells the grader that the sandbox is ready, and serves its requests.
func serve(config sandboxConfig, m *monitor, pids pidCounter) error {
	reduceLatency()
	s, err := newSupervisor(config, m, pids)
	if err != nil {
		return err
	}
	var ready reply
	if ready.ConfinesMetadata, err = s.restrictThread(); err != nil {
		return fmt.Errorf("set up confinement %s: %w", config.Level, err)
	}
	if err := sendReply(supervisorSocket, ready); err != nil {
		return err
	}
	return s.serve()
}

// restrictThread applies the restrictions of the level to the calling thread. It reports whether programs can change
// the modes and times only of their own files.
func (s *supervisor) restrictThread() (confinesMetadata bool, err error) {
	if s.config.Level < LevelRestricted {
		return false, nil
	}
	canReadChildren := restrict.CanReadChildren()
	if err := restrict.Thread(s.threadRules()); err != nil {
		return false, err
	}
	if s.config.Level == LevelFull { // all other files are mounted read-only
		return true, nil
	}
	if !canReadChildren {
		return false, nil
	}
	err = restrict.ConfineMetadata(slices.Concat(s.config.Spec.Write, s.config.Writable))
	if errors.Is(err, restrict.ErrCannotConfineMetadata) {
		return false, nil
	}
	return err == nil, err
}

func (s *supervisor) threadRules() restrict.Rules {
	config := s.config
	rules := restrict.Rules{
		SetpgidKey:           s.setpgidKey,
		Landlock:             config.Landlock,
		AllowMetadataChanges: config.Level == LevelFull || len(config.Spec.Write) > 0,
	}
	rules.Write = append(append(deviceFiles(), config.Spec.Write...), config.Writable...)
	if config.Level == LevelFull {
		rules.Read = []string{"/"}
		return rules
	}
	rules.Read = append(append(SystemPaths(), publicProcFiles()...), config.Spec.Read...)
	return rules
}
