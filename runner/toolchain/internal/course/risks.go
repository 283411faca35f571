package course

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/source/portability"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/refs"
	"isrgrade/runner/toolchain/internal/workspace"
)

// The course "Build Kafka" grades one file of a student's folder, the entry point that its manifest names. This file finds
// risks, the reasons why a program that passes with isrgrade may fail in the course: the checked file is not the entry
// point, or the program needs further files or libraries.

// Check collects the reasons why the course "Build Kafka", which grades only the entry point named in its manifest, may
// reject a program. The zero value stands for a program that is not in a course folder.
type Check struct {
	InCourse       bool
	entryPointRisk string   // the warning that the course grades another file than the one checked, or ""
	main           string   // the path of the main file; "" if it is not known
	otherFiles     []string // the other files that the program uses, relative to the main file's folder
	libraries      []string
}

// Examine finds the reasons why the course may reject the program that r describes, which has been copied to the build
// folder w but not yet built. The argument path is the submission's path. Examine looks for a course folder above that
// path only if local is set, which means that the submission is the user's own.
func Examine(w workspace.Dir, r recipe.Recipe, path string, local bool) Check {
	if !r.IsCourseEntryPoint && !local {
		return Check{}
	}
	if r.IsCourseEntryPoint && fileinfo.IsFolder(path) {
		path = r.OriginalDir
	}
	course, entry, found := enclosingCourse(path)
	if !found {
		return Check{}
	}
	check := Check{InCourse: true}
	if !r.IsCourseEntryPoint && !osfile.SameFile(path, entry) {
		check.entryPointRisk = course.entryPointWarning(filepath.Base(path))
	}
	if len(r.Sources) > 0 {
		check.findDependencies(filepath.Join(w.ProgramDir, r.Sources[0]), w.Src)
	} else if main, err := filepath.Abs(path); err == nil {
		// The recipe lists no sources, because a build tool such as Cargo chooses them. Start from the submission's path.
		check.findDependencies(main, refs.Anywhere)
	}
	return check
}

// ExamineCommand is like [Examine] for an explicit command line that is run in a course folder. It finds nothing unless
// local is set, which means that the folder is the user's own.
func ExamineCommand(command []string, local bool) Check {
	course, entry, found := enclosingCourse(".")
	if !found || !local {
		return Check{}
	}
	check := Check{InCourse: true}
	if slices.ContainsFunc(command, func(word string) bool { return osfile.SameFile(word, entry) }) {
		check.findDependencies(entry, refs.Anywhere)
	} else if _, err := course.buildRecipe(); err == nil {
		// The command does not name the entry point. Warn of that only if isrgrade could build the entry point itself. In
		// other languages, the command may well run an executable that was built from the entry point.
		check.entryPointRisk = course.entryPointWarning("this command")
	}
	return check
}

// enclosingCourse returns the manifest of the folder of "Build Kafka" that holds path, and the absolute path of
// its entry point. The manifest is empty if it is invalid.
func enclosingCourse(path string) (course Course, entry string, found bool) {
	folder := Around(path)
	if folder == "" {
		return Course{}, "", false
	}
	course, _, _ = Read(folder)
	entry, _ = filepath.Abs(filepath.Join(folder, course.Entrypoint)) // cannot fail, since filepath.Abs succeeded in Around
	return course, entry, !course.IsOther()
}

// entryPointWarning returns a sentence saying that the course grades a file other than the one that was
// checked.
func (c Course) entryPointWarning(checked string) string {
	if c.Entrypoint == "" {
		return ManifestName + " names no file of the folder as the entry point."
	}
	if checked == c.Entrypoint {
		checked = "this file of the same name"
	}
	return fmt.Sprintf("The course grades %.60s, not %.60s.", c.Entrypoint, checked)
}

// findDependencies records the libraries and the other files that the main file loads. It looks for files only
// below searchRoot, unless that is refs.Anywhere.
func (check *Check) findDependencies(main, searchRoot string) {
	l := lang.OfSource(main)
	code := l.WithoutComments(fileinfo.TextOf(main))
	check.main = main
	check.addFiles(refs.LoadedBy(main, code, searchRoot))
	// An imported name that matches one of the program's own files or folders is not a library.
	check.libraries = slices.DeleteFunc(l.Libraries(code), func(name string) bool {
		return slices.ContainsFunc(check.otherFiles, func(file string) bool {
			return slices.Contains(strings.Split(strings.TrimSuffix(file, filepath.Ext(file)), "/"), name)
		})
	})
	// A package of the program's own Go module counts as another file of the program, not as a library.
	if root, found := l.ModuleAbove(filepath.Dir(main)); found && searchRoot != refs.Anywhere {
		for _, name := range lang.ModulePackages(root, code) {
			check.otherFiles = append(check.otherFiles, name)
			check.libraries = slices.DeleteFunc(check.libraries, func(library string) bool { return library == name })
		}
	}
}

func (check *Check) addFiles(paths []string) {
	for _, path := range paths {
		if name, err := filepath.Rel(filepath.Dir(check.main), path); err == nil && !slices.Contains(check.otherFiles, filepath.ToSlash(name)) {
			check.otherFiles = append(check.otherFiles, filepath.ToSlash(name))
		}
	}
}

// ConfirmOtherFiles corrects the list of other files that a compiled program needs, after the program has been built. The
// list came from the source text, which can mislead: an #include may be disabled, and Java finds classes without any
// import. ConfirmOtherFiles therefore adds the sources whose declarations the program uses, and then clears the list if
// buildsAlone reports that the main file builds in an empty folder. Most programs use no other file, and so are not
// compiled again.
func (check *Check) ConfirmOtherFiles(r recipe.Recipe, buildsAlone func(main string) bool) {
	if check.main == "" || len(r.Sources) == 0 || strings.Contains(r.Language.Run, "{main}") {
		return // an interpreter loads files only when the program runs
	}
	if r.Language.CompileTogether {
		check.addFiles(refs.UsedSources(filepath.Dir(check.main), check.main, r.Language)[1:]) // without the main file
	}
	if len(check.otherFiles) > 0 && buildsAlone(check.main) {
		check.otherFiles = nil
	}
}

// Risks returns the reasons why the course may reject the program: those recorded in check, followed by ofBuild, which
// were found while compiling. It returns nil for a program that is not in a course folder.
func (check Check) Risks(ofBuild []portability.Risk) []portability.Risk {
	if !check.InCourse {
		return nil
	}
	var risks []portability.Risk
	if check.entryPointRisk != "" {
		risks = append(risks, portability.Risk{ID: "entry-point", Text: check.entryPointRisk})
	}
	if len(check.otherFiles) > 0 {
		risks = append(risks, portability.Risk{ID: "second-file", Text: "The hosted grader takes one file, but the program also uses " + firstAndCount(check.otherFiles) + "."})
	}
	if len(check.libraries) > 0 {
		risks = append(risks, portability.Risk{ID: "library", Text: "The hosted grader takes one file, and may not have " + firstAndCount(check.libraries) + "."})
	}
	return append(risks, ofBuild...)
}

// firstAndCount formats a list of names for a message, as in `"a.py" and 2 more`.
func firstAndCount(names []string) string {
	if len(names) == 1 {
		return fmt.Sprintf("%.60q", names[0])
	}
	return fmt.Sprintf("%.60q and %d more", names[0], len(names)-1)
}
