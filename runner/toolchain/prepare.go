package toolchain

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/driver"
	"isrgrade/runner"
	"isrgrade/runner/internal/removal"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

type preparer struct {
	runner  runner.Runner
	tools   *Tools
	options Options
}

// Prepare copies and compiles a submission, using r for the build, and returns how to run it.
//
// The error is a *CompileError, a *UsageError, a *MachineError or an internal error. With a
// *CompileError, the fields Language, SHA256, Main and Unused of the result are still set. After an
// error there is nothing to close.
//
// The program runs from a copy, in an empty working directory. To open a data file beside its source,
// it must therefore build the path from its own location. A relative path works only if an argument or
// a wrapper script names the file.
func Prepare(ctx context.Context, r runner.Runner, submission Submission, options Options) (Prepared, error) {
	prepared, err := prepare(ctx, r, submission, options)
	return prepared, exported(err)
}

func prepare(ctx context.Context, r runner.Runner, submission Submission, options Options) (Prepared, error) {
	p := preparer{runner: r, tools: options.Tools, options: options}
	defer debuglog.Phase(ctx, "prepare")()
	if program, ok := tsxProgram(submission.Command); ok && submission.Path == "" {
		submission = program
	}
	switch {
	case p.tools == nil && options.Local:
		p.tools = ToolsFor(ctx, submission)
	case p.tools == nil:
		p.tools = NewTools(os.Getenv("PATH"))
	}
	allowed, err := existing(options.AllowRead)
	if err != nil {
		return Prepared{}, err
	}
	p.options.AllowRead = allowed
	switch {
	case len(submission.Command) > 0 && submission.Path != "":
		return Prepared{}, &failure.UsageError{Subject: submission.Path, What: "there is a program and a command", Remedy: "give one of them"}
	case len(submission.Command) > 0:
		prepared, err := p.command(ctx, submission.Command)
		p.handInOfCommand(submission.Command).addTo(&prepared)
		return prepared, err
	case submission.Path == "":
		return Prepared{}, &failure.UsageError{Subject: "check", What: "there is nothing to check", Remedy: "name a program, a source file or a folder"}
	}
	return p.path(ctx, submission)
}

func (p *preparer) path(ctx context.Context, submission Submission) (Prepared, error) {
	p.tools.removeLeftovers(p.options.BuildRoot)
	absolute, err := filepath.Abs(submission.Path)
	if err != nil {
		return Prepared{}, fmt.Errorf("finding the current directory: %w", err)
	}
	info, err := os.Stat(absolute)
	if err != nil {
		return Prepared{}, failure.Unreadable(submission.Path, err)
	}
	if !info.IsDir() {
		return p.file(ctx, submission, absolute)
	}
	if submission.Program == nil && p.options.Rate != nil {
		if programs := Programs(absolute); len(programs) > 1 {
			return p.bestProgram(ctx, submission, programs)
		}
	}
	copyTo := func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, sum, err := recipe.CopyFolder(w, submission.Path)
		if err == nil {
			r, err = r.Compilable(*w)
		}
		return r, sum, err
	}
	switch course, isCourse := CourseFolder(submission.Path); {
	case submission.Program != nil && !submission.Program.Default:
		copyTo = func(w *workspace.Dir) (recipe.Recipe, string, error) {
			return submission.Program.copyTo(w, submission.Path)
		}
	case isCourse:
		if entry, ok := entryBesideManifest(course); ok && p.options.Local { // treat the folder as its main file
			submission.Path = entry
			return p.path(ctx, submission)
		}
		copyTo = func(w *workspace.Dir) (recipe.Recipe, string, error) { return copyCourse(*w, course) }
	}
	only := p.attempt(ctx, submission, copyTo)
	return only.prepared, only.err
}

// file prepares a submission that is a single file. If the file is the user's own (Options.Local), the
// files that it refers to are copied with it. If it then does not compile, a second attempt also
// copies the nearby sources that it uses.
func (p *preparer) file(ctx context.Context, submission Submission, file string) (Prepared, error) {
	var l lang.Language
	first := p.attempt(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, sum, err := copyFile(w, submission.Path, file)
		if l = r.Language; err != nil || !p.options.Local {
			return r, sum, err
		}
		return recipe.WithReferences(w, r, sum, file)
	})
	if p.options.Local && errors.As(first.err, new(*CompileError)) {
		if copyTo, ok := recipe.WithSiblings(file, l); ok {
			first = p.attempt(ctx, submission, copyTo)
		}
	}
	return first.prepared, first.err
}

// attempt is the outcome of preparing one program of a submission.
type attempt struct {
	prepared Prepared
	err      error
}

// attempt prepares one program in a build folder of its own.
func (p *preparer) attempt(ctx context.Context, submission Submission, copyTo recipe.CopyFunc) (a attempt) {
	w, err := p.newBuildDir(ctx)
	if err != nil {
		return attempt{err: err}
	}
	r, sum, err := copyTo(&w)
	if program := submission.Program; err == nil && program != nil && !program.Prebuilt {
		err = removeBuildOutput(w.Src)
	}
	if err == nil {
		handIn := p.handInOf(w, r, submission.Path)
		if a.prepared, err = p.fromCopy(ctx, w, r, submission); err == nil {
			p.confirmFiles(ctx, &handIn, r)
		}
		handIn.addTo(&a.prepared)
		a.prepared.SHA256 = sum
	}
	// A failure to clean up does not change the result.
	if a.err = failure.WithSubject(submission.Path, err); err != nil {
		_ = w.Temp.Remove()
	} else {
		_ = removal.All(w.Cache)
	}
	return a
}

// fromCopy builds the program in w.
func (p *preparer) fromCopy(ctx context.Context, w workspace.Dir, r recipe.Recipe, submission Submission) (Prepared, error) {
	if r.Uncompiled != nil { // prefer TypeScript sources; the JavaScript from tsc may be stale
		if _, err := p.tools.finder.Resolve(ctx, "", "", r.Uncompiled.Language.Needs); err == nil {
			r.Language, r.Sources = r.Uncompiled.Language, r.Uncompiled.Sources
		}
	}
	var err error
	if adapt := r.Language.Adapt; adapt != nil {
		if r.Language, err = adapt(r.Language, &w, r.Sources[0], r.Origin); err != nil {
			return Prepared{}, err
		}
	}
	prepared := Prepared{Language: r.Language.Name, uses: append([]string{r.Language.Name}, r.Made...)}
	if len(r.Unused) > 0 {
		prepared.Main, prepared.Unused = r.Sources[0], r.Unused
	}
	if r, prepared.Notes, err = r.WithoutSanitizers(w, p.runner.Confinement().Level); err != nil {
		return Prepared{}, err
	}
	if err := r.ResetTimes(w); err != nil {
		return Prepared{}, err
	}
	spec, err := p.build(ctx, w, &r, submission.Path, &prepared)
	if err != nil {
		return prepared, err
	}
	prepared.ByHand = byHand(w, r, spec, submission.Args).forThisSystem(p.tools)
	command := spec.Argv
	spec, named := withArguments(spec, submission.Args)
	if len(r.Sources) > 0 {
		if spec, err = p.withScriptFiles(ctx, spec, filepath.Join(w.Folder, r.Sources[0]), w); err != nil {
			return prepared, err
		}
	}
	here, _ := os.Getwd() // if this fails, no relative path can be resolved anyway
	spec = withLinks(spec, here, named)
	spec.Read = fileinfo.Distinct(spec.Read)
	prepared.Spec, prepared.Folder, prepared.Root, prepared.temp = spec, w.Folder, w.Src, w.Temp
	prepared.Launch = launchOf(r.Language, command, spec.Argv, len(submission.Args))
	prepared.rebuild = &rebuild{*p, w, r}
	return prepared, nil
}

// launchOf splits argv into its parts: an optional wrapper, then the language's command, then the
// program's own arguments. The last parameter is the number of those arguments.
func launchOf(l lang.Language, command, argv []string, arguments int) driver.Launch {
	last, end := len(command)-1, len(argv)-arguments
	if last == 0 {
		return driver.Launch{}
	}
	launch := driver.Launch{Interpreter: command[0], Flags: command[1:last], Main: command[last], Args: argv[end:], Warm: l.Warm}
	if end > len(command) {
		launch.Wrapper = argv[:end-len(command)]
	}
	return launch
}

func copyFile(w *workspace.Dir, subject, absolute string) (recipe.Recipe, string, error) {
	item, err := workspace.CopyFile(absolute, w.Src, workspace.DefaultLimits())
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r, isEntry, err := recognizeEntry(*w, absolute)
	if !isEntry {
		r, err = recipe.RecognizeFile(*w, subject, item.Path)
	}
	r.Origin = filepath.Dir(subject)
	return r, hex.EncodeToString(item.Sum[:]), failure.WithSubject(subject, err)
}

// existing returns the absolute forms of paths. If a path does not exist, the error is a *UsageError.
func existing(paths []string) ([]string, error) {
	var absolute []string
	for _, path := range paths {
		full, err := filepath.Abs(path)
		if err != nil {
			return nil, fmt.Errorf("finding the current directory: %w", err)
		}
		if _, err := os.Stat(full); err != nil {
			return nil, failure.Unreadable(path, err)
		}
		absolute = append(absolute, full)
	}
	return absolute, nil
}
