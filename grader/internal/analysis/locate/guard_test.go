//go:build unix

package locate

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

// guardCheck runs each statement under the guard, in a scratch folder next to the folder `out`. A
// statement's prefix says whether it should be allowed (+) or refused (-). The script prints those
// that are handled otherwise.
const guardCheck = `
import os, sys
from locate_guard import Guard, Refused
out = os.path.abspath("../out")
notes = out + "/notes"
sys.executable = os.path.abspath("python3")  # The guard must also work for a Python in a writable folder.
assert Guard(["."]).install()
import multiprocessing, pathlib, shutil, socket, subprocess, tempfile
scratch = os.getcwd()
for statement in sys.argv[1:]:
    os.chdir(scratch)
    try:
        exec(statement[1:])
        got = "+"
    except Refused:
        got = "-"
    if got != statement[0]:
        print(statement)
`

func TestIntegrationGuardRefusesEffectsOutsideTheScratchFolder(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	statements := []string{
		"+open('a', 'w').close(); os.rename('a', 'b'); os.truncate('b', 0); shutil.copy(notes, 'a')",
		"+os.makedirs('d/e'); open('d/e/f', 'w').close(); shutil.rmtree('d')",
		"+tempfile.TemporaryFile(dir='.').close(); open(os.devnull, 'w'); open('../out/notes').read(); os.listdir(out)",
		"+import dataclasses, decimal, json, logging, random, threading, uuid",
		"-open(notes, 'w')", "-open(notes, 'a')", "-open(notes.encode(), 'r+')", "-open('../out/new', 'x')",
		"-open(scratch + '2', 'w')", "-os.chdir(out); open('notes', 'w')", "-pathlib.Path(notes).write_text('')",
		"-os.open(notes, os.O_RDONLY | os.O_TRUNC)", "-os.open(out + '/new', os.O_CREAT)",
		"-os.open('notes', os.O_WRONLY, dir_fd=os.open(out, os.O_RDONLY))",
		"-os.mkdir('s'); top = os.open('.', os.O_RDONLY); os.chdir('s'); os.remove('../out/notes', dir_fd=top)",
		"-os.symlink(notes, 'link')", "-os.link(notes, 'link')", "-os.mkfifo(out + '/new')",
		"-os.remove(notes)", "-os.rename(notes, 'c')", "-os.replace('a', notes)", "-os.mkdir(out + '/new')", "-os.rmdir(scratch)",
		"-os.truncate(notes, 0)", "-os.chmod(notes, 0)", "-os.fchmod(os.open(notes, os.O_RDONLY), 0)", "-os.utime(notes)",
		"-shutil.rmtree(out)", "-shutil.copyfile('a', notes)", "-shutil.move(notes, 'c')",
		"-os.system('true')", "-os.fork() or os._exit(0)", "-os.execv('absent', ['absent'])", "-os.posix_spawn('absent', ['absent'], {})",
		"-subprocess.run('true')", "-import _posixsubprocess as p; p.fork_exec()", "-multiprocessing.Pool(1)", "-os.kill(os.getpid(), 0)",
		"-socket.socket()", "-import _ctypes", "-import _dbm", "-sys.audit('sqlite3.connect', notes)",
	}
	root := t.TempDir()
	notes := filepath.Join(root, "out", "notes")
	for _, err := range []error{
		os.Mkdir(filepath.Dir(notes), 0o755), os.WriteFile(notes, []byte("mine"), 0o644),
		os.CopyFS(root, pythonFiles), // into the folder python, which serves as the scratch folder
	} {
		if err != nil {
			t.Fatal(err)
		}
	}
	python := exec.Command("python3", append([]string{"-B", "-c", guardCheck}, statements...)...)
	python.Dir = filepath.Join(root, "python")
	if wrong, err := python.CombinedOutput(); err != nil || len(wrong) > 0 {
		t.Errorf("%v; not handled as expected:\n%s", err, wrong)
	}
	if text, err := os.ReadFile(notes); err != nil || string(text) != "mine" {
		t.Errorf("the file has %q, %v", text, err)
	}
}

// The timer of Windows also works here, where its interrupt does not wake a sleep either.
const sleepCheck = `
import time
from locate_timer import ThreadTimer
def stop(waited):
    timer.cancel()
    raise SystemExit(not waited)
timer = ThreadTimer()
time.sleep(0.05)
timer.on_expiry(stop)
timer.start(1000, 1)
from time import sleep
sleep(100000)
`

func TestIntegrationTheTimerOfWindowsEndsASleep(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute) // so that a failure leaves no process behind
	defer cancel()
	python := exec.CommandContext(ctx, "python3", "-B", "-c", sleepCheck)
	python.Dir = "python"
	if output, err := python.CombinedOutput(); err != nil {
		t.Errorf("the sleep was not ended as a wait: %v\n%s", err, output)
	}
}
