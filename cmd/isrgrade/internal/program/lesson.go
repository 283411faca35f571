package program

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/grader/report"
	"isrgrade/internal/dialect"
	"isrgrade/runner/toolchain"
)

// CurrentCourse returns the course folder that contains the current directory. If there is none, the
// error names the course folders directly below it.
func CurrentCourse() (string, error) {
	if folder := toolchain.CourseAround("."); folder != "" {
		return folder, nil
	}
	switch below := coursesBelow(); len(below) {
	case 0:
		return "", usage.Errorf("no program given, and this is not a course folder (it has no %s); name the program, as in: isrgrade check leader.py", toolchain.CourseManifest)
	case 1:
		return "", usage.Errorf("this is not a course folder, but %s is; run: cd %[1]s && isrgrade check", below[0])
	default:
		return "", usage.Errorf("this is not a course folder, but %d folders in it are, such as %s and %s; name one, as in: isrgrade check %[2]s", len(below), below[0], below[1])
	}
}

// coursesBelow returns the course folders in the current directory, quoted for a shell.
func coursesBelow() []string {
	var found []string
	entries, _ := os.ReadDir(".") // an unreadable folder has nothing to suggest
	for _, entry := range entries {
		if course, exists, _ := toolchain.ReadCourse(entry.Name()); exists && !course.IsOther() {
			found = append(found, report.Visible(report.ShellWord(entry.Name())))
		}
	}
	return found
}

// lessonName matches a lesson as the course's script takes it: "10" or "10-replication".
var lessonName = regexp.MustCompile(`^0*(\d+)(-[a-z0-9-]+)?$`)

// ResolveLesson returns the course folder if arg is not a file but names the lesson on replication, as in
// "./run_tests.sh 10". It returns an error for another lesson, and any other arg unchanged.
func ResolveLesson(arg string) (string, error) {
	given := lessonName.FindStringSubmatch(arg)
	if _, err := os.Lstat(arg); given == nil || err == nil {
		return arg, nil
	}
	folder, err := CurrentCourse()
	if err != nil && len(coursesBelow()) == 0 {
		return arg, nil // the build reports the missing file
	}
	if course, _, _ := toolchain.ReadCourse(folder); err != nil || course.IsOther() {
		return folder, err
	}
	if number := replicationNumber(folder); given[1] != number || !strings.HasPrefix(dialect.LessonSuffix, given[2]) {
		return "", usage.Errorf("isrgrade checks only lesson %s, on replication: isrgrade check %[1]s; for lesson %s use the course's script: ./run_tests.sh %[2]s", number, arg)
	}
	return folder, nil
}

// replicationNumber returns the number of the lesson on replication in a course folder, or its number in
// the current edition of the course if the folder lacks its tests.
func replicationNumber(folder string) string {
	lessons, _ := os.ReadDir(filepath.Join(folder, "tests"))
	for _, lesson := range lessons {
		if match := lessonName.FindStringSubmatch(lesson.Name()); match != nil && strings.HasSuffix(match[2], dialect.LessonSuffix) {
			return match[1]
		}
	}
	return "10"
}
