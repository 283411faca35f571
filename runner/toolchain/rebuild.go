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
	"isrgrade/runner/toolchain/internal/workspace"
)

// rebuild tries other sets of sources for a program whose first build has failed. In C and C++ it begins with the
// modules and headers of all folders, and then adds those in the other of the two languages. Then it builds the main file with the sources that it uses, twice without those
// that the compiler rejects, and at last alone. If all fail, it returns the build with the most sources.
func (p *preparer) rebuild(ctx context.Context, submission Submission, failed Compiled) Compiled {
	program := programs.Program{Name: submission.Program.Name}
	if main := path.Join(path.Dir(program.Name), "main.go"); path.Base(program.Name) == "go.mod" && fileinfo.IsFile(filepath.Join(submission.Path, main)) {
		program.Name = main
	}
	l, _ := lang.OfFile(fileinfo.WithoutBackupSuffix(program.Name))
	if !l.CompileTogether || build.Rejection(failed.err) == nil || failed.inputs == nil {
		return failed
	}
	if failed.inputs.isDeclared && !build.LacksDefinition(failed.err) { // the errors are those of the student's own build
		return failed
	}
	builds := []Compiled{failed}
	try := func(choose programs.SourceChoice) Compiled {
		choose.Undeclared = true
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
		if !build.LacksDefinition(mixed.err) || len(mixed.inputs.sources) > len(failed.inputs.sources) { // it has a module in the other language
			failed = mixed
		}
	}
	if compiled, ok := buildWithFewerSources(try, filepath.Join(submission.Path, program.Name)); ok {
		return compiled
	}
	return failed
}

// buildWithFewerSources leaves out the sources that the compiler rejects, and reports whether a build then succeeds.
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

// buildInputs is what a compiler was given.
type buildInputs struct {
	folder         string   // where it ran, relative to the submission
	sources, flags []string // relative to that folder
	isDeclared     bool     // the project names the sources
}

func (a buildInputs) equals(b buildInputs) bool {
	sorted := func(names []string) []string { return slices.Sorted(slices.Values(names)) }
	return a.folder == b.folder && slices.Equal(a.flags, b.flags) && slices.Equal(sorted(a.sources), sorted(b.sources))
}

// notesAfter returns a note on the sources that a failed build had and a does not, if there are any.
func (a buildInputs) notesAfter(failed buildInputs) []string {
	leftOut := slices.DeleteFunc(slices.Clone(failed.sources), func(name string) bool {
		return slices.Contains(a.sources, fileinfo.Relative(a.folder, path.Join(failed.folder, name)))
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

// inputsOf returns nil for the program of a course folder, which must build as it does in the course.
func inputsOf(w workspace.Dir, r recipe.Recipe) *buildInputs {
	if r.IsCourseEntryPoint {
		return nil
	}
	return &buildInputs{fileinfo.Relative(w.Src, w.ProgramDir), r.Sources, r.IncludeFlags("."), r.IsDeclared}
}

// buildUnlessTried is like copyAndBuild, but repeats the error of an earlier build that had the same inputs.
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

// recordUnusedSources adds to the error of a build that failed to link the sources of the folder that it left out.
func (c Compiled) recordUnusedSources(folder string) {
	problem := build.Rejection(c.err)
	if problem == nil || c.inputs == nil || len(c.inputs.sources) == 0 || !build.LacksDefinition(c.err) {
		return
	}
	problem.Unused = slices.DeleteFunc(programs.AllSources(folder), func(name string) bool {
		l, _ := lang.OfFile(name)
		return !l.HasHeaders() || slices.Contains(c.inputs.sources, fileinfo.Relative(c.inputs.folder, name))
	})
}
