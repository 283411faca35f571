// Package e2e runs the built binary on real programs, as its users do.
package e2e

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/pythonpath"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// root is the repository's root, relative to this package's folder.
const root = "../../.."

// noSettings keeps batch and export gradescope from drawing a hidden seed, with which a test would be slower and not
// repeatable. A later --config replaces it.
const noSettings = "--config="

// binary is the command under test, built by TestMain.
var binary string

func TestMain(m *testing.M) {
	flag.Parse()
	os.Exit(runTests(m))
}

func runTests(m *testing.M) int {
	dir, err := os.MkdirTemp("", "isrgrade-test")
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	defer func() { _ = os.RemoveAll(dir) }()
	if err := keepGoCache(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if err := os.Setenv("XDG_CACHE_HOME", filepath.Join(dir, "cache")); err != nil { // leave the user's cache alone
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if err := isolateLogin(filepath.Join(dir, "config")); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	// With the default, the lines that a test finds would depend on the load of the machine.
	if err := os.Setenv(config.LocateWaitVariable, "5m"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	// The search for the faulty line triples the cost of a check. A test that looks at the line uses withSearch.
	if err := os.Setenv(config.LocateTimeVariable, "1ms"); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if err := raiseParallelism(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	if err := pythonpath.Prefer(filepath.Join(dir, "python")); err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	binary = filepath.Join(dir, "isrgrade")
	// Without its symbols the binary is smaller, which saves time because every batch hashes it.
	const ldflags = "-ldflags=-s -w -X isrgrade/internal/suggest.logVariable=" + suggestionsVariable
	build := exec.Command("go", "build", "-trimpath", ldflags, "-o", binary, "..")
	build.Env = append(os.Environ(), "CGO_ENABLED=0") // as make build does: exports take it to other machines
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "build the command: %s\n%s", err, out)
		return 1
	}
	return m.Run()
}

// raiseParallelism lets more tests than there are processors run at the same time, since
// they wait for programs that sleep, unless the command line says how many.
func raiseParallelism() error {
	const parallel = "test.parallel"
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == parallel })
	if given {
		return nil
	}
	return flag.Set(parallel, strconv.Itoa(2*runtime.NumCPU()))
}

// isolateLogin keeps the tests from using or removing the user's token for Moodle. Go keeps its own settings.
func isolateLogin(configFolder string) error {
	if user, err := os.UserConfigDir(); err == nil && os.Getenv("GOENV") == "" {
		if err := os.Setenv("GOENV", filepath.Join(user, "go", "env")); err != nil {
			return err
		}
	}
	return errors.Join(os.Setenv("XDG_CONFIG_HOME", configFolder), os.Unsetenv("MOODLE_TOKEN"))
}

// keepGoCache pins GOCACHE before XDG_CACHE_HOME is changed. With an empty cache, Go
// would rebuild the standard library.
func keepGoCache() error {
	cache, err := exec.Command("go", "env", "GOCACHE").Output()
	if err != nil {
		return fmt.Errorf("ask for Go's cache: %w", err)
	}
	return os.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
}

// outcome is the result of one run of the binary.
type outcome struct {
	status      int
	out, errOut string
}

func call(t testing.TB, args ...string) outcome {
	t.Helper()
	return callWith(t, "", args...)
}

// withSearch is the entry of the environment that gives the search for the faulty line its default time again.
const withSearch = config.LocateTimeVariable + "="

func callWithSearch(t testing.TB, args ...string) outcome {
	t.Helper()
	return callInEnv(t, []string{withSearch}, "", args...)
}

// callWithLongSearch is for a test that needs a late edit, which a slow machine would not reach by default.
func callWithLongSearch(t testing.TB, args ...string) outcome {
	t.Helper()
	return callInEnv(t, []string{withSearch + "5m"}, "", args...)
}

func callWith(t testing.TB, input string, args ...string) outcome {
	t.Helper()
	return callInEnv(t, nil, input, args...)
}

func callInEnv(t testing.TB, env []string, input string, args ...string) outcome {
	t.Helper()
	command := exec.CommandContext(context.Background(), binary, args...)
	command.Dir = root
	command.Stdin = strings.NewReader(input)
	command.Env = slices.Concat(os.Environ(), []string{"NO_COLOR=1"}, env)
	var out, errOut bytes.Buffer
	command.Stdout, command.Stderr = &out, &errOut
	err := command.Run()
	if exit := (*exec.ExitError)(nil); err != nil && !errors.As(err, &exit) {
		t.Fatalf("isrgrade %s: %v", strings.Join(args, " "), err)
	}
	return outcome{command.ProcessState.ExitCode(), out.String(), errOut.String()}
}

// checkJSON returns the result of `check --format json`.
func checkJSON(t testing.TB, args ...string) (result.Result, outcome) {
	t.Helper()
	done := call(t, append([]string{"check", "--format", "json"}, args...)...)
	var result result.Result
	if err := json.Unmarshal([]byte(done.out), &result); err != nil {
		t.Fatalf("isrgrade check %s: status %d, no JSON result: %v\n%s", strings.Join(args, " "), done.status, err, done.errOut)
	}
	return result, done
}

func writeFile(t testing.TB, dir, name, text string) string {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755); err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(dir, name)
	if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
	return path
}

// checkContains checks that text contains each of the words.
func checkContains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, word := range words {
		if !strings.Contains(text, word) {
			t.Errorf("output:\n%sdoes not contain %q", text, word)
		}
	}
}

// commandPaths returns the names of commands and their subcommands, such as "grades" and "grades fill".
func commandPaths(prefix string, commands []*cli.Command) (paths []string) {
	for _, command := range commands {
		paths = append(paths, prefix+command.Name)
		paths = append(paths, commandPaths(prefix+command.Name+" ", command.Subcommands)...)
	}
	return paths
}
