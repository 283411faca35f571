package toolchain

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
)

// CourseFolder returns the course folder at path: path itself or, as in an unpacked archive, its
// only subfolder. It does not read the manifest.
func CourseFolder(path string) (folder string, found bool) {
	for range maxDepth {
		if _, err := os.Lstat(filepath.Join(path, CourseManifest)); err == nil {
			return path, true
		}
		inner, ok := wrappedFolder(path)
		if !ok {
			break
		}
		path = inner
	}
	return "", false
}

// wrappedFolder returns the only subfolder of a folder that has no source files.
func wrappedFolder(folder string) (string, bool) {
	if info, err := os.Stat(folder); err != nil || !info.IsDir() {
		return "", false
	}
	var inner []string
	for _, name := range namesIn(folder) {
		if strings.HasPrefix(name, ".") || name == "__MACOSX/" {
			continue
		}
		if _, isSource := languageOf(name); isSource {
			return "", false
		}
		if strings.HasSuffix(name, "/") {
			inner = append(inner, name)
		}
	}
	if len(inner) != 1 {
		return "", false
	}
	return filepath.Join(folder, inner[0]), true
}

// handInCourse copies a course folder, whose entry point may load files beside it.
func handInCourse(w buildDir, folder string) (recipe, string, error) {
	course, _, err := ReadCourse(folder)
	if err != nil {
		return recipe{}, "", err
	}
	r, err := course.recipe()
	if err != nil {
		return recipe{}, "", about(folder, err)
	}
	items, err := copyFolder(folder, w.src, handInBounds(), courseMaterial(folder, course)...)
	if err != nil {
		return recipe{}, "", err
	}
	r.origin = folder
	if usedBy := r.language.module.usedBy; usedBy != nil && usedBy(w.src, course.Entrypoint) {
		r.language = r.language.inModule()
	}
	return r, hashFolder(items), about(folder, checkEntry(w, r))
}

// importsOwnModule reports whether a Go file uses a package of the module in folder.
func importsOwnModule(folder, file string) bool {
	module := regexp.MustCompile(`(?m)^module\s+(\S+)`).FindStringSubmatch(textOf(filepath.Join(folder, "go.mod")))
	return module != nil && strings.Contains(textOf(filepath.Join(folder, file)), `"`+module[1]+"/")
}

// CourseAround returns the nearest course folder that holds path, or "". The result is relative
// if path is.
func CourseAround(path string) string {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return ""
	}
	folder, found := above(absolute, CourseManifest)
	up, err := filepath.Rel(absolute, folder)
	if !found || err != nil {
		return ""
	}
	return filepath.Join(path, up)
}

// entryBesideManifest returns the entry point of a course folder if it is directly in it.
func entryBesideManifest(folder string) (string, bool) {
	course, _, err := ReadCourse(folder)
	if err != nil || course.Entrypoint == "" || strings.Contains(course.Entrypoint, "/") {
		return "", false
	}
	if _, err := course.recipe(); err != nil {
		return "", false
	}
	return filepath.Join(folder, course.Entrypoint), true
}

// courseMaterial lists the course's folders that are not part of the program. It omits one that
// holds the entry point or the target of its link.
func courseMaterial(folder string, course Course) []string {
	entry, _ := filepath.EvalSymlinks(filepath.Join(folder, course.Entrypoint))
	return slices.DeleteFunc([]string{"solutions", "tests"}, func(name string) bool {
		material, err := filepath.EvalSymlinks(filepath.Join(folder, name))
		return err == nil && osfile.Within(entry, material)
	})
}

// checkEntry checks the copy of an entry point and converts its encoding.
func checkEntry(w buildDir, r recipe) error {
	head, err := headOf(filepath.Join(w.src, r.sources[0]))
	if err != nil {
		return &UsageError{What: "its entry point is in a folder that is not copied, such as .git", Remedy: "put it beside " + CourseManifest}
	}
	if isUTF16(head) {
		return &UsageError{What: "its entry point is text in UTF-16", Remedy: "save it as UTF-8"}
	}
	return r.makeReadable(w)
}

// recognizeEntry recognizes a single file that is the entry point of the manifest beside it. It
// ignores an invalid manifest.
func recognizeEntry(w buildDir, file string) (r recipe, ok bool, err error) {
	course, found, err := ReadCourse(filepath.Dir(file))
	if !found || err != nil || course.Entrypoint != filepath.Base(file) {
		return recipe{}, false, nil
	}
	if r, err = course.recipe(); err == nil {
		return r, true, checkEntry(w, r)
	}
	// The file may be recognizable without the manifest.
	head, _ := headOf(filepath.Join(w.src, course.Entrypoint))
	if _, known := languageOf(file); known || isProgram(head) {
		return recipe{}, false, nil
	}
	return recipe{}, true, err
}
