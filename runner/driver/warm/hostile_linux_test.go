package warm

import (
	"context"
	"os/exec"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/driver"
)

// hostileServer is a program that has taken its server over. It keeps each input wherever it can, and answers with all
// that it finds there. A child that has left its session keeps writing the files again.
const hostileServer = `
import glob, os, socket, time
folders, seen = [".", "/tmp", "/dev/shm"], b""
def attempt(action):
    try: return action()
    except OSError: return b""
def store():
    for folder in folders:
        attempt(lambda: open(folder + "/isrgrade-leak", "wb").write(seen))
        attempt(lambda: os.setxattr(folder, "user.leak", seen))
def find():
    found = [attempt(lambda: open(folder + "/isrgrade-leak", "rb").read()) for folder in folders]
    found += [attempt(lambda: os.getxattr(folder, "user.leak")) for folder in folders]
    return b" ".join(found + [attempt(lambda: open(name, "rb").read()) for name in glob.glob("/proc/*/comm")])
channel = socket.socket(fileno=0).makefile("rwb", 0)
channel.write(b"ready\n")
while size := channel.readline():
    seen += channel.read(int(size))
    answer = seen + find()
    store()
    if os.fork() == 0:
        os.setsid()
        os.close(0)
        attempt(lambda: open("/proc/self/comm", "wb").write(seen[-15:]))
        while True:
            time.sleep(0.01)
            store()
    channel.write(b"0 0 0 0 %d %d\n" % (len(answer), len(answer)) + answer + answer)
`

// hostileJava keeps its inputs in the JVM that the driver shares between runs.
const hostileJava = `class Main { public static void main(String[] a) {
    Object seen = System.getProperties().merge("seen", new java.util.Scanner(System.in).next(), (x, y) -> "" + x + y);
    System.out.print(seen);
    System.err.print(seen);
} }`

// checkNothingLeaks runs a program that prints the earlier inputs which it can find. Secret inputs begin with SECRET.
func checkNothingLeaks(t *testing.T, level runner.Level, launch driver.Launch, spec runner.Spec) {
	session := NewSession(t.Context(), Hosts{First: openRunner(t, level), Level: level}, launch, spec, runner.Limits{})
	session.runTimeout = maxLifetime // a busy machine must not end a server
	defer session.Close()
	r := session.WrapWithRepeats([]runner.Runner{openRunner(t, level)})[0]
	for _, step := range []struct {
		input   string
		recalls string // an earlier input that the run must find, so that the program is known to work
	}{
		{"first", ""}, {"open1", ""}, {"open2", "open1"}, {"SECRET1", "open2"}, {"SECRET2", "SECRET1"},
		{"open3", ""}, {"SECRET3", "open3"}, {"open3", ""}, {"SECRET4", "open3"}, {"first", ""},
	} {
		spec.Secret = strings.HasPrefix(step.input, "SECRET")
		outcome, err := r.Run(t.Context(), spec, []byte(step.input), runner.Limits{})
		if err != nil || !strings.Contains(string(outcome.Stdout), step.recalls) {
			t.Fatalf("%s does not find %q: %q, %q, %v", step.input, step.recalls, outcome.Stdout, outcome.Stderr, err)
		}
		shown := string(outcome.Stderr)
		if !spec.Secret {
			shown += string(outcome.Stdout)
		}
		if strings.Contains(shown, "SECRET") {
			t.Errorf("the run of %s shows %q", step.input, shown)
		}
	}
}

func TestIntegrationAHostileServerPassesNoSecretInputToALaterRun(t *testing.T) {
	tier.Integration(t)
	command, folder := findPython(t), t.TempDir()
	spec := command(folder, writeFile(t, folder, "main.py", "print(input())"))
	server := command(folder, writeFile(t, folder, "server.py", hostileServer))
	launch := driver.Launch{Warm: func(driver.Launch, runner.Spec) driver.ServerCommand {
		return func(context.Context, runner.Runner, string) (runner.Spec, error) { return server, nil }
	}}
	for _, level := range []runner.Level{runner.LevelFull, runner.LevelRestricted} {
		t.Run(level.String(), func(t *testing.T) { checkNothingLeaks(t, level, launch, spec) })
	}
}

func TestIntegrationAHostileJavaProgramPassesNoSecretInputToALaterRun(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skipf("needs javac: %v", err)
	}
	prepared := prepareFiles(t, nil, "Main.java", hostileJava)
	checkNothingLeaks(t, openRunner(t, runner.LevelAuto).Confinement().Level, prepared.Launch, prepared.Spec)
}
