package toolchain

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"isrgrade/internal/debuglog"
	"isrgrade/internal/osfile"
	"isrgrade/runner"
	"isrgrade/runner/internal/tempfolder"
	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/programs"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// preparer holds the settings of one call of [Compile].
type preparer struct {
	build.Builder
	tools        *Tools
	manualOutput string // see [Options.ManualOutput]
	// isRelease makes C and C++ compile with NDEBUG defined, as they do in a release build of CMake.
	isRelease bool
	sourceAccess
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
	compiled := Compile(ctx, r, submission, options)
	prepared, err := compiled.Prepare(ctx, "")
	if err != nil {
		_ = compiled.Close() // if this fails, a later build removes the leftover files
	}
	return prepared, err
}

// Compile is the first half of [Prepare], for a caller that chooses among the products (executables or main
// classes) of a build. It copies and compiles a submission. Any error is returned by [Compiled.Prepare]. The
// caller must close the result.
func Compile(ctx context.Context, r runner.Runner, submission Submission, options Options) Compiled {
	p := preparer{
		sourceAccess: submission.Variant.sourceAccess,
		Runner:       r, BuildRoot: options.BuildRoot, CacheRoot: options.CacheRoot, WallLimit: options.WallLimit,
		Local: options.Local, Progress: options.Progress, manualOutput: options.ManualOutput,
	}
	defer debuglog.Phase(ctx, "prepare")()
	if program, ok := tsxProgram(submission.Command); ok && submission.Path == "" {
		program.Variant = submission.Variant
		submission = program
	}
	p.tools = options.WithTools(ctx, submission).Tools
	p.Finder, p.GoLibraryLock = p.tools.finder, &p.tools.goCacheMu
	var err error
	p.AllowRead, err = absolutePaths(options.AllowRead)
	switch {
	case err != nil:
		return Compiled{err: err}
	case len(submission.Command) > 0 && submission.Path != "":
		return Compiled{err: &failure.UsageError{Subject: submission.Path, What: "there is a program and a command", Remedy: "give one of them"}}
	case len(submission.Command) > 0:
		prepared, err := p.prepareCommand(ctx, submission.Command)
		check := course.ExamineCommand(submission.Command, p.Local)
		prepared.InCourse, prepared.Risks = check.InCourse, check.Risks(nil)
		if p.Local && !check.InCourse {
			prepared.Notes = append(prepared.Notes, libraryNote(refs.Anywhere, "", submission.Command...)...)
		}
		if p.Local {
			prepared.Notes = append(prepared.Notes, outdatedNote(submission.Command[0])...)
		}
		return Compiled{common: prepared, err: err}
	case submission.Path == "":
		return Compiled{err: &failure.UsageError{Subject: "check", What: "there is nothing to check", Remedy: "name a program, a source file or a folder"}}
	}
	return p.orAcceptingVariant(ctx, submission, p.compilePath(ctx, submission))
}

// compilePath compiles a submission that is a file or a folder.
func (p *preparer) compilePath(ctx context.Context, submission Submission) Compiled {
	p.tools.removeLeftovers(p.BuildRoot)
	absolute, err := filepath.Abs(submission.Path)
	if err != nil {
		return Compiled{err: fmt.Errorf("finding the current directory: %w", err)}
	}
	info, err := os.Stat(absolute)
	if err != nil {
		return Compiled{err: failure.Unreadable(submission.Path, err)}
	}
	if !info.IsDir() {
		// When a student's single file is graded, the files around it, such as CMakeLists.txt, are not part of the
		// submission.
		if !p.Local {
			return p.compileFile(ctx, submission, absolute)
		}
		return p.directOrByCMake(ctx, submission, absolute, "", func() Compiled {
			compiled := p.compileFile(ctx, submission, absolute)
			compiled.common.Notes = append(compiled.common.Notes, outdatedNote(absolute)...)
			return compiled
		})
	}
	copyTo := func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, digest, err := recipe.CopyFolder(w, submission.Path)
		if err == nil {
			r, err = r.ConvertAndRename(*w)
		}
		return r, digest, err
	}
	switch courseFolder, isCourse := course.Folder(submission.Path); {
	case submission.Program != nil && !submission.Program.Default: // the caller chose another program of the folder
		copyTo = func(w *workspace.Dir) (recipe.Recipe, string, error) {
			return submission.Program.CopyTo(w, submission.Path, programs.SourceChoice{})
		}
	case isCourse:
		// In the user's own course folder, compile the entry point as if the user had named that file.
		if entry, ok := course.EntryBesideManifest(courseFolder); ok && p.Local {
			submission.Path = entry
			return p.compilePath(ctx, submission)
		}
		copyTo = func(w *workspace.Dir) (recipe.Recipe, string, error) { return course.Copy(*w, courseFolder) }
	}
	direct := func() Compiled {
		compiled := p.copyAndBuild(ctx, submission, copyTo)
		if submission.Program != nil {
			compiled = p.rebuild(ctx, submission, compiled)
		}
		if main, found := mainInWorkspace(absolute); found && p.Local && build.Rejection(compiled.err) != nil {
			file := Submission{Path: filepath.Join(submission.Path, main), Args: submission.Args}
			return p.compileFile(ctx, file, filepath.Join(absolute, main))
		}
		compiled.recordUnusedSources(submission.Path)
		return compiled
	}
	if submission.Program == nil || submission.Program.Prebuilt {
		return direct()
	}
	return p.directOrByCMake(ctx, submission, filepath.Join(absolute, submission.Program.Name), absolute, direct)
}

// mainInWorkspace returns the main file of a folder that is only a part of a Go workspace. Naming that file makes the
// build copy the workspace's other modules too.
func mainInWorkspace(folder string) (main string, found bool) {
	root, found := fileinfo.FindUpward(folder, "go.work")
	if !found || root == folder {
		return "", false
	}
	names, l := fileinfo.NamesIn(folder), lang.Named("Go")
	at := slices.IndexFunc(names, func(name string) bool {
		return l.MatchesFile(name) && l.HasMain(fileinfo.TextOf(filepath.Join(folder, name)))
	})
	if at < 0 {
		return "", false
	}
	return names[at], true
}

// compileFile compiles a submission that is a single file. If the file is the user's own (Options.Local),
// the files that it refers to are copied with it. If it then does not compile, a second attempt also
// copies the nearby sources that it uses.
func (p *preparer) compileFile(ctx context.Context, submission Submission, file string) Compiled {
	var l lang.Language
	extraSources := p.extraSources
	copyWithReferences := func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, digest, err := copyFile(w, submission.Path, file)
		if l = r.Language; err != nil || !p.Local {
			return r, digest, err
		}
		return recipe.WithReferences(w, r, digest, file, extraSources)
	}
	compiled := p.copyAndBuild(ctx, submission, copyWithReferences)
	if rejected := build.Rejection(compiled.err); p.Local && l.BuildLoadsModules && rejected != nil {
		extraSources = slices.Concat(extraSources, refs.Nearby(file, string(rejected.Output)))
		return p.copyAndBuild(ctx, submission, copyWithReferences)
	}
	if p.Local && errors.As(compiled.err, new(*CompileError)) {
		if copyTo, ok := recipe.WithSiblings(file, l); ok {
			compiled = p.copyAndBuild(ctx, submission, copyTo)
		}
	}
	if p.Local && l.HasHeaders() && build.LacksDefinition(compiled.err) {
		if copyTo, ok := recipe.WithSiblings(file, lang.Mixed()); ok {
			return p.buildUnlessTried(ctx, submission, []Compiled{compiled}, copyTo)
		}
	}
	return compiled
}

// copyAndBuild creates a build folder, calls copyTo to copy a program into it, and builds that program. It removes the
// folder if a step fails.
func (p *preparer) copyAndBuild(ctx context.Context, submission Submission, copyTo recipe.CopyFunc) Compiled {
	w, err := p.NewDir(ctx)
	if err != nil {
		return Compiled{err: err}
	}
	r, digest, err := copyTo(&w)
	// Remove the output of the student's earlier builds from the copy, so that the program is built from its current
	// sources.
	if program := submission.Program; err == nil && program != nil && !program.Prebuilt {
		err = programs.RemoveBuildOutput(w.Src)
	}
	c := Compiled{submission: submission, inputs: inputsOf(w, r)}
	if err == nil {
		// Find the reasons why the course "Build Kafka" might reject the program.
		check := course.Examine(w, r, submission.Path, p.Local)
		if err = p.buildCopy(ctx, w, r, &c); err == nil {
			r.Language, _ = r.Language.WithVariant(submission.Variant.name)
			check.ConfirmOtherFiles(r, func(main string) bool { return p.buildsAlone(ctx, main, r) })
		}
		c.common.InCourse, c.common.Risks, c.common.SHA256 = check.InCourse, check.Risks(c.common.Risks), digest
		if p.Local && !check.InCourse && len(r.Sources) > 0 {
			c.common.Notes = append(c.common.Notes, libraryNote(w.Src, r.OriginalDir, r.SourcePaths(w)[0])...)
		}
	}
	// Errors from removing the build folder or its cache are ignored below, because they do not change the result.
	if err != nil {
		_ = w.Temp.Remove()
		return Compiled{common: c.common, inputs: c.inputs, err: failure.WithSubject(submission.Path, err)}
	}
	_ = tempfolder.RemoveAll(w.Cache)
	return c
}

// explainRejection adds what the sources in w show about a failed build. The argument encoding has the note on their
// encoding, if any.
func explainRejection(rejected *CompileError, w workspace.Dir, r recipe.Recipe, encoding []string) {
	rejected.NeedsVariant = r.Language.NeededVariant(string(rejected.Output), w.Src) != ""
	rejected.UTF16Source = recipe.UTF16Source(w, rejected.Output)
	if rejected.UTF16Source == "" && encoding != nil {
		rejected.Remark = encoding[0]
	}
}

// buildCopy adapts the copied program in w to its compiler, builds it, and records the outcome in c.
func (p *preparer) buildCopy(ctx context.Context, w workspace.Dir, r recipe.Recipe, c *Compiled) (err error) {
	r, doubt, advice := p.chooseScript(ctx, w, r)
	if slices.Contains(r.HigherStartLevels(w), p.startLevel) {
		r.StartLevel = p.startLevel
	}
	if p.isRelease && r.Language.HasHeaders() {
		r.Language.Build += " -DNDEBUG"
		r.Language.ManualBuild += " -DNDEBUG"
	}
	r = p.withStatedStandard(w, r, c.submission.Path)
	var variant lang.Variant
	if r.Language, variant = r.Language.WithVariant(c.submission.Variant.name); variant.ChoosesSources {
		c.inputs = nil
	}
	r = r.WithCXXModules(&w)
	if adapt := r.Language.Adapt; adapt != nil {
		if r.Language, err = adapt(r.Language, &w, r.Sources[0], r.OriginalDir); err != nil {
			return err
		}
	}
	r, notes, err := r.WithoutSanitizers(w, p.Runner.Confinement().Level)
	if err != nil {
		return err
	}
	if err := r.ResetTimes(w); err != nil {
		return err
	}
	encoding := r.EncodingNote(w)
	if note := c.submission.Variant.note; note != "" {
		notes = append(notes, note)
	}
	notes = slices.Concat(notes, encoding, r.LinkMiscased(w))
	c.common = Prepared{Language: r.Language.Name, Notes: notes, languages: append([]string{r.Language.Name}, r.MakeLanguages...)}
	if len(r.UnusedSources) > 0 {
		c.common.Main, c.common.Unused = r.Sources[0], r.UnusedSources
	}
	c.build, err = p.build(ctx, w, r, c.submission.Path, &c.common)
	// If the build failed, correct the #include lines that work only on Windows or macOS, and build again. This is not
	// done before the first build, because "string.h" may mean the system's header and not the student's String.h.
	if build.Rejection(err) != nil {
		if corrected, _ := r.CorrectIncludes(w); len(corrected) > 0 {
			r, c.common.Notes = r.WithHeaders(&w), append(notes, corrected...)
			c.build, err = p.build(ctx, w, r, c.submission.Path, &c.common)
		}
	}
	if rejected := build.Rejection(err); rejected != nil {
		explainRejection(rejected, w, r, encoding)
	}
	if doubt != "" {
		c.common.addDoubt(doubt, advice)
	}
	if err != nil {
		return err
	}
	c.common.addAlternatives(r.Alternatives(w))
	c.products, err = c.build.findProducts()
	return err
}

// withStatedStandard makes r try first the standard that its project names. The project of the user's own file is not
// in the copy w, so it is looked for around the submission's path.
func (p *preparer) withStatedStandard(w workspace.Dir, r recipe.Recipe, path string) recipe.Recipe {
	switch {
	case len(r.Sources) == 0:
		return r
	case p.Local && fileinfo.IsFile(path):
		return r.WithStatedStandard(osfile.AbsPath(path), "")
	}
	return r.WithStatedStandard(r.SourcePaths(w)[0], w.Src)
}

// build compiles the program in the build folder w. It stores in prepared the compiler's output, and the reasons
// that it found why the course "Build Kafka" may reject the program.
func (p *preparer) build(ctx context.Context, w workspace.Dir, r recipe.Recipe, subject string, prepared *Prepared) (*buildState, error) {
	built, err := p.Build(ctx, w, r, subject)
	prepared.BuildOutput, prepared.Risks = built.Output, built.Risks
	if err != nil {
		return nil, err
	}
	prepared.Notes = slices.Concat(prepared.Notes, built.Notes())
	state := &buildState{preparer: *p, dir: w, recipe: built.Recipe, tools: built.Tools}
	if built.Recipe.Language.UsesClassArchive {
		// Making the archive takes longer than it saves one student, so that waits until there is a class to grade.
		const fewBuilds = 4
		if archive, err := p.JDK(built.Tools).ProgramArchive(ctx, p.tools.javaBuilds.Add(1) > fewBuilds); err == nil {
			state.classArchive = archive
		}
	}
	return state, nil
}

// copyFile copies a single file, and returns its recipe (how to build it) and digest. Errors name the
// subject, the path as the user gave it.
func copyFile(w *workspace.Dir, subject, absolute string) (recipe.Recipe, string, error) {
	item, err := workspace.CopyFile(absolute, w.Src)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r, isEntry, err := course.RecognizeEntryPoint(*w, absolute)
	if !isEntry {
		r, err = recipe.RecognizeFile(*w, subject, item.Path)
	}
	r.OriginalDir = filepath.Dir(subject)
	return r, hex.EncodeToString(item.Sum[:]), failure.WithSubject(subject, err)
}

// absolutePaths returns the absolute forms of paths. If a path does not exist, the error is a *UsageError.
func absolutePaths(paths []string) ([]string, error) {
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
