package course

import (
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

// Folder looks for a folder of the course "Build Kafka", that is, one that contains the file
// [ManifestName]. It tries path itself, and then descends as long as there is only one subfolder, as
// in an unpacked archive. It does not read the manifest.
func Folder(path string) (folder string, found bool) {
	for range fileinfo.MaxDepth {
		if _, err := os.Lstat(filepath.Join(path, ManifestName)); err == nil {
			return path, true
		}
		inner, ok := onlySubfolder(path)
		if !ok {
			break
		}
		path = inner
	}
	return "", false
}

// onlySubfolder returns the only subfolder of a folder that has no source files.
func onlySubfolder(folder string) (string, bool) {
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

// Copy copies a course folder into the build folder w, and returns its recipe (how to build it) and
// its SHA-256 digest. It copies more than the entry point (the main file), because that file may load
// others.
func Copy(w workspace.Dir, folder string) (recipe.Recipe, string, error) {
	course, _, err := Read(folder)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r, err := course.buildRecipe()
	if err != nil {
		return recipe.Recipe{}, "", failure.WithSubject(folder, err)
	}
	items, err := workspace.CopyFolder(folder, w.Src, courseMaterial(folder, course)...)
	if err != nil {
		return recipe.Recipe{}, "", err
	}
	r.OriginalDir = folder
	// A Go entry point that imports a package of its own module must be built in module mode.
	if usedBy := r.Language.Module.UsedBy; usedBy != nil && usedBy(w.Src, course.Entrypoint) {
		r.Language = r.Language.InModule()
	}
	return r, workspace.HashFolder(items), failure.WithSubject(folder, checkCopiedEntryPoint(w, r))
}

// Around returns the nearest course folder that holds path, or "". The result is relative
// if path is.
func Around(path string) string {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return ""
	}
	folder, found := fileinfo.FindUpward(absolute, ManifestName)
	up, err := filepath.Rel(absolute, folder)
	if !found || err != nil {
		return ""
	}
	return filepath.Join(path, up)
}

// EntryBesideManifest returns the path of a course folder's entry point. It reports false unless that
// file is directly in the folder and in a supported language.
func EntryBesideManifest(folder string) (string, bool) {
	course, _, err := Read(folder)
	if err != nil || course.Entrypoint == "" || strings.Contains(course.Entrypoint, "/") {
		return "", false
	}
	if _, err := course.buildRecipe(); err != nil {
		return "", false
	}
	return filepath.Join(folder, course.Entrypoint), true
}

// courseMaterial lists the subfolders that the course supplies and that are not part of the student's
// program. It leaves out a subfolder that holds the entry point (the main file) or, if the entry point
// is a symbolic link, the link's target.
func courseMaterial(folder string, course Course) []string {
	entry, _ := filepath.EvalSymlinks(filepath.Join(folder, course.Entrypoint))
	return slices.DeleteFunc([]string{"solutions", "tests"}, func(name string) bool {
		material, err := filepath.EvalSymlinks(filepath.Join(folder, name))
		return err == nil && osfile.Within(entry, material)
	})
}

// checkCopiedEntryPoint returns an error if the course's entry point (the main file) is missing from the copy in w.
// Otherwise it converts the file to the encoding that the compiler expects.
func checkCopiedEntryPoint(w workspace.Dir, r recipe.Recipe) error {
	if !fileinfo.IsFile(filepath.Join(w.Src, r.Sources[0])) {
		return &failure.UsageError{What: "its entry point is in a folder that is not copied, such as .git", Remedy: "put it beside " + ManifestName}
	}
	return r.ConvertEncoding(w)
}

// RecognizeEntryPoint returns the recipe for file if a course manifest in the same folder names it as the
// entry point. It reports false otherwise, or if the manifest is invalid.
func RecognizeEntryPoint(w workspace.Dir, file string) (r recipe.Recipe, ok bool, err error) {
	course, found, err := Read(filepath.Dir(file))
	if !found || err != nil || course.Entrypoint != filepath.Base(file) {
		return recipe.Recipe{}, false, nil
	}
	if r, err = course.buildRecipe(); err == nil {
		return r, true, checkCopiedEntryPoint(w, r)
	}
	// The manifest names a language that isrgrade cannot build. If the file's extension or first bytes show how to run it
	// anyway, ignore the manifest.
	head, _ := fileinfo.HeadOf(filepath.Join(w.Src, course.Entrypoint))
	if _, known := lang.OfFile(file); known || fileinfo.IsProgram(head) {
		return recipe.Recipe{}, false, nil
	}
	return recipe.Recipe{}, true, err
}
