package runner

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// This file defines the protocol between the grader and a supervisor, the child process that sets up a
// sandbox and runs programs in it. They communicate over a SOCK_SEQPACKET socket. The supervisor reads
// a sandboxConfig from a file, replies once when it is ready, and then replies to each request for a
// run. A request holds the time limits and the descriptors for stdin, stdout and stderr. Closing the
// socket makes the supervisor kill its programs and exit.

// supervisorName is the argv[0] by which a process recognizes that it is a supervisor.
const supervisorName = "isrgrade-confined-helper"

// The numbers of the file descriptors that a supervisor inherits: its socket to the grader, and the file that holds its
// sandboxConfig.
const (
	supervisorSocket = 3
	supervisorConfig = 4
)

// sandboxConfig describes the one command that a supervisor runs, and its limits. Once the supervisor
// has dropped its capabilities, it can neither raise its rlimits nor change its mounts, so a different
// command needs a new supervisor.
type sandboxConfig struct {
	Level    Level
	Spec     Spec
	Limits   Limits
	Landlock bool
	Scratch  string   // the working directory of programs, as a path inside the sandbox
	Writable []string // the folders, Scratch among them, that a program may write to
	Hide     []string // the files that a program cannot read or start at LevelFull; see installedGraders
	// Base is an existing folder on which the sandbox's root directory is mounted while it is being
	// built. It is used only at LevelFull.
	Base string
	// ScratchParent is the parent folder of Scratch. The supervisor creates it at startup and removes it on
	// exit. At LevelFull the field is empty, because Scratch is then not on disk.
	ScratchParent string `json:"Cleared"`
}

// reply is the message that a supervisor sends to the grader when it is ready, after each run, or when it fails. At
// most one of Fault and StartErrno is set.
type reply struct {
	// ConfinesMetadata is set in the first reply if a build can change the modes and times only of its own files.
	ConfinesMetadata bool
	Report           runReport
	Fault            string        // the error message if the sandbox itself failed
	StartErrno       syscall.Errno // the reason if the command could not be started
	// Preliminary is set if the program has exceeded a limit and is still being killed. If the supervisor
	// dies before the final reply, this Report is used.
	Preliminary bool `json:"Verdict"`
	// Group is the ID of the program's process group. It is set only in a preliminary reply, and only
	// at levels below LevelFull.
	Group int
	// ScratchChanged is set if the program changed its temporary folders. The supervisor must then not be
	// reused, because the next run would see the changes.
	ScratchChanged bool `json:"Spent"`
}

const replySize = 16 * kibibyte

func sendReply(socket int, r reply) error {
	data, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("encode a reply: %w", err)
	}
	// Use write, because the seccomp filter denies sendmsg to the thread that starts programs.
	if _, err := unix.Write(socket, data); err != nil {
		return fmt.Errorf("send a reply: %w", err)
	}
	return nil
}

func parseReply(data []byte) (reply, error) {
	var r reply
	if len(data) == 0 {
		return r, errSupervisorGone
	}
	if err := json.Unmarshal(data, &r); err != nil {
		return r, fmt.Errorf("decode the supervisor's reply: %w", err)
	}
	if r.Fault != "" {
		return r, errors.New(r.Fault)
	}
	return r, nil
}

var errSupervisorGone = errors.New("the sandbox supervisor has ended")

// timeLimits is the body of the grader's request for a run. Its fields are those of [Limits]. They can differ for each
// run because the supervisor, not the kernel, enforces them.
type timeLimits struct {
	CPU, Wall time.Duration
	Lines     int64 // the expected number of output lines; a program that has printed them must exit soon
	Linger    time.Duration
}

const timeLimitsSize = 4 * 8 // the size in bytes of an encoded timeLimits

// receiveRequest waits for the next request, and returns its stdin, stdout and stderr and its limits.
// It returns io.EOF when the socket is closed.
func receiveRequest(socket int) ([]int, timeLimits, error) {
	var data [timeLimitsSize]byte
	control := make([]byte, unix.CmsgSpace(3*4)) // three descriptors of four bytes
	n, size, _, _, err := unix.Recvmsg(socket, data[:], control, unix.MSG_CMSG_CLOEXEC)
	for errors.Is(err, unix.EINTR) {
		n, size, _, _, err = unix.Recvmsg(socket, data[:], control, unix.MSG_CMSG_CLOEXEC)
	}
	if err != nil {
		return nil, timeLimits{}, fmt.Errorf("receive a request: %w", err)
	}
	if n == 0 {
		return nil, timeLimits{}, io.EOF
	}
	messages, err := unix.ParseSocketControlMessage(control[:size])
	if err != nil || len(messages) != 1 {
		return nil, timeLimits{}, fmt.Errorf("request with %d control messages (%w)", len(messages), err)
	}
	files, err := unix.ParseUnixRights(&messages[0])
	if err != nil || len(files) != 3 {
		return nil, timeLimits{}, fmt.Errorf("request with %d descriptors (%w)", len(files), err)
	}
	var times timeLimits
	_, err = binary.Decode(data[:], binary.NativeEndian, &times)
	return files, times, err
}

func writeConfig(config sandboxConfig) (*os.File, error) {
	data, err := json.Marshal(config)
	if err != nil {
		return nil, fmt.Errorf("encode the supervisor's configuration: %w", err)
	}
	return inputFile(data)
}

func readConfig(descriptor uintptr) (sandboxConfig, error) {
	f := os.NewFile(descriptor, "config")
	defer f.Close()
	var config sandboxConfig
	if err := json.NewDecoder(f).Decode(&config); err != nil {
		return config, fmt.Errorf("decode the supervisor's configuration: %w", err)
	}
	return config, nil
}
