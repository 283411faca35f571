package toolchain

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
	"isrgrade/runner/toolchain/internal/fileinfo"
	"isrgrade/runner/toolchain/internal/lang"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// CourseFolder returns the course folder at path: path itself or, as in an unpacked archive, its
// only subfolder. It does not read the manifest.
func CourseFolder(path string) (folder string, found bool) {
	for range fileinfo.MaxDepth {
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
	for _, name := range fileinfo.NamesIn(folder) {
		if strings.HasPrefix(name, ".") || name == "__MACOSX/" {
			continue
		}
		if _, isSource := lang.OfFile(name); isSource {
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

// copyCourse copies a course folder, whose entry point may load files beside it.
func copyCourse(w workspace.Dir, folder string) (recipe.Recipe, string, error) {
	course, _, err := ReadCourse(folder)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r, err := course.buildRecipe()
	if err != nil {
		return recipe.Recipe{}, "", failure.WithSubject(folder, err)
	}
	items, err := workspace.CopyFolder(folder, w.Src, workspace.DefaultLimits(), courseMaterial(folder, course)...)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r.Origin = folder
	if usedBy := r.Language.Module.UsedBy; usedBy != nil && usedBy(w.Src, course.Entrypoint) {
		r.Language = r.Language.InModule()
	}
	return r, workspace.HashFolder(items), failure.WithSubject(folder, checkEntry(w, r))
}

// CourseAround returns the nearest course folder that holds path, or "". The result is relative
// if path is.
func CourseAround(path string) string {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return ""
	}
	folder, found := fileinfo.Above(absolute, CourseManifest)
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
	if _, err := course.buildRecipe(); err != nil {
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
func checkEntry(w workspace.Dir, r recipe.Recipe) error {
	head, err := fileinfo.HeadOf(filepath.Join(w.Src, r.Sources[0]))
	if err != nil {
		return &failure.UsageError{What: "its entry point is in a folder that is not copied, such as .git", Remedy: "put it beside " + CourseManifest}
	}
	if fileinfo.IsUTF16(head) {
		return &failure.UsageError{What: "its entry point is text in UTF-16", Remedy: "save it as UTF-8"}
	}
	return r.MakeReadable(w)
}

// recognizeEntry recognizes a single file that is the entry point of the manifest beside it. It
// ignores an invalid manifest.
func recognizeEntry(w workspace.Dir, file string) (r recipe.Recipe, ok bool, err error) {
	course, found, err := ReadCourse(filepath.Dir(file))
	if !found || err != nil || course.Entrypoint != filepath.Base(file) {
		return recipe.Recipe{}, false, nil
	}
	if r, err = course.buildRecipe(); err == nil {
		return r, true, checkEntry(w, r)
	}
	// The file may be recognizable without the manifest.
	head, _ := fileinfo.HeadOf(filepath.Join(w.Src, course.Entrypoint))
	if _, known := lang.OfFile(file); known || fileinfo.IsProgram(head) {
		return recipe.Recipe{}, false, nil
	}
	return recipe.Recipe{}, true, err
}

// oneFileNote warns if the copy in root has sources besides the entry point.
func oneFileNote(root, entry string) []string {
	var others []string
	for _, file := range fileinfo.FilesBelow(root, true, func(string) bool { return true }) {
		if name, _ := filepath.Rel(root, file); name != entry && lang.OfSource(file).Name != "" {
			others = append(others, filepath.ToSlash(name))
		}
	}
	if len(others) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The course's hosted grader takes one file, %s. This program also uses %s; move that code into %[1]s.", entry, failure.QuoteList(others))}
}
