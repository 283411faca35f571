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
)

type preparer struct {
	runner  runner.Runner
	tools   *Tools
	options Options
}

// Prepare copies and compiles a submission, using r for the build, and returns how to run it.
//
// The error is a *CompileError, a *UsageError, a *MachineError or an internal error. With a
// *CompileError, Prepared still has Language, SHA256, Main and Unused. After an error there is
// nothing to close.
//
// The program runs from a copy, in an empty working directory. It finds data files beside it only
// by its own path, unless an argument or a wrapper script names them.
func Prepare(ctx context.Context, r runner.Runner, submission Submission, options Options) (Prepared, error) {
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
		return Prepared{}, &UsageError{Subject: submission.Path, What: "there is a program and a command", Remedy: "give one of them"}
	case len(submission.Command) > 0:
		return p.command(ctx, submission.Command)
	case submission.Path == "":
		return Prepared{}, &UsageError{Subject: "check", What: "there is nothing to check", Remedy: "name a program, a source file or a folder"}
	}
	return p.path(ctx, submission)
}

// handInFunc copies a program into a build folder, and returns its recipe and digest.
type handInFunc func(w *buildDir) (recipe, string, error)

func (p *preparer) path(ctx context.Context, submission Submission) (Prepared, error) {
	p.tools.removeLeftovers(p.options.BuildRoot)
	absolute, err := filepath.Abs(submission.Path)
	if err != nil {
		return Prepared{}, fmt.Errorf("finding the current directory: %w", err)
	}
	info, err := os.Stat(absolute)
	if err != nil {
		return Prepared{}, unreadable(submission.Path, err)
	}
	if !info.IsDir() {
		return p.file(ctx, submission, absolute)
	}
	if submission.Program == nil && p.options.Rate != nil {
		if programs := Programs(absolute); len(programs) > 1 {
			return p.bestProgram(ctx, submission, programs)
		}
	}
	handIn := func(w *buildDir) (recipe, string, error) {
		r, sum, err := recognizedCopy(w, submission.Path)
		if err == nil {
			r, err = r.compilable(*w)
		}
		return r, sum, err
	}
	switch course, isCourse := CourseFolder(submission.Path); {
	case submission.Program != nil && !submission.Program.Default:
		handIn = func(w *buildDir) (recipe, string, error) { return submission.Program.handIn(w, submission.Path) }
	case isCourse:
		if entry, ok := entryBesideManifest(course); ok && p.options.Local { // the folder and its entry point get the same result
			submission.Path = entry
			return p.path(ctx, submission)
		}
		handIn = func(w *buildDir) (recipe, string, error) { return handInCourse(*w, course) }
	}
	only := p.attempt(ctx, submission, handIn)
	return only.prepared, only.err
}

// file prepares a single file. The user's own file is copied with the files that it refers to and,
// if it still does not compile, with the nearby sources that it uses.
func (p *preparer) file(ctx context.Context, submission Submission, file string) (Prepared, error) {
	var l language
	var isEntry bool
	first := p.attempt(ctx, submission, func(w *buildDir) (recipe, string, error) {
		r, sum, err := handInFile(w, submission.Path, file)
		if l, isEntry = r.language, r.course; err != nil || !p.options.Local {
			return r, sum, err
		}
		return withReferences(w, r, sum, file)
	})
	if p.options.Local && errors.As(first.err, new(*CompileError)) {
		if handIn, ok := withSiblings(file, l); ok {
			first = p.attempt(ctx, submission, handIn)
		}
	}
	if isEntry && first.err == nil {
		first.prepared.Notes = append(first.prepared.Notes, oneFileNote(first.prepared.Root, first.main)...)
	}
	return first.prepared, first.err
}

// attempt is the outcome of preparing one program of a submission.
type attempt struct {
	prepared Prepared
	err      error
	main     string // relative to the copy; "" if unknown
}

// attempt prepares one program in a build folder of its own.
func (p *preparer) attempt(ctx context.Context, submission Submission, handIn handInFunc) (a attempt) {
	w, err := p.newBuildDir(ctx)
	if err != nil {
		return attempt{err: err}
	}
	r, sum, err := handIn(&w)
	if err == nil {
		if len(r.sources) > 0 {
			a.main, _ = filepath.Rel(w.src, filepath.Join(w.dir, r.sources[0]))
			a.main = filepath.ToSlash(a.main)
		}
		a.prepared, err = p.fromCopy(ctx, w, r, submission)
		a.prepared.SHA256 = sum
	}
	// A failure to clean up does not change the result.
	if a.err = about(submission.Path, err); err != nil {
		_ = w.temp.Remove()
	} else {
		_ = removal.All(w.cache)
	}
	return a
}

// fromCopy builds the program in w.
func (p *preparer) fromCopy(ctx context.Context, w buildDir, r recipe, submission Submission) (Prepared, error) {
	if r.uncompiled != nil { // tsc's earlier output may be out of date
		if _, err := p.tools.finder.resolve(ctx, "", "", r.uncompiled.language.needs); err == nil {
			r.language, r.sources = r.uncompiled.language, r.uncompiled.sources
		}
	}
	var err error
	if adapt := r.language.adapt; adapt != nil {
		if r.language, err = adapt(r.language, &w, r.sources[0], r.origin); err != nil {
			return Prepared{}, err
		}
	}
	prepared := Prepared{Language: r.language.name, uses: append([]string{r.language.name}, r.made...)}
	if len(r.unused) > 0 {
		prepared.Main, prepared.Unused = r.sources[0], r.unused
	}
	if r, prepared.Notes, err = r.withoutSanitizers(w, p.runner.Confinement().Level); err != nil {
		return Prepared{}, err
	}
	spec, err := p.build(ctx, w, &r, submission.Path, &prepared)
	if err != nil {
		return prepared, err
	}
	prepared.ByHand = byHand(w, r, spec, submission.Args).forThisSystem(p.tools)
	command := spec.Argv
	spec, named := withArguments(spec, submission.Args)
	if len(r.sources) > 0 {
		if spec, err = p.wrapping(ctx, spec, filepath.Join(w.dir, r.sources[0]), w); err != nil {
			return prepared, err
		}
	}
	here, _ := os.Getwd() // without it no relative path exists
	spec = withLinks(spec, here, named)
	spec.Read = distinct(spec.Read)
	prepared.Spec, prepared.Folder, prepared.Root, prepared.temp = spec, w.dir, w.src, w.temp
	prepared.Launch = launchOf(r.language, command, spec.Argv, len(submission.Args))
	prepared.rebuild = &rebuild{*p, w, r}
	return prepared, nil
}

// launchOf splits argv into its parts: an optional wrapper, the language's command, and that many
// arguments.
func launchOf(l language, command, argv []string, arguments int) driver.Launch {
	last, end := len(command)-1, len(argv)-arguments
	if last == 0 {
		return driver.Launch{}
	}
	launch := driver.Launch{Interpreter: command[0], Flags: command[1:last], Main: command[last], Args: argv[end:], Warm: l.warm}
	if end > len(command) {
		launch.Wrapper = argv[:end-len(command)]
	}
	return launch
}

// recognizedCopy copies a folder into the build folder, and returns its recipe and digest. The
// digest is empty if the folder could not be copied.
func recognizedCopy(w *buildDir, path string) (recipe, string, error) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return recipe{}, "", fmt.Errorf("finding the current directory: %w", err)
	}
	items, err := copyFolder(absolute, w.src, handInBounds())
	if err != nil {
		return recipe{}, "", err
	}
	r, err := recognize(w, path)
	r.origin = path
	return r, hashFolder(items), err
}

func handInFile(w *buildDir, subject, absolute string) (recipe, string, error) {
	item, err := copyFile(absolute, w.src, handInBounds())
	if err != nil {
		return recipe{}, "", err
	}
	r, isEntry, err := recognizeEntry(*w, absolute)
	if !isEntry {
		r, err = recognizeFile(*w, subject, item.path)
	}
	r.origin = filepath.Dir(subject)
	return r, hex.EncodeToString(item.sum[:]), about(subject, err)
}

// existing makes paths absolute; a missing one is a *UsageError.
func existing(paths []string) ([]string, error) {
	var absolute []string
	for _, path := range paths {
		full, err := filepath.Abs(path)
		if err != nil {
			return nil, fmt.Errorf("finding the current directory: %w", err)
		}
		if _, err := os.Stat(full); err != nil {
			return nil, unreadable(path, err)
		}
		absolute = append(absolute, full)
	}
	return absolute, nil
}
