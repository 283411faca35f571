//go:build unix

package build

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/workspace"
)

// The replies of a [fakeCompiler], besides any text of an error.
const (
	accepted = ""
	tooSlow  = "reaches the time limit"
	warning  = "warning: old syntax"

	errorA = "a.c:1:1: error: a\n"
	errorB = "a.c:2:1: error: b\n"
	errorC = "a.c:3:1: error: c\n"
	errorD = "a.c:4:1: error: d\n"
)

// A fakeCompiler is a runner that starts nothing. It records the flags of each build, and replies to them.
type fakeCompiler struct {
	runner.Runner
	reply func(flags string) string
	tried []string
}

func (c *fakeCompiler) Confinement() runner.Confinement {
	return runner.Confinement{Level: runner.LevelFull}
}

func (c *fakeCompiler) Run(_ context.Context, spec runner.Spec, _ []byte, _ runner.Limits) (runner.Outcome, error) {
	flags := flagsOf(spec)
	c.tried = append(c.tried, flags)
	reply := c.reply(flags)
	outcome := runner.Outcome{Ending: runner.Exited, Stderr: []byte(reply)}
	switch reply {
	case accepted, warning:
	case tooSlow:
		outcome.Ending = runner.WallLimit
	default:
		outcome.ExitCode = 1
	}
	return outcome, nil
}

// flagsOf returns the arguments of a build's tool or, if PATH begins with wrapped compilers, the flags that those add.
func flagsOf(spec runner.Spec) string {
	dir, _, _ := strings.Cut(strings.TrimPrefix(spec.Env[len(spec.Env)-1], "PATH="), ":")
	if filepath.Base(dir) != "compilers" {
		return strings.Join(spec.Argv[len(commandInFolder("", []string{"tool"}).Argv):], " ")
	}
	for _, name := range []string{"gcc", "g++"} {
		script, _ := os.ReadFile(filepath.Join(dir, name))
		if _, call, found := strings.Cut(string(script), "exec "+name+" "); found {
			return strings.TrimSuffix(call, " \"$@\"\n")
		}
	}
	return "no wrapper"
}

// replies accepts the flags that the map lacks.
func replies(byFlags map[string]string) *fakeCompiler {
	return &fakeCompiler{reply: func(flags string) string { return byFlags[flags] }}
}

func (c *fakeCompiler) builder() Builder { return Builder{Runner: c, Finder: installed.NewFinder("")} }

// copyWith returns a build folder with the given files in its copy.
func copyWith(t *testing.T, files map[string]string) workspace.Dir {
	t.Helper()
	root := t.TempDir()
	src := filepath.Join(root, "src")
	w := workspace.Dir{Root: root, Src: src, ProgramDir: src, Out: root, Cache: root}
	for name, text := range files {
		file := filepath.Join(src, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	return w
}

// outputOf returns the reply of a [fakeCompiler] that an error reports.
func outputOf(err error) string {
	if failed, ok := errors.AsType[*CompileError](err); ok {
		return string(failed.Output)
	}
	if err != nil {
		return err.Error()
	}
	return accepted
}
