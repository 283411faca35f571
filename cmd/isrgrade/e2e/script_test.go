package e2e

import (
	"errors"
	"flag"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

func TestScripts(t *testing.T) { runScripts(t, new(follower), "testdata/script") }

// This test runs the scripts that are slow or need a compiler. Together they print every suggestion.
func TestIntegrationScripts(t *testing.T) {
	tier.Integration(t)
	advice := new(follower)
	if !strings.Contains(flag.Lookup("test.run").Value.String(), "/") { // all scripts run
		t.Cleanup(func() { advice.checkReached(t) })
	}
	runScripts(t, advice, "testdata/integration")
}

func TestIntegrationDotnet(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("dotnet"); err != nil {
		t.Skip("no .NET SDK")
	}
	runScripts(t, new(follower), "testdata/dotnet")
}

// scriptCopies copies the scripts in dir, with "run isrgrade" in place of "exec isrgrade", because a built-in command
// such as exec cannot be extended.
func scriptCopies(t *testing.T, dir string) (copies []string) {
	names, _ := filepath.Glob(dir + "/*.txtar")
	temp := t.TempDir()
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		text = regexp.MustCompile(`(?m)^(! )?exec (isrgrade .*[^&\n])$`).ReplaceAll(text, []byte("${1}run $2"))
		if runtime.GOOS != "linux" && slices.ContainsFunc(strings.Split(string(text), "\n"), gradesInSandbox) {
			text = append([]byte("skip 'without --confine, batch runs only on Linux'\n"), text...)
		}
		copies = append(copies, writeFile(t, temp, filepath.Base(name), string(text)))
	}
	return copies
}

// gradesInSandbox reports whether a line of a script runs batch at the default level of confinement.
func gradesInSandbox(line string) bool {
	return strings.Contains(line, "isrgrade batch") && !strings.Contains(line, "--confine")
}

func scriptRun(ts *testscript.TestScript, negated bool, args []string) {
	if err := ts.Exec(args[0], args[1:]...); (err != nil) != negated {
		ts.Fatalf("error: %v; want a failure: %t", err, negated)
	}
}

// runScripts runs the scripts in dir in parallel, each with its own folder and cache.
func runScripts(t *testing.T, advice *follower, dir string) {
	testscript.Run(t, testscript.Params{
		Files:     scriptCopies(t, dir),
		Condition: scriptCondition,
		Setup: func(env *testscript.Env) error {
			env.Setenv("PATH", filepath.Dir(binary)+string(os.PathListSeparator)+os.Getenv("PATH"))
			env.Setenv("XDG_CACHE_HOME", filepath.Join(env.WorkDir, "cache"))
			env.Setenv("NO_COLOR", "1")
			env.Setenv(config.LocateWaitVariable, os.Getenv(config.LocateWaitVariable))
			env.Setenv(config.LocateTimeVariable, os.Getenv(config.LocateTimeVariable))
			env.Setenv("SUBMISSIONS", config.Absolute("../../../submissions"))
			env.Setenv("TESTDATA", config.Absolute("testdata"))
			return nil
		},
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"run": advice.around(scriptRun), "status": advice.around(scriptStatus), "refused": advice.around(scriptRefused),
			"contains": scriptContains, "tools": scriptTools, "moodle": fakemoodle.ScriptCommand(),
		},
	})
}

// scriptStatus implements `status N PROGRAM ARG...`, which runs a program as exec does and
// requires the exit status N.
func scriptStatus(ts *testscript.TestScript, negated bool, args []string) {
	if negated || len(args) < 2 {
		ts.Fatalf("usage: status N PROGRAM ARG...")
	}
	status, err := 0, ts.Exec(args[1], args[2:]...)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		status, err = exit.ExitCode(), nil
	}
	ts.Check(err)
	if strconv.Itoa(status) != args[0] {
		ts.Fatalf("exit status %d, want %s", status, args[0])
	}
}

// scriptRefused implements `refused ARG...`, which runs isrgrade and requires a usage error:
// exit status 2, one line on standard error, and nothing on standard output.
func scriptRefused(ts *testscript.TestScript, negated bool, args []string) {
	scriptStatus(ts, negated, append([]string{"2", "isrgrade"}, args...))
	progress := regexp.MustCompile(`(?m)^choosing the cases: .*\n`) // gen prints this only on a slow machine.
	message := strings.TrimSpace(progress.ReplaceAllString(ts.ReadFile("stderr"), ""))
	if ts.ReadFile("stdout") != "" || !strings.HasPrefix(message, "isrgrade: ") || strings.Contains(message, "\n") {
		ts.Fatalf("want one line on standard error and no other output")
	}
}

// scriptContains implements `[!] contains FILE TEXT...`, which requires each literal text to
// be present or absent. FILE may be stdout or stderr.
func scriptContains(ts *testscript.TestScript, negated bool, args []string) {
	if len(args) < 2 {
		ts.Fatalf("usage: contains FILE TEXT...")
	}
	for _, text := range args[1:] {
		if strings.Contains(ts.ReadFile(args[0]), text) == negated {
			ts.Fatalf("%s contains %q: %t", args[0], text, negated)
		}
	}
}

// scriptTools implements `tools NAME...`, which leaves only isrgrade and the named programs on
// the PATH. That also speeds up batch, which asks every compiler for its version.
func scriptTools(ts *testscript.TestScript, negated bool, names []string) {
	if negated {
		ts.Fatalf("usage: tools NAME...")
	}
	dir, err := os.MkdirTemp(ts.Getenv("WORK"), ".bin")
	ts.Check(err)
	for _, name := range names {
		path, err := exec.LookPath(name)
		ts.Check(err)
		ts.Check(os.Symlink(path, filepath.Join(dir, filepath.Base(path))))
	}
	ts.Setenv("PATH", dir+string(os.PathListSeparator)+filepath.Dir(binary))
}
