package toolchain

import (
	"context"

	"isrgrade/runner/toolchain/internal/course"
	"isrgrade/runner/toolchain/internal/recipe"
	"isrgrade/runner/toolchain/internal/workspace"
)

// CourseManifest is the file that marks a folder of the course "Build Kafka".
const CourseManifest = course.ManifestName

// Course is the manifest of a course folder: the course's Name, and the Language and Entrypoint of the program. Its
// fields are untrusted.
type Course = course.Course

// ReadCourse reads the course manifest in folder. The result found reports whether a manifest exists,
// valid or not. If the manifest is invalid, or its entry point is not a file in the folder, the error
// is a *UsageError.
func ReadCourse(folder string) (manifest Course, found bool, err error) {
	return course.Read(folder)
}

// CourseFolder looks for a folder that contains the file [CourseManifest]. It tries path itself, and then descends as
// long as there is only one subfolder, as in an unpacked archive. It does not read the manifest.
func CourseFolder(path string) (folder string, found bool) { return course.Folder(path) }

// CourseAround returns the nearest course folder that holds path, or "". The result is relative if path is.
func CourseAround(path string) string { return course.Around(path) }

// buildsAlone reports whether the file main still builds with the recipe r when it is copied, without any other file, into
// an empty folder. This matters because the online grader of the course "Build Kafka" takes only one file.
func (p *preparer) buildsAlone(ctx context.Context, main string, r recipe.Recipe) bool {
	w, err := p.NewDir(ctx)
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
