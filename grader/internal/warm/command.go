package warm

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"isrgrade/internal/driver"
	"isrgrade/runner"
)

//go:embed driver.py
var pythonDriver string

//go:embed Driver.java
var javaDriver string

// command returns what to run as the server. Each run must leave the folders unchanged.
type command func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error)

// serverCommand returns nil unless spec is `python FILE` or `java -cp FOLDER CLASS`.
func serverCommand(language string, spec runner.Spec) command {
	if runtime.GOOS == "windows" || spec.Secret || len(spec.Argv) < 2 {
		return nil
	}
	// Children share one hash seed, so it must be the one that every fresh process has.
	if language == "Python" && strings.HasSuffix(spec.Argv[1], ".py") && slices.Contains(spec.Env, "PYTHONHASHSEED=0") {
		return func(_ context.Context, _ runner.Runner, folders string) (runner.Spec, error) {
			server := spec
			server.Argv = slices.Concat(driver.Python(spec.Argv[0], driver.Module{Name: "isrgrade_warm", Source: pythonDriver}), []string{folders}, spec.Argv[1:])
			return server, nil
		}
	}
	if at := slices.Index(spec.Argv, "-cp"); language == "Java" && at > 0 {
		return func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error) {
			classes, err := javaClasses(ctx, host, spec)
			server := spec
			server.Argv = slices.Concat(spec.Argv[:at+1], []string{classes, "isrgrade.Driver", folders}, spec.Argv[at+1:])
			server.Read = append(slices.Clip(spec.Read), classes)
			return server, err
		}
	}
	return nil
}

// writableFolders lists, separated by colons, the folders that a fresh process finds empty.
func writableFolders(level runner.Level) string {
	if level == runner.LevelFull {
		return ".:/tmp:/dev/shm"
	}
	return "."
}

// javaClasses returns the folder of the compiled Driver.java. It is kept in the user's cache,
// since compiling it costs as much as all runs together.
func javaClasses(ctx context.Context, host runner.Runner, program runner.Spec) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	key := sha256.Sum256([]byte(program.Argv[0] + "\x00" + javaDriver))
	classes := filepath.Join(cache, "isrgrade", fmt.Sprintf("java-driver-%x", key[:8]))
	if _, err := os.Stat(classes); err == nil {
		return classes, nil
	}
	if err := os.MkdirAll(filepath.Dir(classes), 0o700); err != nil {
		return "", err
	}
	build, err := os.MkdirTemp(filepath.Dir(classes), "java-driver-tmp-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(build)
	if err := compileDriver(ctx, host, program, build); err != nil {
		return "", err
	}
	_ = os.Rename(build, classes) // it fails if another check was faster
	return classes, nil
}

func compileDriver(ctx context.Context, host runner.Runner, program runner.Spec, folder string) error {
	source := filepath.Join(folder, "Driver.java")
	if err := os.WriteFile(source, []byte(javaDriver), 0o600); err != nil {
		return err
	}
	javac := filepath.Join(filepath.Dir(program.Argv[0]), "javac")
	spec := runner.Spec{
		Argv: []string{javac, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-XX:-UsePerfData", "-proc:none", "-d", folder, source},
		Env:  program.Env, Read: program.Read, Write: []string{folder},
	}
	outcome, err := host.Run(ctx, spec, nil, runner.Limits{CPU: time.Minute, Wall: time.Minute})
	if err == nil && (outcome.Ending != runner.Exited || outcome.ExitCode != 0) {
		err = errors.New("compile the Java driver: " + string(outcome.Stderr))
	}
	return err
}
