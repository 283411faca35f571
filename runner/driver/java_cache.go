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
	"strings"
	"time"

	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/internal/cachefolder"
)

// This file keeps three things for each JDK in the user's cache: the driver's classes, and the class-data archives with
// which javac and a program start faster. They are made from our own sources, so no submission affects them.

//go:embed Driver.java
var javaDriver string

//go:embed Training.java
var javaTraining string

const (
	javacArchive = "javac.jsa"
	jdkArchive   = "jdk.jsa"
)

// A JDK is an installed Java, and a place to run it.
type JDK struct {
	Host      runner.Runner
	Java      string   // the path of the command java
	Env, Read []string // what its tools need; see [runner.Spec]
}

// JavacArchive returns the path of the archive for javac, which is recorded while javac compiles the driver. A build
// must get only the right to read it.
func (j JDK) JavacArchive(ctx context.Context) (string, error) {
	classes, err := j.driverClasses(ctx)
	if err != nil {
		return "", err
	}
	return archiveIn(classes, javacArchive)
}

// DiscardArchive removes an archive with which a tool has failed, so that it is made again.
func DiscardArchive(archive string) {
	_ = os.RemoveAll(filepath.Dir(archive)) // if this fails, the tool runs without the archive the next time too
}

// ProgramArchive returns the path of the archive for [WithProgramArchive]. If there is none, it makes one only if
// mayMake is set.
func (j JDK) ProgramArchive(ctx context.Context, mayMake bool) (string, error) {
	folder, err := j.cached("java-classes", func(folder string) error {
		if !mayMake {
			return errors.ErrUnsupported
		}
		classes, err := j.driverClasses(ctx)
		// If this JDK cannot make the archive, the folder is kept without it, so that no later build tries again.
		if err == nil && j.dumpClasses(ctx, classes, folder) != nil {
			err = errors.Join(ctx.Err(), os.RemoveAll(filepath.Join(folder, jdkArchive)))
		}
		return err
	})
	if err != nil {
		return "", err
	}
	return archiveIn(folder, jdkArchive)
}

// WithProgramArchive makes the command of a program use an archive of the JDK's classes. A command that is derived from
// l must do without, because a JVM that opens or adds modules would ignore it, and the JDK's own archive too.
func WithProgramArchive(spec runner.Spec, l Launch, archive string) runner.Spec {
	l.Flags = slices.Concat(archiveFlags(archive), l.Flags)
	spec.Argv, spec.Read = l.Argv(), append(slices.Clip(spec.Read), archive)
	return spec
}

// archiveFlags map an archive at the address that it was made for, and keep warnings about it out of standard output.
func archiveFlags(archive string) []string {
	return []string{
		"-XX:SharedArchiveFile=" + archive, "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0",
		"-Xlog:disable",
	}
}

func archiveIn(folder, name string) (string, error) {
	if strings.ContainsRune(folder, os.PathListSeparator) {
		return "", errors.ErrUnsupported // the JVM would read the path as a list, and may not start
	}
	archive := filepath.Join(folder, name)
	_, err := os.Stat(archive)
	return archive, err
}

// dumpClasses lists the classes that Training.java loads, archives them in folder, and tests the archive. It needs
// Java 24.
func (j JDK) dumpClasses(ctx context.Context, classes, folder string) error {
	list, archive := filepath.Join(folder, "classes.txt"), filepath.Join(folder, jdkArchive)
	java := strings.Fields(JavaSameHashes + " -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m")
	training := []string{"-cp", classes, "isrgrade.Training"}
	j.Read = append(slices.Clip(j.Read), classes)
	for _, args := range [][]string{
		slices.Concat([]string{"-XX:DumpLoadedClassList=" + list}, training),
		{"-Xshare:dump", "-XX:+AOTClassLinking", "-XX:SharedClassListFile=" + list, "-XX:SharedArchiveFile=" + archive},
		slices.Concat([]string{"-Xshare:on"}, archiveFlags(archive), training),
	} {
		if err := j.run(ctx, folder, slices.Concat([]string{j.Java}, java, args)); err != nil {
			return err
		}
	}
	return nil
}

// driverClasses returns the folder that holds the compiled classes of Driver.java. Compiling the driver takes as long
// as all the runs of a program together.
func (j JDK) driverClasses(ctx context.Context) (string, error) {
	return j.cached("java-driver", func(folder string) error {
		archive := filepath.Join(folder, javacArchive)
		if j.compileDriver(ctx, folder, "-J-XX:ArchiveClassesAtExit="+archive) == nil {
			return nil
		}
		// Not every JDK can write an archive, and a failure may leave a part of one.
		_ = os.Remove(archive)
		return j.compileDriver(ctx, folder)
	})
}

func (j JDK) compileDriver(ctx context.Context, folder string, flags ...string) error {
	driver, training := filepath.Join(folder, "Driver.java"), filepath.Join(folder, "Training.java")
	for file, text := range map[string]string{driver: javaDriver, training: javaTraining} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			return err
		}
	}
	javac := filepath.Join(filepath.Dir(j.Java), "javac"+filepath.Ext(j.Java))
	argv := []string{
		javac, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-J-XX:-UsePerfData", "-proc:none",
		JavacInlineStrings,
	}
	return j.run(ctx, folder, slices.Concat(argv, flags, []string{"-d", folder, driver, training}))
}

// run runs a tool of the JDK, which may write to folder.
func (j JDK) run(ctx context.Context, folder string, argv []string) error {
	spec := runner.Spec{Argv: argv, Env: j.Env, Read: j.Read, Write: []string{folder}}
	limits := runner.Limits{CPU: time.Minute, Wall: time.Minute, Memory: 2 << 30, Scratch: 1 << 30, Stdout: 64 << 20}
	outcome, err := j.Host.Run(ctx, spec, nil, limits)
	if err == nil && (outcome.Ending != runner.Exited || outcome.ExitCode != 0) {
		err = fmt.Errorf("%s failed (%s): %s", filepath.Base(argv[0]), outcome.Ending, outcome.Stderr)
	}
	return err
}

// cached returns the JDK's folder of the given kind. If that is missing or damaged, it calls fill on a new one.
func (j JDK) cached(kind string, fill func(folder string) error) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	cache = filepath.Join(osfile.ForAnyCodePage(cache), "isrgrade")
	folder, contents := filepath.Join(cache, kind+"-"+j.key()), cachefolder.Contents{"*.jsa", "isrgrade/*.class"}
	if contents.KeepIfIntact(folder) {
		return folder, nil
	}
	if err := os.MkdirAll(cache, 0o700); err != nil {
		return "", err
	}
	made, err := os.MkdirTemp(cache, kind+"-tmp-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(made)
	if err := fill(made); err != nil {
		return "", err
	}
	if err := contents.Seal(made); err != nil {
		return "", err
	}
	if err := os.Rename(made, folder); err != nil && !contents.KeepIfIntact(folder) { // another process may be first
		return "", err
	}
	return folder, nil
}

// key changes with our sources, and when the JDK is updated in place, after which it would ignore its old archives.
func (j JDK) key() string {
	var updated int64
	if info, err := os.Stat(j.Java); err == nil {
		updated = info.ModTime().Unix()
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %d %q %q", j.Java, updated, javaDriver, javaTraining))
	return fmt.Sprintf("%x", sum[:8])
}
