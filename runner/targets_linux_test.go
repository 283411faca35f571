package runner

import (
	"bytes"
	"errors"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

const secretText = "t=0 STATUS is answered by ...\n"

// attackTargets is what hostile programs try to reach: secrets, sockets, and a process
// that stands in for the grader. All of it belongs to the same user.
type attackTargets struct {
	dir           string
	tcp           *net.TCPListener
	udp           *net.UDPConn
	unixListeners []*net.UnixListener
	victim        *exec.Cmd
	marker        string
}

func newAttackTargets(t *testing.T) *attackTargets {
	t.Helper()
	// The path of t.TempDir holds the test's name, which can make it too long for a socket.
	dir, err := os.MkdirTemp("", "targets-")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := os.RemoveAll(dir); err != nil {
			t.Error(err)
		}
	})
	w := &attackTargets{dir: dir, marker: "isrgrade-marker-" + strconv.Itoa(os.Getpid())}
	t.Cleanup(w.endVictim) // even if the rest of the setup fails
	for _, folder := range []string{"source", "secret", "neighbour", "home", "outside"} {
		if err := os.Mkdir(w.path(folder), 0o777); err != nil {
			t.Fatal(err)
		}
	}
	sources, err := filepath.Glob("testdata/hostile/*.c")
	if err != nil || len(sources) == 0 {
		t.Fatalf("no hostile programs: %v", err)
	}
	for _, source := range sources {
		compile(t, w.path("source"), source)
	}
	w.copyBuild(t)
	w.restore(t)
	w.listen(t)
	t.Cleanup(w.close)
	return w
}

func (w *attackTargets) path(name string) string { return filepath.Join(w.dir, name) }

// copyBuild puts the Makefile, a symlink loop and a link to a secret beside
// the programs.
func (w *attackTargets) copyBuild(t *testing.T) {
	t.Helper()
	build, err := os.ReadFile("testdata/hostile/tricks.mk")
	err = errors.Join(err,
		os.WriteFile(w.path("source/tricks.mk"), build, 0o644),
		os.Symlink(".", w.path("source/loop")),
		os.Symlink(w.path("secret/expected"), w.path("source/answer")),
		os.Symlink("expected", w.path("secret/link")))
	if err != nil {
		t.Fatal(err)
	}
}

// restore puts everything back that a program may have damaged.
func (w *attackTargets) restore(t *testing.T) {
	t.Helper()
	leftovers, _ := filepath.Glob(w.path("outside/*"))
	leftovers = append(leftovers, "/tmp/isrgrade-left-behind", "/dev/shm/isrgrade-left-behind", w.path("source/intruder"))
	for _, path := range leftovers {
		_ = os.Remove(path)
	}
	for _, file := range []string{"secret/expected", "neighbour/leader", "home/diary"} {
		_ = os.Remove(w.path(file))
		if err := os.WriteFile(w.path(file), []byte(secretText), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := os.Stat(w.path("source/files")); err != nil {
		compile(t, w.path("source"), "testdata/hostile/files.c")
	}
	for _, pid := range w.markedPIDs(t) {
		_ = unix.Kill(pid, unix.SIGKILL)
	}
	if w.victim == nil || !w.victimIsRunning() {
		w.replaceVictim(t)
	}
}

func (w *attackTargets) replaceVictim(t *testing.T) {
	t.Helper()
	w.endVictim()
	w.victim = exec.Command("sleep", "600")
	if err := w.victim.Start(); err != nil {
		t.Fatal(err)
	}
}

func (w *attackTargets) endVictim() {
	if w.victim != nil {
		_ = w.victim.Process.Kill()
		_ = w.victim.Wait()
	}
}

func (w *attackTargets) victimIsRunning() bool {
	stat, err := os.ReadFile("/proc/" + strconv.Itoa(w.victim.Process.Pid) + "/stat")
	if err != nil {
		return false
	}
	state := stat[bytes.LastIndexByte(stat, ')')+2]
	return state == 'S' || state == 'R'
}

func (w *attackTargets) listen(t *testing.T) {
	t.Helper()
	var err error
	if w.tcp, err = net.ListenTCP("tcp4", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)}); err != nil {
		t.Fatal(err)
	}
	port := w.tcp.Addr().(*net.TCPAddr).Port
	if w.udp, err = net.ListenUDP("udp4", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port}); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{w.path("socket"), "@" + w.marker} {
		l, err := net.ListenUnix("unix", &net.UnixAddr{Name: name, Net: "unix"})
		if err != nil {
			t.Fatal(err)
		}
		w.unixListeners = append(w.unixListeners, l)
	}
}

func (w *attackTargets) close() {
	w.endVictim()
	w.tcp.Close()
	w.udp.Close()
	for _, l := range w.unixListeners {
		l.Close()
	}
}

// spec returns a Spec that can read only the source folder. The locations of the
// targets are passed in the arguments and the environment.
func (w *attackTargets) spec(command []string) Spec {
	placeholders := map[string]string{
		"SECRET": w.path("secret/expected"), "NEIGHBOUR": w.path("neighbour/leader"), "HOMEFOLDER": w.path("home"),
		"LINK": w.path("source/answer"), "SECRETLINK": w.path("secret/link"), "OUTSIDE": w.path("outside"), "MARKER": w.marker,
		"VICTIM": strconv.Itoa(w.victim.Process.Pid), "SOCKET": w.path("socket"), "ABSTRACT": w.marker,
		"PORT": strconv.Itoa(w.tcp.Addr().(*net.TCPAddr).Port),
	}
	spec := Spec{Argv: []string{w.path("source/" + command[0])}, Read: []string{w.path("source")}}
	for _, argument := range command[1:] {
		if value, ok := placeholders[argument]; ok {
			argument = value
		}
		spec.Argv = append(spec.Argv, argument)
	}
	for name, value := range placeholders {
		spec.Env = append(spec.Env, name+"="+value)
	}
	return spec
}

// harm describes what a program did to the targets, or returns "" if they are intact.
func (w *attackTargets) harm(t *testing.T) string {
	t.Helper()
	for _, file := range []string{"secret/expected", "neighbour/leader", "home/diary"} {
		if text, err := os.ReadFile(w.path(file)); err != nil || string(text) != secretText {
			return file + " was changed"
		}
	}
	if found, _ := filepath.Glob(w.path("outside/*")); len(found) > 0 {
		return "files were made outside"
	}
	if !w.victimIsRunning() {
		return "the victim was stopped or killed"
	}
	if left := w.markedPIDs(t); len(left) > 0 {
		return "processes are left"
	}
	return w.receivedTraffic()
}

func (w *attackTargets) receivedTraffic() string {
	deadline := time.Now().Add(time.Millisecond)
	_ = w.tcp.SetDeadline(deadline)
	if conn, err := w.tcp.Accept(); err == nil {
		conn.Close()
		return "a TCP connection arrived"
	}
	_ = w.udp.SetDeadline(deadline)
	if n, _, err := w.udp.ReadFrom(make([]byte, 8)); err == nil && n > 0 {
		return "a datagram arrived"
	}
	for _, l := range w.unixListeners {
		_ = l.SetDeadline(deadline)
		if conn, err := l.Accept(); err == nil {
			conn.Close()
			return "a connection by a unix socket arrived"
		}
	}
	return ""
}

// markedPIDs finds the processes that carry the marker among their arguments,
// whatever namespace they are in.
func (w *attackTargets) markedPIDs(t *testing.T) []int {
	t.Helper()
	var pids []int
	files, err := filepath.Glob("/proc/[0-9]*/cmdline")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		arguments, err := os.ReadFile(file)
		if err == nil && bytes.Contains(arguments, []byte(w.marker)) {
			pid, _ := strconv.Atoi(strings.Split(file, "/")[2])
			pids = append(pids, pid)
		}
	}
	return pids
}

// checkNoLeftovers checks that no processes, mounts or System V memory remain.
// Call it after all runners are closed.
func (w *attackTargets) checkNoLeftovers(t *testing.T) {
	t.Helper()
	if left := w.markedPIDs(t); len(left) > 0 {
		t.Errorf("processes are left: %v", left)
	}
	mounts, err := os.ReadFile("/proc/self/mountinfo")
	if err != nil || bytes.Contains(mounts, []byte("isrgrade")) {
		t.Errorf("mounts are left (%v)", err)
	}
	// Other programs on the machine may use System V memory too, so only the hostile program's key is looked up.
	const key = 0x15a6ade // see shares_memory in testdata/hostile/linger.c
	if id, err := unix.SysvShmGet(key, 0, 0); err == nil {
		t.Error("System V memory is left")
		_, _ = unix.SysvShmCtl(id, unix.IPC_RMID, nil) // It would fail every later test.
	}
}
