package toolchain

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// The course "Build Kafka" grades one file of a student's folder, the entry point that its manifest names.
// This file finds the reasons why a program that works here may fail there: it is another file, or it needs
// further files or libraries.

// Risk is a reason for which the course "Build Kafka" may reject a program. docs/course.md lists the ids.
type Risk struct {
	ID   string
	Text string // one short sentence
}

// courseCheck describes how a program differs from the entry point alone.
type courseCheck struct {
	inCourse       bool
	entryPointRisk string   // why the program is not the entry point, or ""
	main           string   // the path of the main file; "" if it is not known
	files          []string // the other files that it uses, relative to the main file
	libraries      []string
}

// checkForCourse examines the program r, which is copied to w but not yet built. It looks for a course folder
// above the submission only if that is the user's own.
func (p *preparer) checkForCourse(w workspace.Dir, r recipe.Recipe, path string) courseCheck {
	if !r.InCourse && !p.options.Local {
		return courseCheck{}
	}
	if r.InCourse && fileinfo.IsFolder(path) {
		path = r.Origin
	}
	course, entry, found := courseAbove(path)
	if !found {
		return courseCheck{}
	}
	check := courseCheck{inCourse: true}
	if !r.InCourse && !sameFile(path, entry) {
		check.entryPointRisk = course.entryPointWarning(filepath.Base(path))
	}
	if len(r.Sources) > 0 {
		check.findDependencies(filepath.Join(w.Folder, r.Sources[0]), w.Src)
	} else if main, err := filepath.Abs(path); err == nil { // it is built with a project
		check.findDependencies(main, "")
	}
	return check
}

// checkCommandForCourse examines a command that the user runs in a course folder.
func (p *preparer) checkCommandForCourse(command []string) courseCheck {
	course, entry, found := courseAbove(".")
	if !found || !p.options.Local {
		return courseCheck{}
	}
	check := courseCheck{inCourse: true}
	if slices.ContainsFunc(command, func(word string) bool { return sameFile(word, entry) }) {
		check.findDependencies(entry, "")
	} else if _, err := course.buildRecipe(); err == nil { // in other languages, the user has to build it
		check.entryPointRisk = course.entryPointWarning("this command")
	}
	return check
}

// courseAbove returns the manifest of the folder of "Build Kafka" that holds path, and the absolute path of
// its entry point. The manifest is empty if it is invalid.
func courseAbove(path string) (course Course, entry string, found bool) {
	folder := CourseAround(path)
	if folder == "" {
		return Course{}, "", false
	}
	course, _, _ = ReadCourse(folder)
	entry, _ = filepath.Abs(filepath.Join(folder, course.Entrypoint)) // cannot fail: CourseAround did the same
	return course, entry, !course.IsOther()
}

// entryPointWarning returns a sentence saying that the course grades a file other than the one that was
// checked.
func (c Course) entryPointWarning(checked string) string {
	if c.Entrypoint == "" {
		return CourseManifest + " names no file of the folder as the entry point."
	}
	if checked == c.Entrypoint {
		checked = "this file of the same name"
	}
	return fmt.Sprintf("The course grades %.60s, not %.60s.", c.Entrypoint, checked)
}

func sameFile(a, b string) bool {
	first, errFirst := os.Stat(a)
	second, errSecond := os.Stat(b)
	return errFirst == nil && errSecond == nil && os.SameFile(first, second)
}

// findDependencies reads the files and libraries that the main file loads. If limit is not empty, only
// files in that folder count.
func (check *courseCheck) findDependencies(main, limit string) {
	l := lang.OfSource(main)
	code := l.WithoutComments(fileinfo.TextOf(main))
	check.main = main
	check.addFiles(refs.LoadedBy(main, code, limit))
	check.libraries = slices.DeleteFunc(l.Libraries(code), func(name string) bool {
		return slices.ContainsFunc(check.files, func(file string) bool {
			return slices.Contains(strings.Split(strings.TrimSuffix(file, filepath.Ext(file)), "/"), name)
		})
	})
	if root, found := l.ModuleAbove(filepath.Dir(main)); found && limit != "" {
		for _, name := range lang.ModulePackages(root, code) {
			check.files = append(check.files, name)
			check.libraries = slices.DeleteFunc(check.libraries, func(library string) bool { return library == name })
		}
	}
}

func (check *courseCheck) addFiles(paths []string) {
	for _, path := range paths {
		if name, err := filepath.Rel(filepath.Dir(check.main), path); err == nil && !slices.Contains(check.files, filepath.ToSlash(name)) {
			check.files = append(check.files, filepath.ToSlash(name))
		}
	}
}

// confirmFiles asks the compiler whether a program that it has built needs other files. The text can mislead:
// an #include may be disabled, and Java finds classes without any import. Most programs name no other file,
// and are not compiled again.
func (p *preparer) confirmFiles(ctx context.Context, check *courseCheck, r recipe.Recipe) {
	if check.main == "" || len(r.Sources) == 0 || strings.Contains(r.Language.Run, "{main}") {
		return // an interpreter loads files only when the program runs
	}
	if r.Language.CompileTogether {
		check.addFiles(refs.UsedSources(check.main, r.Language)[1:])
	}
	if len(check.files) > 0 && p.buildsAlone(ctx, check.main, r) {
		check.files = nil
	}
}

// buildsAlone reports whether the main file of r builds in an empty folder.
func (p *preparer) buildsAlone(ctx context.Context, main string, r recipe.Recipe) bool {
	w, err := p.newBuildDir(ctx)
	if err != nil {
		return false
	}
	defer func() { _ = w.Temp.Remove() }() // if this fails, a later build removes the leftover files
	item, err := workspace.CopyFile(main, w.Src)
	if err != nil {
		return false
	}
	r.Sources = []string{item.Path}
	built, err := p.build(ctx, w, r, main, &Prepared{})
	if err == nil {
		_, err = built.findProducts()
	}
	return err == nil
}

// addTo puts the risks of the check before those that the build found.
func (check courseCheck) addTo(prepared *Prepared) {
	if prepared.InCourse = check.inCourse; !check.inCourse {
		prepared.Risks = nil
		return
	}
	var risks []Risk
	if check.entryPointRisk != "" {
		risks = append(risks, Risk{"entry-point", check.entryPointRisk})
	}
	if len(check.files) > 0 {
		risks = append(risks, Risk{"second-file", "The hosted grader takes one file, but the program also uses " + firstAndCount(check.files) + "."})
	}
	if len(check.libraries) > 0 {
		risks = append(risks, Risk{"library", "The hosted grader takes one file, and may not have " + firstAndCount(check.libraries) + "."})
	}
	prepared.Risks = append(risks, prepared.Risks...)
}

// firstAndCount returns the first name, and counts the others.
func firstAndCount(names []string) string {
	if len(names) == 1 {
		return fmt.Sprintf("%.60q", names[0])
	}
	return fmt.Sprintf("%.60q and %d more", names[0], len(names)-1)
}
