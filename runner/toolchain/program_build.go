package toolchain

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/runner"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// copyTo copies folder into the build folder w, and removes the given files from the copy. It returns the
// recipe for building this program, and the digest of the folder's files.
func (p Program) copyTo(w *workspace.Dir, folder string, without []string) (recipe.Recipe, string, error) {
	if _, found, _ := ReadCourse(filepath.Join(folder, p.projectDir)); found && p.projectDir != "" {
		return copyCourse(*w, filepath.Join(folder, p.projectDir))
	}
	items, err := workspace.CopyFolder(folder, w.Src)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	var r recipe.Recipe
	if p.projectDir != "" {
		w.ProgramDir = filepath.Join(w.Src, p.projectDir)
		r, err = recipe.Recognize(w, folder)
	} else {
		w.ProgramDir = filepath.Join(w.Src, path.Dir(p.Name))
		r, err = p.recipeOfMain(*w, without)
	}
	if r.OriginalDir = folder; err == nil {
		r, err = r.ConvertAndRename(*w)
	}
	return r, workspace.HashFolder(items), err
}

// recipeOfMain returns the recipe for the program's main file in the copy w, and the sources that it uses.
// A backup takes the place of its original.
func (p Program) recipeOfMain(w workspace.Dir, without []string) (recipe.Recipe, error) {
	main := filepath.Join(w.Src, withoutBackupSuffix(p.Name))
	if os.Rename(filepath.Join(w.Src, p.Name), main) != nil { // a folder has that name, so let the build fail
		main = filepath.Join(w.Src, p.Name)
	}
	for _, name := range without {
		if err := os.Remove(filepath.Join(w.ProgramDir, name)); err != nil && !errors.Is(err, os.ErrNotExist) {
			return recipe.Recipe{}, fmt.Errorf("removing a source from the copy: %w", err)
		}
	}
	r := recipe.FromMain(main, w.Src)
	r.Language.RenameAll = r.Language.RequiredFileName != nil
	return r, nil
}

// maxRebuilds limits the builds with fewer sources. The last one has the main file alone.
const maxRebuilds = 4

// buildWithFewerSources is for a handed-in program whose sources do not build together. It builds the main file
// with the sources that it uses, then without those that the compiler rejects, and at last alone. If all that
// fails too, it returns failed, the first build.
func (p *preparer) buildWithFewerSources(ctx context.Context, submission Submission, failed Compiled) Compiled {
	program := Program{Name: submission.Program.Name}
	l, _ := lang.OfFile(withoutBackupSuffix(program.Name))
	if !l.CompileTogether || rejection(failed.err) == nil || failed.divisible == nil {
		return failed
	}
	var without, sources []string
	for round := 1; round <= maxRebuilds; round++ {
		compiled := p.copyAndBuild(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
			r, digest, err := program.copyTo(w, submission.Path, without)
			if round == maxRebuilds && err == nil {
				r.Sources = r.Sources[:1]
			}
			sources = r.Sources
			return r, digest, err
		})
		if compiled.err == nil {
			note := "The sources do not build together. The program was built from " + strings.Join(sources, ", ") + " only."
			compiled.common.Notes = append(compiled.common.Notes, note)
			return compiled
		}
		problem := rejection(compiled.err)
		if problem == nil || len(sources) == 1 {
			break
		}
		without = append(without, problem.blamed(sources[1:])...)
	}
	return failed
}

// buildWithoutBackups is for the user's own program whose sources do not build together. It leaves out copies such as
// "Follower copy.java", and nothing else, since the author needs the errors of every other source. If that does not
// help, it returns failed, the first build.
func (p *preparer) buildWithoutBackups(ctx context.Context, submission Submission, copyTo recipe.CopyFunc, failed Compiled) Compiled {
	backups := slices.DeleteFunc(slices.Clone(failed.divisible), func(name string) bool { return !fileinfo.BackupName.MatchString(name) })
	if rejection(failed.err) == nil || len(backups) == 0 || len(backups) == len(failed.divisible) {
		return failed
	}
	compiled := p.copyAndBuild(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, digest, err := copyTo(w)
		r.Sources = slices.DeleteFunc(r.Sources, fileinfo.BackupName.MatchString)
		return r, digest, err
	})
	if compiled.err != nil {
		return failed
	}
	compiled.common.Notes = append(compiled.common.Notes, "The sources do not build together. The program was built without "+strings.Join(backups, ", ")+".")
	return compiled
}

// buildWithOtherFolders is for a program in C or C++ that did not build. It adds the modules and headers in the
// submission's other folders. If there are none, it returns failed, the earlier build.
func (p *preparer) buildWithOtherFolders(ctx context.Context, submission Submission, copyTo recipe.CopyFunc, failed Compiled) Compiled {
	l, _ := lang.Find(func(l lang.Language) bool { return l.Name == failed.common.Language })
	if rejection(failed.err) == nil || l.References.IncludeVariable == "" {
		return failed
	}
	errNothingToAdd := errors.New("no other folder has a module or a header")
	compiled := p.copyAndBuild(ctx, submission, func(w *workspace.Dir) (recipe.Recipe, string, error) {
		r, digest, err := copyTo(w)
		if err != nil {
			return r, digest, err
		}
		r, added := r.WithOtherFolders(*w)
		if !added {
			return r, digest, errNothingToAdd
		}
		return r, digest, nil
	})
	if errors.Is(compiled.err, errNothingToAdd) {
		return failed
	}
	return compiled
}

// rejection returns err if it says that a compiler rejected a program, and not that it reached a limit.
func rejection(err error) *CompileError {
	if failed, ok := errors.AsType[*CompileError](err); ok && failed.Outcome.Ending == runner.Exited {
		return failed
	}
	return nil
}

// errorLine matches a line in which a compiler or a linker states an error. Indented lines only explain one.
var errorLine = regexp.MustCompile(`(?m)^(?:\S.*)?(?:\berror\b|undefined reference|multiple definition|\.go[:)]).*`)

// blamed returns the sources that the errors name or, if they name none, all of them.
func (e *CompileError) blamed(sources []string) []string {
	lines := strings.Join(errorLine.FindAllString(string(e.Output), -1), "\n")
	named := slices.DeleteFunc(slices.Clone(sources), func(name string) bool {
		name = regexp.QuoteMeta(strings.ToValidUTF8(name, "\ufffd"))
		return !regexp.MustCompile(`(?m)(?:^|[ (])(?:\./)?` + name + `[:)]`).MatchString(lines)
	})
	if len(named) == 0 {
		return sources
	}
	return named
}
