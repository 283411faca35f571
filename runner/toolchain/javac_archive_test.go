package toolchain_test

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/internal/osfile"
	"isrgrade/internal/testing/tier"
	"isrgrade/runner"
	"isrgrade/runner/toolchain"
)

// specLog records the commands of javac, and makes them fail if they cannot use their class-data archive.
type specLog struct {
	runner.Runner
	specs []runner.Spec
}

func (l *specLog) Run(ctx context.Context, s runner.Spec, in []byte, limits runner.Limits) (runner.Outcome, error) {
	l.specs = append(l.specs, s)
	s.Argv = append(slices.Clip(s.Argv), "-J-Xshare:on")
	return l.Runner.Run(ctx, s, in, limits)
}

func TestIntegrationJavacUsesAnArchiveThatABuildCannotWrite(t *testing.T) {
	tier.Integration(t)
	if _, err := exec.LookPath("javac"); err != nil {
		t.Skip(err)
	}
	r, err := runner.Open(t.Context(), runner.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	log := &specLog{Runner: r}
	source := folder(t, map[string]string{"Main.java": "class Main { public static void main(String[] a) {} }"})
	prepared, err := toolchain.Prepare(t.Context(), log, toolchain.Submission{Path: source}, toolchain.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer prepared.Close()
	const flag = "-J-XX:SharedArchiveFile="
	build := log.specs[len(log.specs)-1]
	at := slices.IndexFunc(build.Argv, func(word string) bool { return strings.HasPrefix(word, flag) })
	if at < 0 {
		t.Fatalf("the build has no archive: %q", build.Argv)
	}
	archive := strings.TrimPrefix(build.Argv[at], flag)
	if slices.ContainsFunc(build.Write, func(folder string) bool { return osfile.Within(archive, folder) }) {
		t.Errorf("the build may write to %q, and so change %s", build.Write, archive)
	}
}

// A crashingJavac makes the next build that has an archive fail, once crashes is set.
type crashingJavac struct {
	runner.Runner
	crashes bool
}

func (c *crashingJavac) Run(ctx context.Context, s runner.Spec, in []byte, l runner.Limits) (runner.Outcome, error) {
	if c.crashes && strings.Contains(strings.Join(s.Argv, " "), "-J-XX:SharedArchiveFile=") {
		c.crashes = false
		return runner.Outcome{Ending: runner.Signaled, Signal: "SIGSEGV"}, nil
	}
	return c.Runner.Run(ctx, s, in, l)
}

func TestIntegrationAnArchiveOfJavaNeverStopsAProgram(t *testing.T) {
	tier.Integration(t)
	needs(t, "javac")
	cache := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", cache)
	r, options := &crashingJavac{Runner: openRunner(t, runner.LevelAuto)}, toolchain.Options{}
	options.Tools = toolchain.NewTools(os.Getenv("PATH"))
	source := folder(t, map[string]string{"A.java": `class A { public static void main(String[] a) {
		System.out.print(java.util.stream.Stream.of(1, 2).map(n -> n * 3).toList()); } }`})
	buildAndRun := func(situation string, wantArchives int) (argv string, archives []string) {
		p, err := toolchain.Prepare(t.Context(), r, toolchain.Submission{Path: source}, options)
		if err != nil {
			t.Fatalf("%s: %v", situation, err)
		}
		defer p.Close()
		outcome, err := r.Run(t.Context(), p.Spec, nil, runner.Limits{})
		archives, _ = filepath.Glob(filepath.Join(cache, "isrgrade", "*", "*.jsa")) // the pattern is valid
		if string(outcome.Stdout) != "[3, 6]" || len(archives) != wantArchives {
			t.Fatalf("%s: the output is %q, %v, and the archives are %q", situation, outcome.Stdout, err, archives)
		}
		return strings.Join(p.Spec.Argv, " "), archives
	}
	for range 4 {
		buildAndRun("a few programs", 1)
	}
	argv, archives := buildAndRun("a class", 2)
	if !strings.Contains(argv, "jdk.jsa") {
		t.Errorf("the program of a class has no archive: %s", argv)
	}
	for _, archive := range archives {
		content, err := os.ReadFile(archive)
		clear(content[min(len(content), 4096):])
		if err := errors.Join(err, os.Remove(archive), os.WriteFile(archive, content, 0o600)); err != nil {
			t.Fatal(err)
		}
	}
	buildAndRun("after a power cut", 2)
	r.crashes = true
	buildAndRun("after a crash of javac, whose archive is to be made again", 1)
}
