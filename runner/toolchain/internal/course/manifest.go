// Package course handles the folders of the online course "Build Kafka". It reads their manifest, builds their program as
// the course does, and finds the reasons why the course may reject a program that works with isrgrade.
package course

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"unicode"

	"isrgrade/internal/osfile"
	"isrgrade/runner/toolchain/internal/failure"
)

// ManifestName is the file that marks a folder of the course "Build Kafka".
const ManifestName = ".shipthatcode.json"

const (
	maxManifestSize = 64 << 10
	manifestExample = `{"language": "python", "entrypoint": "main.py"}`
)

// Course is the manifest of a course folder. Its fields are untrusted.
type Course struct {
	Name       string `json:"course"` // the course's identifier, such as "build-kafka"; may be empty
	Language   string // the course's name for the language, such as "python" or "cpp"; may be empty
	Entrypoint string // the main file, as a clean slash-separated path relative to the folder
}

// IsOther reports whether the manifest belongs to a course other than "Build Kafka". The web site that offers that course
// uses the same name for the manifest in all its courses.
func (c Course) IsOther() bool { return c.Name != "" && c.Name != "build-kafka" }

// OtherNote returns a one-line note for a student of another course.
func (c Course) OtherNote() string {
	return fmt.Sprintf(`The folder is for the course %.60q; isrgrade checks only the lesson on replication of "Build Kafka".`, c.Name)
}

// Read reads the course manifest in folder. The result found reports whether a manifest exists,
// valid or not. If the manifest is invalid, or its entry point is not a file in the folder, the error
// is a *failure.UsageError.
func Read(folder string) (course Course, found bool, err error) {
	manifest := filepath.Join(folder, ManifestName)
	info, err := os.Lstat(manifest)
	if err != nil {
		return Course{}, false, nil
	}
	if !info.Mode().IsRegular() {
		return Course{}, true, badManifest(folder, "is not a regular file", "replace it with a file such as "+manifestExample)
	}
	// The file may have been replaced by a pipe or a link since it was checked. One more byte shows that it is too
	// large.
	content, err := osfile.ReadStart(osfile.OpenNoFollow, manifest, maxManifestSize+1)
	if err != nil {
		return Course{}, true, failure.Unreadable(manifest, err)
	}
	if course, err = parseManifest(folder, content); err != nil {
		return Course{}, true, err
	}
	if err := checkEntrypoint(folder, course.Entrypoint); err != nil {
		return Course{}, true, err
	}
	return course, true, nil
}

func parseManifest(folder string, content []byte) (Course, error) {
	if len(content) > maxManifestSize {
		return Course{}, badManifest(folder, fmt.Sprintf("is larger than %d KiB", maxManifestSize>>10), "restore it; it should read like "+manifestExample)
	}
	var course Course
	if err := json.Unmarshal(bytes.TrimPrefix(content, []byte("\ufeff")), &course); err != nil {
		return Course{}, badManifest(folder, "is not a JSON object with a language and an entry point", "restore it; it should read like "+manifestExample)
	}
	if course.Entrypoint == "" {
		return Course{}, badManifest(folder, `has no "entrypoint"`, "name the program's file, as in "+manifestExample)
	}
	if strings.ContainsFunc(course.Entrypoint, func(r rune) bool { return !unicode.IsGraphic(r) }) {
		return Course{}, badManifest(folder, fmt.Sprintf("names the entry point %.100q, which has a control character", course.Entrypoint),
			"use a plain file name, as in "+manifestExample)
	}
	if !filepath.IsLocal(course.Entrypoint) {
		return Course{}, badManifest(folder, fmt.Sprintf("names the entry point %.100q, which is outside the folder", course.Entrypoint),
			"name a file in the folder, as in "+manifestExample)
	}
	course.Entrypoint = path.Clean(course.Entrypoint)
	return course, nil
}

// checkEntrypoint returns an error unless name is a regular file inside folder, after following
// links.
func checkEntrypoint(folder, name string) error {
	root, err := os.OpenRoot(folder)
	if err != nil {
		return failure.Unreadable(folder, err)
	}
	defer root.Close()
	info, err := root.Stat(name)
	if errors.Is(err, fs.ErrPermission) {
		return failure.Unreadable(folder, err)
	}
	if err != nil || !info.Mode().IsRegular() {
		return badManifest(folder, fmt.Sprintf("names the entry point %.100q, which is not a file in the folder", name),
			`save the program under that name, or correct "entrypoint"`)
	}
	return nil
}

// badManifest returns the error for an invalid manifest in folder.
func badManifest(folder, what, remedy string) error {
	return &failure.UsageError{Subject: filepath.Join(folder, ManifestName), Inside: ManifestName, What: what, Remedy: remedy}
}
