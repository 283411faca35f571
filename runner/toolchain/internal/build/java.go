package build

import (
	"context"
	"regexp"
	"slices"

	"isrgrade/internal/debuglog"
	"isrgrade/runner/driver"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// JDK returns the JDK among the tools of a Java program.
func (b Builder) JDK(tools map[string]installed.Tool) driver.JDK {
	java := tools["java"]
	return driver.JDK{Host: b.Runner, Java: java.Path, Env: java.Env, Read: java.Read}
}

// compileJava runs javac with its class-data archive. If it fails without naming a line of the program, the archive may
// be to blame, so it runs again without.
func (b Builder) compileJava(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool,
) ([]byte, error) {
	archive, err := b.JDK(tools).JavacArchive(ctx)
	if err != nil {
		debuglog.Fallback(ctx, "the class-data archive of javac", err)
		return b.runBuild(ctx, w, r, tools, nil, b.buildLimits())
	}
	// A JVM that ignores the archive must not say so among the compiler's messages.
	with := r
	with.HiddenFlags = append(slices.Clip(r.HiddenFlags), "-J-XX:SharedArchiveFile="+archive, "-J-Xlog:disable")
	output, err := b.runBuild(ctx, w, with, tools, []string{archive}, b.buildLimits())
	if rejected := Rejection(err); err == nil || rejected != nil && javaSourceLine.Match(rejected.Output) {
		return output, err
	}
	debuglog.Fallback(ctx, "the class-data archive of javac", err)
	if output, err = b.runBuild(ctx, w, r, tools, nil, b.buildLimits()); err == nil {
		driver.DiscardArchive(archive)
	}
	return output, err
}

// javaSourceLine matches the start of a message of javac about a line, in any language.
var javaSourceLine = regexp.MustCompile(`(?m)^\S.*\.java:\d+: `)
