package toolchain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/machine"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// buildState holds what is needed to run a program that was built, or to compile it again.
type buildState struct {
	preparer preparer
	dir      workspace.Dir
	recipe   recipe.Recipe           // the language, sources and flags of the actual build
	tools    map[string]machine.Tool // keyed by role, the placeholder of a tool in commands, such as "cc" for {cc}
}

// build compiles the program that r describes in the build folder w, if its language has a build command. It
// adds to prepared the build's statistics, and its risks: reasons why the course "Build Kafka" may reject
// the program. Errors name the subject, the submission's path.
func (p *preparer) build(ctx context.Context, w workspace.Dir, r recipe.Recipe, subject string, prepared *Prepared) (*buildState, error) {
	tools, err := p.tools.finder.Resolve(ctx, subject, r.Language.Name, r.Language.Needs)
	if err != nil {
		return nil, err
	}
	if r.Language.FailsIfRestricted && p.runner.Confinement().Level == runner.LevelRestricted {
		return nil, &failure.UsageError{Subject: subject, What: r.Language.Name + " programs cannot run at the confinement level restricted",
			Remedy: "use a machine that offers the level full or, for a program that you trust, --confine limits", Machine: true} // not the submission's fault
	}
	if err := p.addOptionalTools(ctx, tools, r.OptionalTools); err != nil {
		return nil, err
	}
	if r, err = p.withDownloadedPackages(ctx, w, r, tools); err != nil {
		return nil, err
	}
	if r.Language.Build != "" {
		if r, err = p.compileInAnyStandard(ctx, w, r, tools, prepared); err != nil {
			return nil, p.withCompilerVersion(ctx, err, r.Language, tools)
		}
		if err := w.CheckIntact(); err != nil {
			return nil, err
		}
	}
	if r.IsCourseEntryPoint && r.Language.CourseProblems != nil {
		for _, text := range r.Language.CourseProblems(w, filepath.Join(r.OriginalDir, r.Sources[0])) {
			prepared.Risks = append(prepared.Risks, Risk{ID: "script-rejects", Text: text})
		}
	}
	return &buildState{preparer: *p, dir: w, recipe: r, tools: tools}, nil
}

// withCompilerVersion adds the compiler's version to a *CompileError. The compiler runs confined, because
// it may come from the user's project.
func (p *preparer) withCompilerVersion(ctx context.Context, err error, l lang.Language, tools map[string]machine.Tool) error {
	var failed *CompileError
	at := slices.IndexFunc(l.Needs, func(n machine.Need) bool { return n.Role == l.CompilerRole() })
	if !errors.As(err, &failed) || at < 0 {
		return err
	}
	compiler := tools[l.CompilerRole()]
	// The finder caches only Tool values, so the version is stored as a Tool's ProbeOutput.
	answer, _ := p.tools.finder.Cached("version "+compiler.Path, func() (machine.Tool, error) {
		spec := runner.Spec{Argv: append([]string{compiler.Path}, l.Needs[at].Version...), Read: compiler.Read, Env: compiler.Env}
		outcome, err := p.runner.Run(ctx, spec, nil, BuildLimits())
		if err != nil || outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
			return machine.Tool{}, err
		}
		return machine.Tool{ProbeOutput: machine.FirstLine(string(outcome.Stdout) + "\n" + string(outcome.Stderr))}, nil
	})
	failed.Version = answer.ProbeOutput
	return err
}

func (p *preparer) addOptionalTools(ctx context.Context, tools map[string]machine.Tool, needs []machine.Need) error {
	for _, n := range needs {
		found, err := p.tools.finder.Find(ctx, n, tools)
		if err != nil {
			return err
		}
		if found.Path != "" {
			tools[n.Role] = found
		}
	}
	return nil
}

// compile runs the build. If the build uses the Go compiler, compile first fills the build's cache from
// a shared cache of Go's compiled standard library.
func (p *preparer) compile(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool) (Build, error) {
	var sharedCaches []string
	if compiler, ok := tools["go"]; ok {
		var err error
		if sharedCaches, err = p.seedGoCache(ctx, compiler, w, r.Language); err != nil {
			return Build{}, err
		}
	}
	return p.runBuild(ctx, w, r, tools, sharedCaches, p.buildLimits())
}

// runBuild runs the build command in the sandbox. Besides the build folder, the command may read the
// files of its tools and the paths in reads.
func (p *preparer) runBuild(ctx context.Context, w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool, reads []string, limits runner.Limits) (Build, error) {
	var env []string
	for _, role := range slices.Sorted(maps.Keys(tools)) {
		reads, env = append(reads, tools[role].Read...), append(env, tools[role].Env...)
	}
	values := placeholders(w, r, tools)
	if len(r.Sources) > 0 {
		values["{main}"] = "./" + r.Sources[0]
	}
	words := expand(r.Language.Build, values, withDotSlash(r.Sources))
	spec := commandInFolder(w.ProgramDir, slices.Concat(words, r.IncludeFlags("."), r.HiddenFlags))
	spec.Env = slices.Concat(env, []string{"PATH=" + machine.SearchPath(tools)}, replacePlaceholders(r.Language.BuildEnv, values))
	spec.Read = fileinfo.MinimalPaths(slices.Concat(reads, r.ReadPaths, r.BuildReadPaths, p.options.AllowRead, []string{w.Root}))
	spec.Write = []string{w.Src, w.Out, w.Cache}
	outcome, err := p.runner.Run(ctx, spec, nil, limits)
	if err != nil {
		return Build{}, fmt.Errorf("building a program in %s: %w", r.Language.Name, err)
	}
	if spec.Dir != "" { // on Windows, no shell has redirected stdout to stderr
		outcome.Stderr = append(outcome.Stdout[max(0, int64(len(outcome.Stdout))-limits.Stderr):], outcome.Stderr...)
	}
	if outcome.Ending != runner.Exited || outcome.ExitCode != 0 {
		shown := append(expand(r.Language.Build, shownPlaceholders(r, tools), r.Sources), r.IncludeFlags(".")...)
		return Build{}, &CompileError{Language: r.Language.Name, Command: shown, Output: outcome.Stderr, Outcome: outcome, Limits: limits}
	}
	return Build{Steps: 1, Wall: outcome.Wall, CPU: outcome.CPU, PeakRSS: outcome.PeakRSS, Output: outcome.Stderr}, nil
}

// placeholders returns the values of the placeholders in the commands of a language; see [lang.Language].
func placeholders(w workspace.Dir, r recipe.Recipe, tools map[string]machine.Tool) map[string]string {
	values := map[string]string{
		"{folder}":  w.ProgramDir,
		"{out}":     w.Out,
		"{program}": filepath.Join(w.Out, "program"+fileinfo.ExeSuffix),
		"{cache}":   w.Cache,
	}
	if len(r.Sources) > 0 {
		values["{main}"] = filepath.Join(w.ProgramDir, r.Sources[0])
	}
	for role, t := range tools {
		values["{"+role+"}"] = t.Path
	}
	return values
}

// shownPlaceholders returns short values of the placeholders, for messages.
func shownPlaceholders(r recipe.Recipe, tools map[string]machine.Tool) map[string]string {
	values := map[string]string{"{out}": "out", "{program}": "program"}
	if len(r.Sources) > 0 {
		values["{main}"] = r.Sources[0]
	}
	for role, t := range tools {
		values["{"+role+"}"] = filepath.Base(t.Path)
	}
	return values
}

// expand splits a command at spaces and replaces its placeholders.
func expand(words string, values map[string]string, sources []string) []string {
	var expanded []string
	for _, word := range strings.Fields(words) {
		if word == "{sources}" {
			expanded = append(expanded, sources...)
			continue
		}
		expanded = append(expanded, replacePlaceholders([]string{word}, values)...)
	}
	return expanded
}

func replacePlaceholders(words []string, values map[string]string) []string {
	var pairs []string
	for placeholder, value := range values {
		pairs = append(pairs, placeholder, value)
	}
	replacer := strings.NewReplacer(pairs...)
	var replaced []string
	for _, word := range words {
		replaced = append(replaced, replacer.Replace(word))
	}
	return replaced
}

// withDotSlash prefixes the sources with "./", so that a name such as -x.c is not read as a flag.
func withDotSlash(sources []string) []string {
	var relative []string
	for _, source := range sources {
		relative = append(relative, "./"+source)
	}
	return relative
}

func (p *preparer) buildLimits() runner.Limits {
	limits, defaults := p.options.Limits, BuildLimits()
	limits.Wall = cmp.Or(limits.Wall, defaults.Wall)
	limits.CPU = cmp.Or(limits.CPU, defaults.CPU)
	limits.Memory = cmp.Or(limits.Memory, defaults.Memory)
	limits.Stdout = cmp.Or(limits.Stdout, defaults.Stdout)
	limits.Stderr = cmp.Or(limits.Stderr, defaults.Stderr)
	limits.Scratch = cmp.Or(limits.Scratch, defaults.Scratch)
	limits.Processes = cmp.Or(limits.Processes, defaults.Processes)
	return limits
}

func (p *preparer) newBuildDir(ctx context.Context) (workspace.Dir, error) {
	w, err := workspace.New(p.options.BuildRoot, p.options.CacheRoot)
	if err == nil && p.options.BuildRoot == "" && osfile.Within(w.Root, filepath.Join(workspace.CacheFolder(p.options.CacheRoot), "tmp")) {
		debuglog.Fallback(ctx, os.TempDir(), "it cannot execute programs")
	}
	return w, err
}
