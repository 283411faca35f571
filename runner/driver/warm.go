package driver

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

	"isrgrade/internal/osfile"
	"isrgrade/runner"
)

//go:embed driver.py
var pythonDriver string

//go:embed Driver.java
var javaDriver string

// JavaSameHashes are the options of java that give every object the same identity hash. Otherwise these hashes, and so
// the order of a HashSet of arrays or enums, would differ between a fresh process and each warm run.
const JavaSameHashes = "-XX:+UnlockExperimentalVMOptions -XX:hashCode=2"

// javacArchive is the name of the class-data archive of javac, in the folder of the driver's classes.
const javacArchive = "javac.jsa"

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
		classes, err := javaClasses(ctx, host, l.Interpreter, spec)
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

// JavacServer turns a build that runs javac into a server that repeats this build for each request. The error is
// [errors.ErrUnsupported] for any other build.
func JavacServer(ctx context.Context, host runner.Runner, java string, build runner.Spec) (runner.Spec, error) {
	at := slices.IndexFunc(build.Argv, func(word string) bool { return strings.TrimSuffix(filepath.Base(word), ".exe") == "javac" })
	if at < 0 {
		return build, errors.ErrUnsupported
	}
	classes, err := javaClasses(ctx, host, java, build)
	jvm, compiler := []string{java, "-cp", classes}, []string{"isrgrade.Driver$Compiler", "-cp", "."}
	for _, word := range build.Argv[at+1:] {
		if flag, isForJVM := strings.CutPrefix(word, "-J"); isForJVM {
			jvm = append(jvm, flag)
		} else {
			compiler = append(compiler, word)
		}
	}
	build.Argv = slices.Concat(build.Argv[:at], jvm, compiler)
	build.Read = append(slices.Clip(build.Read), classes)
	return build, err
}

// JavacArchive returns the path of a class-data archive, with which javac starts faster. The archive is recorded while
// javac compiles the driver, so no submission affects it. A build must get only the right to read it. The argument
// tools has the environment and the readable paths that javac needs.
func JavacArchive(ctx context.Context, host runner.Runner, java string, tools runner.Spec) (string, error) {
	classes, err := javaClasses(ctx, host, java, tools)
	if err != nil {
		return "", err
	}
	if strings.ContainsRune(classes, os.PathListSeparator) { // the JVM would read the path as a list, and may not start
		return "", errors.ErrUnsupported
	}
	archive := filepath.Join(classes, javacArchive)
	_, err = os.Stat(archive)
	return archive, err
}

// javaClasses returns the folder that holds the compiled classes of Driver.java. The folder is kept in
// the user's cache, because compiling the driver takes as long as all the runs of a program together.
func javaClasses(ctx context.Context, host runner.Runner, java string, program runner.Spec) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	cache = osfile.ForAnyCodePage(cache)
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
	archive := filepath.Join(build, javacArchive)
	if compileDriver(ctx, host, java, program, build, "-J-XX:ArchiveClassesAtExit="+archive) != nil {
		// Not every JDK can write an archive, and a failure may leave a part of one.
		_ = os.Remove(archive)
		if err := compileDriver(ctx, host, java, program, build); err != nil {
			return "", err
		}
	}
	_ = os.Rename(build, classes) // fails harmlessly if another process created the folder first
	return classes, nil
}

func compileDriver(
	ctx context.Context, host runner.Runner, java string, program runner.Spec, folder string, flags ...string,
) error {
	source := filepath.Join(folder, "Driver.java")
	if err := os.WriteFile(source, []byte(javaDriver), 0o600); err != nil {
		return err
	}
	javac := filepath.Join(filepath.Dir(java), "javac"+filepath.Ext(java))
	argv := []string{javac, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-XX:-UsePerfData", "-proc:none"}
	argv = slices.Concat(argv, flags, []string{"-d", folder, source})
	spec := runner.Spec{Argv: argv, Env: program.Env, Read: program.Read, Write: []string{folder}}
	outcome, err := host.Run(ctx, spec, nil, runner.Limits{CPU: time.Minute, Wall: time.Minute})
	if err == nil && (outcome.Ending != runner.Exited || outcome.ExitCode != 0) {
		err = errors.New("compile the Java driver: " + string(outcome.Stderr))
	}
	return err
}
