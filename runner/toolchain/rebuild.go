package toolchain

import (
	"context"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/build"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/programs"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// rebuild retries a failed build with other sets of sources, because isrgrade may have guessed wrongly which files belong
// to the program. For C and C++, it first adds the modules (sources without a main function) of all folders. If the linker
// then still lacks a definition, it also looks for modules in the other of the two languages. After that, in any language,
// it leaves sources out; see buildWithFewerSources. If every attempt fails, it returns the failed build with the most
// sources.
func (p *preparer) rebuild(ctx context.Context, submission Submission, failed Compiled) Compiled {
	program := programs.Program{Name: submission.Program.Name}
	if main := path.Join(path.Dir(program.Name), "main.go"); path.Base(program.Name) == "go.mod" && fileinfo.IsFile(filepath.Join(submission.Path, main)) {
		program.Name = main
	}
	l, _ := lang.OfFile(fileinfo.WithoutBackupSuffix(program.Name))
	if !l.CompileTogether || build.Rejection(failed.err) == nil || failed.inputs == nil {
		return failed
	}
	// If CMakeLists.txt names the sources, the student's own build has the same errors, so they are reported as they are.
	// Only a missing definition is worth a retry.
	if failed.inputs.isListedByCMake && !build.LacksDefinition(failed.err) {
		return failed
	}
	builds := []Compiled{failed}
	try := func(choose programs.SourceChoice) Compiled {
		choose.IgnoreCMake = true
		compiled := p.buildUnlessTried(ctx, submission, builds, func(w *workspace.Dir) (recipe.Recipe, string, error) {
			return program.CopyTo(w, submission.Path, choose)
		})
		if compiled.err == nil {
			compiled.common.Notes = append(compiled.common.Notes, compiled.inputs.notesAfter(*failed.inputs)...)
		}
		builds = append(builds, compiled)
		return compiled
	}
	if l.HasHeaders() {
		if failed = try(programs.SourceChoice{AllModules: true}); build.Rejection(failed.err) == nil {
			return failed
		}
	}
	if l.HasHeaders() && build.LacksDefinition(failed.err) {
		mixed := try(programs.SourceChoice{Mixed: true})
		if build.Rejection(mixed.err) == nil {
			return mixed
		}
		// Report the errors of the mixed build if it found a module in the other language, which shows in different errors
		// or in more sources.
		if !build.LacksDefinition(mixed.err) || len(mixed.inputs.sources) > len(failed.inputs.sources) {
			failed = mixed
		}
	}
	if compiled, ok := buildWithFewerSources(try, filepath.Join(submission.Path, program.Name)); ok {
		return compiled
	}
	return failed
}

// buildWithFewerSources calls try to build the file main with the sources that it uses. After each failure it leaves out
// the sources that the compiler's errors name, and in the last round it builds main alone. It gives up if the errors are
// in code that the program needs. It reports whether a build succeeded.
func buildWithFewerSources(try func(programs.SourceChoice) Compiled, main string) (Compiled, bool) {
	const maxRebuilds = 4
	var choose programs.SourceChoice
	for round := 1; round <= maxRebuilds; round++ {
		choose.Alone = round == maxRebuilds
		compiled := try(choose)
		if compiled.err == nil {
			return compiled, true
		}
		problem := build.Rejection(compiled.err)
		if problem == nil || len(compiled.inputs.sources) == 1 {
			break
		}
		blamed := build.Blamed(problem, compiled.inputs.sources[1:])
		if build.IsInMainOrItsModule(problem, blamed, main) {
			break
		}
		if len(blamed) == 0 {
			blamed = compiled.inputs.sources[1:]
		}
		for _, name := range blamed {
			choose.Rejected = append(choose.Rejected, path.Join(compiled.inputs.folder, name))
		}
	}
	return Compiled{}, false
}

// buildInputs records the sources and flags that the compiler was given in one attempt to build a program.
type buildInputs struct {
	folder          string   // the compiler's working directory, relative to the submission
	sources, flags  []string // the sources and the flags for include folders; their paths are relative to folder
	included        []string // the files that the sources include, likewise
	isListedByCMake bool     // set if the sources are those that CMakeLists.txt names
}

func (a buildInputs) equals(b buildInputs) bool {
	sorted := func(names []string) []string { return slices.Sorted(slices.Values(names)) }
	return a.folder == b.folder && slices.Equal(a.flags, b.flags) && slices.Equal(sorted(a.sources), sorted(b.sources))
}

func (a buildInputs) uses(name string) bool {
	return slices.Contains(a.sources, name) || slices.Contains(a.included, name)
}

// notesAfter returns a note for the student that names the sources which the failed build had, and which the successful
// build with the inputs a left out. It returns nil if none was left out.
func (a buildInputs) notesAfter(failed buildInputs) []string {
	leftOut := slices.DeleteFunc(slices.Clone(failed.sources), func(name string) bool {
		return a.uses(fileinfo.Relative(a.folder, path.Join(failed.folder, name)))
	})
	if len(leftOut) == 0 {
		return nil
	}
	verb := "was"
	if len(leftOut) > 1 {
		verb = "were"
	}
	return []string{fmt.Sprintf("The sources do not build together. The program was built from %s only, and %s %s not used.", strings.Join(a.sources, ", "), strings.Join(leftOut, ", "), verb)}
}

// inputsOf returns the compiler's inputs for the recipe r in the build folder w. It returns nil for the program in a
// folder of the course "Build Kafka", which must be built as the course builds it, and so is never retried with other
// sources.
func inputsOf(w workspace.Dir, r recipe.Recipe) *buildInputs {
	if r.IsCourseEntryPoint {
		return nil
	}
	var included []string
	for _, file := range refs.Included(w.Src, r.SourcePaths(w)) {
		included = append(included, fileinfo.Relative(w.ProgramDir, file))
	}
	return &buildInputs{fileinfo.Relative(w.Src, w.ProgramDir), r.Sources, r.IncludeFlags("."), included, r.IsListedByCMake}
}

// buildUnlessTried is like copyAndBuild, but does not run the compiler if one of the earlier builds had the same sources
// and flags. It then returns the error of that earlier build.
func (p *preparer) buildUnlessTried(ctx context.Context, submission Submission, earlier []Compiled, copyTo recipe.CopyFunc) Compiled {
	at := -1
	compiled := p.copyAndBuild(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, digest, err := copyTo(w)
		at = slices.IndexFunc(earlier, func(c Compiled) bool { return err == nil && c.inputs != nil && c.inputs.equals(*inputsOf(*w, r)) })
		if at >= 0 {
			err = earlier[at].err
		}
		return r, digest, err
	})
	if at >= 0 {
		compiled.common, compiled.err = earlier[at].common, earlier[at].err
	}
	return compiled
}

// recordUnusedSources improves the error of a build whose linker lacked a definition. It stores in CompileError.Unused the
// C and C++ sources of folder that the build left out, since one of them may have the definition.
func (c Compiled) recordUnusedSources(folder string) {
	problem := build.Rejection(c.err)
	if problem == nil || c.inputs == nil || len(c.inputs.sources) == 0 || !build.LacksDefinition(c.err) {
		return
	}
	problem.Unused = slices.DeleteFunc(programs.AllSources(folder), func(name string) bool {
		l, _ := lang.OfFile(name)
		return !l.HasHeaders() || c.inputs.uses(fileinfo.Relative(c.inputs.folder, name))
	})
}
