//go:build unix

package toolchain

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/installed"
)

type texts = map[string]string

// A buildStep is a command of a build, which begins with the name of its tool.
type buildStep struct {
	dir   string
	words []string
}

func (s buildStep) has(word string) bool { return slices.Contains(s.words, word) }

// tooSlow is the reply of a tool that reaches the time limit.
const tooSlow = "reaches the time limit"

// A fakeMachine is a runner that starts nothing. It records the steps of builds, and fails those to which reply
// returns a text. Every other run ends well.
type fakeMachine struct {
	runner.Runner
	reply func(buildStep) string
	steps []buildStep
	root  string // the folder of the tools
	tools *Tools
}

// machineWith returns a machine that has the tools with the given roles, and accepts every build.
func machineWith(t *testing.T, roles string) *fakeMachine {
	t.Helper()
	m := &fakeMachine{reply: func(buildStep) string { return "" }, root: t.TempDir(), tools: NewTools("")}
	for role := range strings.FieldsSeq(roles) {
		path := filepath.Join(m.root, role)
		tool := installed.Tool{Path: path, Read: []string{path}, ProbeOutput: "10.0.100 [" + m.root + "/sdk]"}
		find := func() (installed.Tool, error) { return tool, nil }
		if _, err := m.tools.finder.Cached("role "+role, find); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.MkdirAll(filepath.Join(m.root, "packs/Microsoft.NETCore.App.Ref/10.0.0"), 0o755); err != nil {
		t.Fatal(err)
	}
	return m
}

func (m *fakeMachine) Confinement() runner.Confinement { return runner.Confinement{} }

func (m *fakeMachine) Run(_ context.Context, spec runner.Spec, _ []byte, _ runner.Limits) (runner.Outcome, error) {
	const at = 5 // the tool follows a shell, its script, and the folder that the script enters
	if len(spec.Argv) <= at {
		return runner.Outcome{Ending: runner.Exited}, nil
	}
	step := buildStep{spec.Argv[at-1], slices.Clone(spec.Argv[at:])}
	step.words[0] = filepath.Base(step.words[0])
	m.steps = append(m.steps, step)
	switch reply := m.reply(step); reply {
	case "":
		var err error
		if at := slices.Index(step.words, "-o"); at >= 0 {
			err = os.WriteFile(step.words[at+1], nil, 0o755)
		}
		return runner.Outcome{Ending: runner.Exited}, err
	case tooSlow:
		return runner.Outcome{Ending: runner.WallLimit}, nil
	default:
		return runner.Outcome{Ending: runner.Exited, ExitCode: 1, Stderr: []byte(reply)}, nil
	}
}

// count returns how many steps had the given word.
func (m *fakeMachine) count(word string) (n int) {
	for _, step := range m.steps {
		if step.has(word) {
			n++
		}
	}
	return n
}

func (m *fakeMachine) compile(t *testing.T, submission Submission, isLocal bool) Compiled {
	options := Options{Tools: m.tools, BuildRoot: t.TempDir(), CacheRoot: m.root, Local: isLocal}
	c := Compile(t.Context(), m, submission, options)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

func (m *fakeMachine) preparer() *preparer {
	return &preparer{Runner: m, Finder: m.tools.finder, BuildRoot: m.root, tools: m.tools}
}

func folderOf(t *testing.T, files texts) string {
	t.Helper()
	root := t.TempDir()
	writeTexts(t, root, files)
	return root
}

// mainOf returns a folder as a submission whose default program has the given main file.
func mainOf(folder, name string) Submission {
	return Submission{Path: folder, Program: &Program{Name: name, Default: true}}
}

// outcomeOf returns the compiler's output if it has failed, and otherwise the error or "built".
func outcomeOf(c Compiled) string {
	switch err := c.err.(type) {
	case nil:
		return "built"
	case *CompileError:
		return string(err.Output)
	}
	return c.err.Error()
}
