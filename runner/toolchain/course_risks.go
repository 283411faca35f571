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

// Risk is a reason for which the course "Build Kafka" may reject a program. docs/course.md lists the ids.
type Risk struct {
	ID   string
	Text string // one short sentence
}

// handIn describes how a program in a course folder differs from what the course takes: the entry point
// alone.
type handIn struct {
	inCourse  bool
	misplaced string   // why the program is not the entry point, or ""
	main      string   // the path of the main file; "" if it is not known
	files     []string // the other files that it uses, relative to the main file
	libraries []string
}

// handInOf examines the program r, which is copied to w but not yet built. It looks for a course folder
// above the submission only if that is the user's own.
func (p *preparer) handInOf(w workspace.Dir, r recipe.Recipe, path string) handIn {
	if !r.Course && !p.options.Local {
		return handIn{}
	}
	if r.Course && fileinfo.IsFolder(path) {
		path = r.Origin
	}
	course, entry, found := courseAbove(path)
	if !found {
		return handIn{}
	}
	h := handIn{inCourse: true}
	if !r.Course && !sameFile(path, entry) {
		h.misplaced = course.grades(filepath.Base(path))
	}
	if len(r.Sources) > 0 {
		h.findUses(filepath.Join(w.Folder, r.Sources[0]), w.Src)
	} else if main, err := filepath.Abs(path); err == nil { // it is built with a project
		h.findUses(main, "")
	}
	return h
}

// handInOfCommand examines a command that the user runs in a course folder.
func (p *preparer) handInOfCommand(command []string) handIn {
	course, entry, found := courseAbove(".")
	if !found || !p.options.Local {
		return handIn{}
	}
	h := handIn{inCourse: true}
	if slices.ContainsFunc(command, func(word string) bool { return sameFile(word, entry) }) {
		h.findUses(entry, "")
	} else if _, err := course.buildRecipe(); err == nil { // in other languages, the user has to build it
		h.misplaced = course.grades("this command")
	}
	return h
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

// grades returns the sentence that says that the course grades something else than what was checked.
func (c Course) grades(checked string) string {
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

// findUses reads the files and libraries that the main file loads. If limit is not empty, only files in that
// folder count.
func (h *handIn) findUses(main, limit string) {
	l := lang.OfSource(main)
	code := l.Code(fileinfo.TextOf(main))
	h.main = main
	h.addFiles(refs.LoadedBy(main, code, limit))
	h.libraries = slices.DeleteFunc(l.Libraries(code), func(name string) bool {
		return slices.ContainsFunc(h.files, func(file string) bool {
			return slices.Contains(strings.Split(strings.TrimSuffix(file, filepath.Ext(file)), "/"), name)
		})
	})
	if root, found := l.ModuleAbove(filepath.Dir(main)); found && limit != "" {
		for _, name := range lang.OwnPackages(root, code) {
			h.files = append(h.files, name)
			h.libraries = slices.DeleteFunc(h.libraries, func(library string) bool { return library == name })
		}
	}
}

func (h *handIn) addFiles(paths []string) {
	for _, path := range paths {
		if name, err := filepath.Rel(filepath.Dir(h.main), path); err == nil && !slices.Contains(h.files, filepath.ToSlash(name)) {
			h.files = append(h.files, filepath.ToSlash(name))
		}
	}
}

// confirmFiles asks the compiler whether a program that it has built needs other files. The text can mislead:
// an #include may be disabled, and Java finds classes without any import. Most programs name no other file,
// and are not compiled again.
func (p *preparer) confirmFiles(ctx context.Context, h *handIn, r recipe.Recipe) {
	if h.main == "" || len(r.Sources) == 0 || strings.Contains(r.Language.Run, "{main}") {
		return // an interpreter loads files only when the program runs
	}
	if r.Language.Together {
		h.addFiles(refs.UsedSources(h.main, r.Language)[1:])
	}
	if len(h.files) > 0 && p.buildsAlone(ctx, h.main, r) {
		h.files = nil
	}
}

// buildsAlone reports whether the main file of r builds in an empty folder.
func (p *preparer) buildsAlone(ctx context.Context, main string, r recipe.Recipe) bool {
	w, err := p.newBuildDir(ctx)
	if err != nil {
		return false
	}
	defer func() { _ = w.Temp.Remove() }() // if this fails, a later build removes the leftover files
	item, err := workspace.CopyFile(main, w.Src, workspace.DefaultLimits())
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

// addTo puts the risks of h before those that the build found.
func (h handIn) addTo(prepared *Prepared) {
	if prepared.InCourse = h.inCourse; !h.inCourse {
		prepared.Risks = nil
		return
	}
	var risks []Risk
	if h.misplaced != "" {
		risks = append(risks, Risk{"entry-point", h.misplaced})
	}
	if len(h.files) > 0 {
		risks = append(risks, Risk{"second-file", "The hosted grader takes one file, but the program also uses " + firstOf(h.files) + "."})
	}
	if len(h.libraries) > 0 {
		risks = append(risks, Risk{"library", "The hosted grader takes one file, and may not have " + firstOf(h.libraries) + "."})
	}
	prepared.Risks = append(risks, prepared.Risks...)
}

// firstOf returns the first name, and counts the others.
func firstOf(names []string) string {
	if len(names) == 1 {
		return fmt.Sprintf("%.60q", names[0])
	}
	return fmt.Sprintf("%.60q and %d more", names[0], len(names)-1)
}
