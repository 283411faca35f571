package driver

import (
	"context"
	_ "embed"
	"runtime"
	"slices"

	"isrgrade/runner"
)

//go:embed driver.py
var pythonDriver string

// JavaSameHashes are the options of java that give every object the same identity hash. Otherwise these hashes, and so
// the order of a HashSet of arrays or enums, would differ between a fresh process and each warm run.
const JavaSameHashes = "-XX:+UnlockExperimentalVMOptions -XX:hashCode=2"

// JavacInlineStrings is the option of javac without which a JVM generates code for each concatenation of strings, in
// every run.
const JavacInlineStrings = "-XDstringConcat=inline"

// A WarmStart prepares a server that runs a program many times without restarting the language's
// runtime. It returns the server's command, or nil if the server cannot run this program. Package
// runner/driver/warm describes the server's protocol.
type WarmStart func(Launch, runner.Spec) ServerCommand

// A ServerCommand returns the runner.Spec that starts a server for warm runs. The argument host is the runner in which
// the server will run; it may also be used to compile the server. The argument folders lists, separated by colons, the
// writable folders that each run of the program must leave unchanged, so that no run sees the files of an earlier one.
type ServerCommand func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error)

// PythonWarm is the [WarmStart] for Python scripts and modules. Its server forks a child process for each run, which
// Windows cannot do.
func PythonWarm(l Launch, spec runner.Spec) ServerCommand {
	args, ok := l.PythonArgs()
	// Forked children inherit the server's hash seed. They behave like fresh processes only if the
	// environment fixes that seed.
	hasOptions := len(l.Flags) > 0 && !slices.Equal(l.Flags, []string{"-m"})
	if !ok || runtime.GOOS == "windows" || hasOptions || !slices.Contains(spec.Env, "PYTHONHASHSEED=0") {
		return nil
	}
	return func(_ context.Context, _ runner.Runner, folders string) (runner.Spec, error) {
		server := spec
		server.Argv = slices.Concat(Python(l.Interpreter, Module{Name: "isrgrade_warm", Source: pythonDriver}), []string{folders}, args)
		return server, nil
	}
}

// JavaWarm is the [WarmStart] for Java. Its server gives each run its own class loader. l.Flags must
// end with -cp and the folder of the program's classes.
func JavaWarm(l Launch, spec runner.Spec) ServerCommand {
	return func(ctx context.Context, host runner.Runner, folders string) (runner.Spec, error) {
		classes, err := JDK{host, l.Interpreter, spec.Env, spec.Read}.driverClasses(ctx)
		// Turn "java -cp PROGRAM Main" into "java -cp CLASSES isrgrade.Driver FOLDERS PROGRAM Main".
		launch, server := l, spec
		classPathAt := len(l.Flags) - 1
		launch.Flags = slices.Insert(slices.Clone(l.Flags), classPathAt, classes, "isrgrade.Driver", folders)
		// The driver must reset java.lang.IO between runs. Java 8 has no such class, and ignores the option.
		launch.Flags = slices.Insert(launch.Flags, 0,
			"-XX:+IgnoreUnrecognizedVMOptions", "--add-opens=java.base/java.lang=ALL-UNNAMED")
		if l.IsGrade {
			launch.Flags = slices.Insert(launch.Flags, 0, "-Disrgrade.grade=true")
		}
		// The sandbox must also let the server read its own compiled classes.
		server.Argv, server.Read = launch.Argv(), append(slices.Clip(spec.Read), classes)
		return server, err
	}
}
