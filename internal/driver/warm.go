package driver

import (
	"context"
	"crypto/sha256"
	_ "embed"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"isrgrade/runner"
)

//go:embed driver.py
var pythonDriver string

//go:embed Driver.java
var javaDriver string

// A WarmStart returns the command of a server that runs a program many times without starting its
// runtime again, or nil if it cannot serve this program. Package warm describes the protocol.
type WarmStart func(Launch, runner.Spec) ServerCommand

// A ServerCommand returns the server to run on host. Each run of the program must leave the
// folders, which are separated by colons, unchanged.
type ServerCommand func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error)

// PythonWarm is the WarmStart that forks a child for each run of a file.
func PythonWarm(l Launch, spec runner.Spec) ServerCommand {
	args, ok := l.PythonArgs()
	// Children share one hash seed, so it must be the one that every fresh process has.
	if !ok || len(l.Flags) > 0 || !slices.Contains(spec.Env, "PYTHONHASHSEED=0") {
		return nil
	}
	return func(_ context.Context, _ runner.Runner, folders string) (runner.Spec, error) {
		server := spec
		server.Argv = slices.Concat(Python(l.Interpreter, Module{Name: "isrgrade_warm", Source: pythonDriver}), []string{folders}, args)
		return server, nil
	}
}

// JavaWarm is the WarmStart that gives each run its own class loader. The launch's flags must end
// with -cp and the folder of the classes.
func JavaWarm(l Launch, spec runner.Spec) ServerCommand {
	return func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error) {
		classes, err := javaClasses(ctx, host, l.Interpreter, spec)
		launch, server := l, spec
		// The driver becomes the main class, and the program's class path one of its arguments.
		launch.Flags = slices.Insert(slices.Clone(l.Flags), len(l.Flags)-1, classes, "isrgrade.Driver", folders)
		server.Argv, server.Read = launch.Argv(), append(slices.Clip(spec.Read), classes)
		return server, err
	}
}

// javaClasses returns the folder of the compiled Driver.java. It is kept in the user's cache,
// since compiling it costs as much as all runs together.
func javaClasses(ctx context.Context, host runner.Runner, java string, program runner.Spec) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	key := sha256.Sum256([]byte(java + "\x00" + javaDriver))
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
	if err := compileDriver(ctx, host, java, program, build); err != nil {
		return "", err
	}
	_ = os.Rename(build, classes) // it fails if another check was faster
	return classes, nil
}

func compileDriver(ctx context.Context, host runner.Runner, java string, program runner.Spec, folder string) error {
	source := filepath.Join(folder, "Driver.java")
	if err := os.WriteFile(source, []byte(javaDriver), 0o600); err != nil {
		return err
	}
	javac := filepath.Join(filepath.Dir(java), "javac")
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
