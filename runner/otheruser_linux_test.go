package runner

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"isrgrade/internal/testing/tier"
)

// ordinaryUser is an arbitrary unprivileged user ID, which needs no account.
const ordinaryUser = 54321

// testBinary copies this test to where every user can start it, with a folder
// beside it that the user can write to.
func testBinary(t *testing.T) (program, temp string) {
	t.Helper()
	dir, err := os.MkdirTemp("", "isrgrade-test-*")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	program, temp = filepath.Join(dir, "runner.test"), filepath.Join(dir, "tmp")
	// Another process makes the copy. If this one did, a process that a parallel test forks could inherit the open file, and
	// Linux refuses to execute a file that is open for writing.
	if out, err := exec.Command("cp", fmt.Sprintf("/proc/%d/exe", os.Getpid()), program).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	if err := os.Mkdir(temp, 0o777); err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{dir, program, temp} {
		if err := os.Chmod(path, 0o777); err != nil {
			t.Fatal(err)
		}
	}
	return program, temp
}

// checkSubprocessTests runs cmd, which starts this test binary, and checks
// that each of the named tests ran and passed.
func checkSubprocessTests(t *testing.T, cmd *exec.Cmd, temp string, names ...string) {
	t.Helper()
	cmd.Env = []string{"TMPDIR=" + temp, "PATH=/usr/local/bin:/usr/bin:/bin", "HOME=" + temp, "ISRGRADE_TIER=" + os.Getenv("ISRGRADE_TIER")}
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("%v\n%s", err, out)
	}
	for _, name := range names {
		if !strings.Contains(string(out), "--- PASS: "+name) {
			t.Errorf("%s did not pass in the subprocess:\n%s", name, out)
		}
	}
}

// limitTo1500Processes runs a command under a per-user process limit, as on shared machines,
// which 3,000 zombies would exhaust. The ulimit flag is -p or -u, depending on the shell.
const limitTo1500Processes = `{ ulimit -p 1500 || ulimit -u 1500; } 2>/dev/null && exec "$@"`

func TestIntegrationOrdinaryUserIsProtectedToo(t *testing.T) {
	tier.Integration(t)
	passesAsOrdinaryUser(t, "^Test(IntegrationHostile|IntegrationRuns|Runs)",
		"TestIntegrationHostileProgramsAreHeldAndTheTableSaysSo/full", "TestIntegrationHostileProgramsAreHeldAndTheTableSaysSo/restricted",
		"TestIntegrationHostileBuildIsHeld/full", "TestIntegrationHostileBuildIsHeld/restricted",
		"TestIntegrationRunsOfOthersAreNotHarmedByZombies/full", "TestIntegrationRunsOfOthersAreNotHarmedByZombies/restricted",
		"TestRunsThatCannotBeInspectedAreStopped/restricted")
}

func TestEvalOrdinaryUserIsProtectedToo(t *testing.T) {
	tier.Eval(t)
	passesAsOrdinaryUser(t, "^TestEval(Hostile|Runs)",
		"TestEvalHostileProgramsUnderLoadAreJudgedInTime/full", "TestEvalHostileProgramsUnderLoadAreJudgedInTime/restricted",
		"TestEvalRunsThatMakeManyUnreadableFoldersGetTheSameVerdictEachTime/full", "TestEvalRunsThatMakeManyUnreadableFoldersGetTheSameVerdictEachTime/restricted")
}

// passesAsOrdinaryUser runs the tests that match pattern again, at the levels that confine.
func passesAsOrdinaryUser(t *testing.T, pattern string, names ...string) {
	t.Helper()
	if os.Getuid() != 0 {
		t.Skip("only root can become another user; the tests themselves ran as an ordinary one")
	}
	t.Parallel() // safe: the subprocess has its own user and process marker
	program, temp := testBinary(t)
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, "sh", "-c", limitTo1500Processes, "sh", program, "-test.v", "-test.run", pattern+"/^(full|restricted)$")
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: ordinaryUser, Gid: ordinaryUser}}
	checkSubprocessTests(t, cmd, temp, names...)
}
