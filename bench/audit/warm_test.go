//go:build unix

package main

import (
	"context"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"isrgrade/cases/tracks"
	"isrgrade/grader"
	"isrgrade/grader/result"
	"isrgrade/grader/submission"
	"isrgrade/internal/debuglog"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// warmTools has the tool for each extension of a language with warm runs.
var warmTools = map[string]string{".py": "python3", ".js": "node", ".mjs": "node", ".ts": "node", ".java": "javac"}

// A processCounter counts the processes that read a trace, and the servers for warm runs.
type processCounter struct {
	runner.Runner
	processes int
}

func (c *processCounter) Run(ctx context.Context, s runner.Spec, in []byte, l runner.Limits) (runner.Outcome, error) {
	if len(in) > 0 || s.Stdin != nil {
		c.processes++
	}
	return c.Runner.Run(ctx, s, in, l)
}

func newProcessCounter(t *testing.T) *processCounter {
	r, err := runner.Open(t.Context(), runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	return &processCounter{Runner: r}
}

// rightPrograms returns the different right programs of all sets and of submissions/, in the handout's dialect.
func rightPrograms(t *testing.T) (right []program) {
	sets, _ := archives.ReadDir("programs") // the folder is embedded
	for _, set := range sets {
		all, err := loadPrograms(set.Name())
		if err != nil {
			t.Fatal(err)
		}
		for _, p := range all {
			isNew := !slices.ContainsFunc(right, func(other program) bool { return maps.Equal(other.files, p.files) })
			if p.isCorrect() && p.repairs == nil && p.dialect == "handout" && isNew {
				right = append(right, p)
			}
		}
	}
	for _, track := range tracks.IDs() {
		files, _ := filepath.Glob("../../submissions/" + track + "/accepted/*.*") // the patterns are valid
		bases, _ := filepath.Glob("../../submissions/" + track + "/accepted/bases/*.*")
		for _, file := range append(files, bases...) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			name := path.Base(file)
			right = append(right, program{name: track + "/" + name, track: track, files: sources{name: string(text)}})
		}
	}
	return right
}

// A program that loses its warm runs keeps its score, so only this test notices that a class takes far longer.
func TestIntegrationEveryRightProgramKeepsItsWarmRuns(t *testing.T) {
	tier.Integration(t)
	tools := toolchain.NewTools(os.Getenv("PATH"))
	for _, p := range rightPrograms(t) {
		var tool string
		var archive txtar.Archive
		for name, text := range p.files {
			tool = max(tool, warmTools[path.Ext(name)])
			archive.Files = append(archive.Files, txtar.File{Name: name, Data: []byte(text)})
		}
		// These two have Set.of, which security.md lists as a reason for fresh processes.
		if tool == "" || p.name == "kafka/Leader.java" || p.name == "failover/Partition.java" {
			continue
		}
		t.Run(p.name, func(t *testing.T) {
			t.Parallel()
			if _, err := exec.LookPath(tool); err != nil {
				t.Skip(err)
			}
			folder := t.TempDir()
			if err := txtar.Write(&archive, folder); err != nil {
				t.Fatal(err)
			}
			checkProcesses(t, tools, p.track, folder)
		})
	}
}

func checkProcesses(t *testing.T, tools *toolchain.Tools, track, folder string) {
	exercise := tracks.Exercises()[slices.Index(tracks.IDs(), track)]
	found, err := exercise.BuiltIn()
	if err != nil {
		t.Fatal(err)
	}
	// The last cases use all rules, and so load all of a program.
	suite, err := grader.NewSuite(&exercise, []grader.Part{{ID: "last", Weight: 1, Cases: found[len(found)-8:]}})
	if err != nil {
		t.Fatal(err)
	}
	fresh, warm := newProcessCounter(t), newProcessCounter(t)
	g := submission.Grader{
		Suite: suite, Toolchain: toolchain.Options{Tools: tools},
		Options: grader.Options{Limits: runner.DefaultLimits(), Warm: warm, DiffOnly: true},
	}
	var log strings.Builder
	ctx := debuglog.NewContext(t.Context(), &log)
	r, err := g.Grade(ctx, []runner.Runner{fresh}, toolchain.Submission{Path: folder}, "ada", nil)
	if err != nil || r.Verdict != result.Accepted {
		t.Fatalf("the verdict is %s, %v", r.Verdict, err)
	}
	// The first case is fresh, and two are confirmed. On a busy machine, one run may time out and need a new server.
	if fresh.processes > 4 || warm.processes == 0 || warm.processes > 2 {
		t.Errorf("the cases took %d fresh processes and %d servers:\n%s", fresh.processes, warm.processes, &log)
	}
}
