// Package build compiles the copy of a program in the sandbox, using the machine's tools, and describes the failure if the
// program does not compile. It also caches Go's compiled standard library between builds.
package build

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/installed"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// A Builder holds the settings of a build. The fields from AllowRead on are documented at toolchain.Options.
type Builder struct {
	Runner runner.Runner
	Finder *installed.Finder
	// GoLibraryLock is held while Go's standard library is compiled. All builders with the same Finder share it.
	GoLibraryLock *sync.Mutex

	AllowRead            []string
	BuildRoot, CacheRoot string
	WallLimit            time.Duration
	Local                bool
	Progress             func(doing string)
}

// A Result describes a build. Risks is set even if it has failed.
type Result struct {
	Recipe recipe.Recipe             // the language, sources and flags of the actual build
	Tools  map[string]installed.Tool // keyed by role, the placeholder of a tool in commands, such as "cc" for {cc}
	Output []byte                    // the warnings of a successful build, as the compiler wrote them
	Risks  []portability.Risk        // reasons why the course "Build Kafka" may reject the program
	// Rejection is the output of the usual build, if the program builds only with lenient flags.
	Rejection []byte
	// firstRejection is the output of the first build, if that failed. Another standard may have accepted the program.
	firstRejection []byte
	hasFeature     bool // the program was compiled with the flags of a [lang.Feature]
}

// Build compiles the program that r describes in the build folder w, if its language has a build command. The argument
// subject is the submission's path, for error messages.
func (b Builder) Build(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, subject string,
) (built Result, err error) {
	tools, err := b.Finder.Resolve(ctx, subject, r.Language.Name, r.Language.Needs)
	if err != nil {
		return built, err
	}
	if r.Language.FailsIfRestricted && b.Runner.Confinement().Level == runner.LevelRestricted {
		return built, &failure.UsageError{Subject: subject, What: r.Language.Name + " programs cannot run at the confinement level restricted",
			Remedy: "use a machine that offers the level full or, for a program that you trust, --confine limits", Machine: true} // not the submission's fault
	}
	for _, n := range r.OptionalTools {
		found, err := b.Finder.Find(ctx, n, tools)
		if err != nil {
			return built, err
		}
		if found.Path != "" {
			tools[n.Role] = found
		}
	}
	if r, err = b.withDownloadedPackages(ctx, w, r, tools); err != nil {
		return built, err
	}
	if configure := r.Language.Configure; configure != nil {
		if err := configure(w, r.Sources, tools); err != nil {
			return built, err
		}
	}
	if flag := r.Language.Standards.Backport; flag != "" && b.hasStandard(ctx, r.Language, tools, flag) {
		r.StandardFlags = append(slices.Clip(r.StandardFlags), flag)
	}
	if r.Language.Build != "" {
		if r, err = b.compileLeniently(ctx, w, r, tools, &built); err != nil {
			return built, b.withCompilerVersion(ctx, err, r.Language, tools)
		}
		if err := w.CheckIntact(); err != nil {
			return built, err
		}
	}
	if r.IsCourseEntryPoint && r.Language.CourseProblems != nil {
		for _, text := range r.Language.CourseProblems(w, filepath.Join(r.OriginalDir, r.Sources[0])) {
			built.Risks = append(built.Risks, portability.Risk{ID: "script-rejects", Text: text})
		}
	}
	built.Recipe, built.Tools = r, tools
	return built, nil
}

// bareVersion matches a version that a tool has printed without its name.
var bareVersion = regexp.MustCompile(`^v?\d`)

// withCompilerVersion adds the compiler's version to a *CompileError. The compiler runs confined, because
// it may come from the user's project.
func (b Builder) withCompilerVersion(ctx context.Context, err error, l lang.Language, tools map[string]installed.Tool) error {
	var failed *CompileError
	at := slices.IndexFunc(l.Needs, func(n installed.Need) bool { return n.Role == l.CompilerRole() })
	if !errors.As(err, &failed) || at < 0 {
		return err
	}
	compiler := tools[l.CompilerRole()]
	// The finder caches only Tool values, so the version is stored as a Tool's ProbeOutput.
	answer, _ := b.Finder.Cached("version "+compiler.Path, func() (installed.Tool, error) {
		spec := runner.Spec{Argv: append([]string{compiler.Path}, l.Needs[at].Version...), Read: compiler.Read, Env: compiler.Env}
		spec.Env = slices.Concat(spec.Env, l.Needs[at].VersionEnv)
		outcome, err := b.Runner.Run(ctx, spec, nil, b.buildLimits())
		if err != nil || outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
			return installed.Tool{}, err
		}
		return installed.Tool{ProbeOutput: installed.FirstLine(string(outcome.Stdout) + "\n" + string(outcome.Stderr))}, nil
	})
	failed.Version = answer.ProbeOutput
	if bareVersion.MatchString(failed.Version) {
		failed.Version = filepath.Base(compiler.Path) + " " + failed.Version
	}
	return err
}

// Compile runs the build, and returns the compiler's warnings. If the build uses the Go compiler, it first fills the
// build's cache from a shared cache of Go's compiled standard library.
func (b Builder) Compile(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool,
) ([]byte, error) {
	var sharedCaches []string
	if compiler, ok := tools["go"]; ok {
		var err error
		if sharedCaches, err = b.seedGoCache(ctx, w, r.Language, compiler); err != nil {
			return nil, err
		}
	}
	if r.Language.Name == "Java" {
		return b.compileJava(ctx, w, r, tools)
	}
	if quick := r; r.Language.Precheck != "" {
		quick.Language.Build = r.Language.Precheck
		if output, err := b.runBuild(ctx, w, quick, tools, nil, b.buildLimits()); Rejection(err) == nil {
			return output, err
		}
	}
	if r.NextBuild != nil {
		_, err := b.runBuild(ctx, w, r, tools, nil, b.buildLimits())
		if err == nil {
			r.Language.Build, err = r.NextBuild(w)
		}
		if err != nil {
			return nil, err
		}
	}
	if r.Library.Name != "" && r.Language.CompilerRole() == "rustc" {
		return b.compileWithLibrary(ctx, w, r, tools)
	}
	if r.Language.Name == "C++" && strings.Contains(r.Language.Build, "{sources}") && slices.ContainsFunc(r.Sources, lang.Named("C").MatchesFile) {
		return b.compileMixed(ctx, w, r, tools)
	}
	return b.runBuild(ctx, w, r, tools, sharedCaches, b.buildLimits())
}

// compileMixed builds a program that has both C and C++ sources. It first compiles the C sources as C. If that build
// fails, it compiles every source as C++, as "g++ main.cpp log.c" does; a program whose headers lack extern "C" links only
// in that way. If both attempts fail, it returns the error of the first.
func (b Builder) compileMixed(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool,
) (output []byte, err error) {
	linked, err := b.withObjectsOfC(ctx, w, r, tools)
	if err == nil {
		output, err = b.runBuild(ctx, w, linked, tools, nil, b.buildLimits())
	}
	if Rejection(err) == nil {
		return output, err
	}
	if output, secondErr := b.runBuild(ctx, w, r, tools, nil, b.buildLimits()); Rejection(secondErr) == nil {
		return output, secondErr
	}
	if LacksDefinition(err) {
		Rejection(err).Remark = `A function that C and C++ share must be declared extern "C" in C++.`
	}
	return nil, err
}

// withObjectsOfC compiles the C sources of a C++ program to object files, and returns a recipe that links those object
// files in place of the C sources. A single command cannot compile both languages, because Clang rejects a flag such as
// -std=gnu++20 for a C file.
func (b Builder) withObjectsOfC(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool) (recipe.Recipe, error) {
	c, linked := r, r
	linked.Sources = nil
	for i, source := range r.Sources {
		if !lang.Named("C").MatchesFile(source) {
			linked.Sources = append(linked.Sources, source)
			continue
		}
		object := fmt.Sprintf("{out}/%d.o", i)
		c.Sources, c.HiddenFlags, c.Language.Build = []string{source}, nil, "{cxx} -O2 -pthread -c -o "+object+" -x c {sources}"
		if _, err := b.runBuild(ctx, w, c, tools, nil, b.buildLimits()); err != nil {
			return r, err
		}
		linked.Language.Build += " " + object
	}
	return linked, nil
}

// runBuild runs the build command in the sandbox. Besides the build folder, the command may read the
// files of its tools and the paths in reads.
func (b Builder) runBuild(
	ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]installed.Tool, reads []string,
	limits runner.Limits,
) ([]byte, error) {
	var env []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		reads, env = append(reads, tools[role].Read...), append(env, tools[role].Env...)
	}
	if r.Language.Name == recipe.CMakeName {
		env = append(env, recipe.CMakeEnv(runtime.GOOS, tools)...)
	}
	values := Placeholders(w, r, tools)
	if len(r.Sources) > 0 {
		values["{main}"] = "./" + fileinfo.Relative(r.StartDir(w), values["{main}"])
	}
	words := Expand(r.Language.Build, values, withDotSlash(r.InBuildOrder()))
	spec := commandInFolder(r.StartDir(w), slices.Concat(words, r.IncludeFlags("."), r.HiddenFlags))
	spec.Env = slices.Concat(env, []string{"PATH=" + installed.SearchPath(tools)}, ReplacePlaceholders(r.Language.BuildEnv, values))
	spec.Read = fileinfo.MinimalPaths(slices.Concat(reads, r.ReadPaths, r.BuildReadPaths, b.AllowRead, []string{w.Root}))
	spec.Write = []string{w.Src, w.Out, w.Cache}
	outcome, err := b.Runner.Run(ctx, spec, nil, limits)
	if err != nil {
		return nil, fmt.Errorf("building a program in %s: %w", r.Language.Name, err)
	}
	// The compiler's messages are read from Stderr. On Windows, no shell has redirected stdout to stderr (see
	// commandInFolder), so join the two here.
	if spec.Dir != "" {
		outcome.Stderr = append(outcome.Stdout[max(0, int64(len(outcome.Stdout))-limits.Stderr):], outcome.Stderr...)
	}
	if outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
		shown := append(Expand(r.Language.Build, shownPlaceholders(r, tools), r.InBuildOrder()), r.IncludeFlags(".")...)
		switch r.Language.Name {
		case recipe.CMakeName:
			outcome.Stderr = withoutGeneratedPaths(outcome.Stderr, w)
		case "TypeScript":
			outcome.Stderr = withRelativePaths(outcome.Stderr, w)
		}
		return nil, &CompileError{Language: r.Language.Name, Command: shown, Output: outcome.Stderr, Outcome: outcome,
			Limits: limits, code: lang.Mixed().CodeBelow(w.Src)}
	}
	return outcome.Stderr, nil
}

// buildLimits returns the limits of one build step. They are higher than the limits for running a student's program.
func (b Builder) buildLimits() runner.Limits {
	return runner.Limits{
		Wall:      cmp.Or(b.WallLimit, 60*time.Second),
		CPU:       60 * time.Second,
		Memory:    2 << 30,
		Stdout:    16 << 20,
		Stderr:    1 << 20,
		Scratch:   1 << 30,
		Processes: 256,
	}
}

// NewDir makes a build folder.
func (b Builder) NewDir(ctx context.Context) (workspace.Dir, error) {
	w, err := workspace.New(b.BuildRoot, b.CacheRoot)
	if err == nil && b.BuildRoot == "" && osfile.Within(w.Root, filepath.Join(workspace.CacheFolder(b.CacheRoot), "tmp")) {
		debuglog.Fallback(ctx, os.TempDir(), "it cannot execute programs")
	}
	return w, err
}
