package runner

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"time"

	"isrgrade/runner/internal/restrict"
	"isrgrade/runner/internal/tempfolder"

	"golang.org/x/sys/unix"
)

const (
	// gracePeriod is the extra time that a supervisor process gets for setting up and cleaning up a sandbox.
	gracePeriod = 10 * time.Second
	// sandboxScratch is the path, inside the sandbox, of the programs' temporary working folder (the
	// scratch folder) at LevelFull.
	sandboxScratch = "/isrgrade-scratch"
)

// sandbox is the grader's handle on one supervisor, the child process that confines and runs programs. At
// LevelFull, the strongest confinement, it has its own mount namespace and writes nothing to disk but a
// compiler's output.
type sandbox struct {
	requested Spec // the caller's Spec, before links were resolved
	config    sandboxConfig
	pathInfos []os.FileInfo // the results of statPaths when the sandbox started; see canRun
	process   *supervisorProcess
	conn      *net.UnixConn
	mustClose bool // the sandbox cannot be reused, and must be closed after the current run
	// groupToKill is the ID of the program's process group if the supervisor failed before it
	// confirmed that the program was gone. The close method then kills that group. Otherwise it is 0.
	groupToKill  int
	unresponsive bool // the supervisor did not answer in time
	// confinesMetadata is the supervisor's answer; see reply.ConfinesMetadata.
	confinesMetadata bool
}

func startSandbox(ctx context.Context, options Options, level Level, spec Spec, limits Limits) (*sandbox, error) {
	s := &sandbox{requested: spec.clone(), config: sandboxConfig{
		Level: level, Spec: resolvePaths(spec), Limits: limits,
		Landlock: level >= LevelRestricted && restrict.LandlockABI() >= restrict.MinimumABI,
		Base:     tempDir(options), Scratch: sandboxScratch, Writable: temporaryFolders(spec),
		Hide: installedGraders(options, spec.Argv[0]),
	}}
	s.chooseScratchPath(options)
	if err := s.start(ctx, options); err != nil {
		return nil, errors.Join(err, s.close())
	}
	return s, nil
}

// temporaryFolders returns the folders on which a program gets an empty tmpfs at LevelFull. It omits a
// folder, such as /tmp, if spec asks for access to the real folder of that name.
func temporaryFolders(spec Spec) []string {
	requested := append(slices.Clone(spec.Read), spec.Write...)
	folders := []string{sandboxScratch, "/tmp", "/dev/shm"}
	return slices.DeleteFunc(folders, func(folder string) bool { return slices.Contains(requested, folder) })
}

// tempDir returns options.TempDir, or else the system's temporary folder, with symbolic links resolved.
func tempDir(options Options) string {
	dir := cmp.Or(options.TempDir, os.TempDir())
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		return real
	}
	return dir
}

// chooseScratchPath chooses the path of the scratch folder on disk, which the levels below LevelFull need.
// The supervisor creates and removes the folder, because the supervisor can still clean up after the
// grader has been killed.
func (s *sandbox) chooseScratchPath(options Options) {
	if s.config.Level == LevelFull {
		return
	}
	s.config.ScratchParent = filepath.Join(tempDir(options), "isrgrade-run-"+rand.Text())
	s.config.Scratch = filepath.Join(s.config.ScratchParent, "scratch")
	s.config.Writable = []string{s.config.Scratch}
}

func (s *sandbox) start(ctx context.Context, options Options) (err error) {
	if s.pathInfos, err = statPaths(s.config.Spec); err != nil {
		return err
	}
	configFile, err := writeConfig(s.config)
	if err != nil {
		return err
	}
	defer configFile.Close()
	ours, theirs, err := socketPair()
	if err != nil {
		return err
	}
	defer theirs.Close()
	s.conn = ours
	if s.process, err = startSupervisor(options, s.config.Level, theirs, configFile); err != nil {
		return err
	}
	theirs.Close()
	ready, err := s.receive(ctx, gracePeriod)
	if err != nil {
		return fmt.Errorf("%w: %w", errNotStarted, err)
	}
	s.confinesMetadata = ready.ConfinesMetadata
	return nil
}

// socketPair returns a connection that preserves message boundaries and reports a closed peer.
func socketPair() (*net.UnixConn, *os.File, error) {
	pair, err := unix.Socketpair(unix.AF_UNIX, unix.SOCK_SEQPACKET|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return nil, nil, fmt.Errorf("make a socket for the supervisor: %w", err)
	}
	ours, theirs := os.NewFile(uintptr(pair[0]), "supervisor"), os.NewFile(uintptr(pair[1]), "grader")
	defer ours.Close()
	conn, err := net.FileConn(ours)
	if err != nil {
		return nil, nil, errors.Join(fmt.Errorf("use a socket for the supervisor: %w", err), theirs.Close())
	}
	return conn.(*net.UnixConn), theirs, nil
}

func (s *sandbox) run(ctx context.Context, files stdio) (runReport, error) {
	var descriptors []int
	for _, f := range files.files() {
		descriptors = append(descriptors, int(f.Fd()))
	}
	limits := s.config.Limits
	times := timeLimits{CPU: limits.CPU, Wall: limits.Wall, Lines: int64(limits.Lines), Linger: limits.Linger}
	request, _ := binary.Append(nil, binary.NativeEndian, times) // cannot fail, since all fields have a fixed size
	if _, _, err := s.conn.WriteMsgUnix(request, unix.UnixRights(descriptors...), nil); err != nil {
		return runReport{}, fmt.Errorf("ask the supervisor for a run: %w", err)
	}
	answer, err := s.receive(ctx, s.config.Limits.Wall+gracePeriod)
	if err == nil && answer.Preliminary {
		answer, err = s.awaitFinalReply(ctx, answer)
	}
	if err != nil {
		return runReport{}, err
	}
	if answer.StartErrno != 0 {
		return runReport{}, startFailed(s.config.Spec.Argv[0], answer.StartErrno)
	}
	s.mustClose = s.mustClose || answer.ScratchChanged
	return answer.Report, nil
}

// awaitFinalReply waits for the supervisor's final reply to a run, after a preliminary reply has said that the program
// exceeded a limit and is being killed. If the supervisor dies or does not answer in time, awaitFinalReply returns the
// preliminary reply instead, and marks the sandbox to be closed.
func (s *sandbox) awaitFinalReply(ctx context.Context, preliminary reply) (reply, error) {
	answer, err := s.receive(ctx, gracePeriod)
	if err == nil || ctx.Err() != nil {
		return answer, err
	}
	s.mustClose, s.groupToKill = true, preliminary.Group
	return preliminary, nil
}

// receive waits for a reply from the supervisor. It gives up when ctx is canceled or the given time has
// passed.
func (s *sandbox) receive(ctx context.Context, timeout time.Duration) (reply, error) {
	if err := s.conn.SetReadDeadline(time.Now().Add(timeout)); err != nil {
		return reply{}, fmt.Errorf("set a deadline for the supervisor: %w", err)
	}
	// A deadline in the past interrupts the read.
	stop := context.AfterFunc(ctx, func() { _ = s.conn.SetReadDeadline(time.Unix(1, 0)) })
	defer stop()
	data := make([]byte, replySize)
	n, err := s.conn.Read(data)
	switch {
	case ctx.Err() != nil:
		return reply{}, fmt.Errorf("run abandoned: %w", context.Cause(ctx))
	case errors.Is(err, os.ErrDeadlineExceeded):
		s.unresponsive = true
		return reply{}, fmt.Errorf("%w within %v", errSupervisorSilent, timeout)
	case err != nil && n == 0:
		return reply{}, errSupervisorGone
	}
	return parseReply(data[:n])
}

// exitTimeout returns how long the supervisor may take to exit. Below LevelFull it must remove the
// program's files, possibly tens of thousands on a busy machine.
func (s *sandbox) exitTimeout() time.Duration {
	if s.config.ScratchParent != "" {
		return time.Minute
	}
	return gracePeriod
}

var errSupervisorSilent = errors.New("the sandbox supervisor did not answer")

// close stops the supervisor and its programs, and waits for it.
func (s *sandbox) close() error {
	if s.conn != nil {
		_ = s.conn.Close()
	}
	var err error
	if s.process != nil && s.unresponsive {
		err = s.process.kill()
	} else if s.process != nil {
		err = s.process.wait(s.exitTimeout())
	}
	if s.groupToKill != 0 {
		_ = unix.Kill(-s.groupToKill, unix.SIGKILL) // the error is ignored: it is ESRCH if no process was left
	}
	if s.config.ScratchParent == "" {
		return err
	}
	return errors.Join(err, tempfolder.RemoveAll(s.config.ScratchParent))
}
