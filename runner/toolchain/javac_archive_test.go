package toolchain_test

import (
	"context"
	"os/exec"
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
