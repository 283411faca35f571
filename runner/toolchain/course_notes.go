package toolchain

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
)

// javaCourseNotes explains why the course's script would reject a program that isrgrade has built.
// The script runs javac FILE, then java with the file's name.
func javaCourseNotes(w buildDir, original string) []string {
	var notes []string
	if strings.HasPrefix(textOf(original), "\ufeff") {
		notes = append(notes, "The file begins with a byte order mark (BOM), which javac rejects, so the course's run_tests.sh cannot build it. Save it as UTF-8 without BOM.")
	}
	name := stem(filepath.ToSlash(original))
	if classes, err := classesWithMain(w.out); err == nil && !slices.Contains(classes, name) {
		notes = append(notes, fmt.Sprintf("The course's run_tests.sh starts the class %s, so it cannot run this program. Put main into that class, and remove any package line.", name))
	}
	return notes
}

// oneFileNote warns if the copy in root has sources besides the entry point.
func oneFileNote(root, entry string) []string {
	var others []string
	for _, file := range filesBelow(root, true, func(string) bool { return true }) {
		if name, _ := filepath.Rel(root, file); name != entry && sourceLanguage(file).name != "" {
			others = append(others, filepath.ToSlash(name))
		}
	}
	if len(others) == 0 {
		return nil
	}
	return []string{fmt.Sprintf("The course's hosted grader takes one file, %s. This program also uses %s; move that code into %[1]s.", entry, listed(others))}
}
