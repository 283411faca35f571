package program

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/cases/dialect"
	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/usage"
	"isrgrade/internal/osfile"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
	"isrgrade/runner/toolchain"
)

// A course folder is the folder that a student gets from an online course such as "Build Kafka". It has a manifest, the
// program, and the tests of each lesson. Course.IsOther reports whether the folder is from a course other than "Build
// Kafka".

// CurrentFolder returns the folder that a check without arguments is about: the nearest course folder or students' folder
// (one with an isrgrade.yaml) that contains the current directory.
func CurrentFolder() (string, error) {
	course, file := toolchain.CourseAround("."), config.PublicFileAround(".")
	if file != "" && (course == "" || osfile.Within(config.Absolute(file), config.Absolute(course))) {
		return filepath.Dir(file), nil
	}
	return currentCourse()
}

// currentCourse returns the course folder that contains the current directory. If there is none, the
// error names the course folders directly below it.
func currentCourse() (string, error) {
	if folder := toolchain.CourseAround("."); folder != "" {
		return folder, nil
	}
	switch below := coursesBelow(); len(below) {
	case 0:
		if slices.ContainsFunc(toolchain.Programs("."), isAtTop) {
			return "", usage.Errorf("no program given; to check the one in this folder, run: %s",
				suggest.Command("check ."))
		}
		return "", usage.Errorf("no program given, and this is not a course folder (it has no %s or %s); name the program, as in: %s", toolchain.CourseManifest, config.PublicName,
			suggest.Example("check leader.py"))
	case 1:
		return "", usage.Errorf("no program given, but the folder %s has an exercise; run: %s",
			below[0], suggest.Then("cd "+below[0], suggest.Example("check")))
	default:
		return "", usage.Errorf("no program given, but %d folders here have an exercise, such as %s and %s; name one, as in: %s",
			len(below), below[0], below[1], suggest.Command("check %s", suggest.Quoted(below[0])))
	}
}

// isAtTop reports whether a program belongs to the folder in which it was found, rather than to some project below it.
func isAtTop(p toolchain.Program) bool {
	return p.Own || !strings.Contains(p.Name, "/") || strings.HasPrefix(p.Name, "src/")
}

// coursesBelow returns the course folders and students' folders in the current directory, quoted for a shell.
func coursesBelow() []string {
	var found []string
	entries, _ := os.ReadDir(".") // an unreadable folder has nothing to suggest
	for _, entry := range entries {
		isStudents := osfile.Exists(filepath.Join(entry.Name(), config.PublicName))
		if course, exists, _ := toolchain.ReadCourse(entry.Name()); exists && !course.IsOther() || isStudents {
			found = append(found, textfmt.Visible(suggest.ShellWord(entry.Name())))
		}
	}
	return found
}

// lessonName matches a lesson as the course's script takes it: "10" or "10-replication".
var lessonName = regexp.MustCompile(`^0*(\d+)(-[a-z0-9-]+)?$`)

func parseLesson(name string) (number, suffix string, ok bool) {
	match := lessonName.FindStringSubmatch(name)
	if match == nil {
		return "", "", false
	}
	return match[1], match[2], true
}

// ResolveLesson lets "isrgrade check 10" work like the course's "./run_tests.sh 10". If arg is not a file
// but names the lesson on replication, it returns the course folder. For another lesson it returns an
// error. Any other arg is returned unchanged.
func ResolveLesson(arg string) (string, error) {
	number, suffix, isLesson := parseLesson(arg)
	if _, err := os.Lstat(arg); !isLesson || err == nil {
		return arg, nil
	}
	folder, err := currentCourse()
	if err != nil && len(coursesBelow()) == 0 {
		// There is no course folder here, so arg is just the name of a missing file. The build reports that.
		return arg, nil
	}
	if course, _, _ := toolchain.ReadCourse(folder); err != nil || course.IsOther() {
		return folder, err
	}
	if want := replicationNumber(folder); number != want || !strings.HasPrefix(dialect.LessonSuffix, suffix) {
		return "", usage.Errorf("isrgrade checks only lesson %s, on replication: %s; for lesson %s use the course's script: ./run_tests.sh %[3]s",
			want, suggest.Command("check %s", want), arg)
	}
	return folder, nil
}

// replicationNumber returns the number of the lesson on replication in a course folder, or its number in
// the current edition of the course if the folder lacks its tests.
func replicationNumber(folder string) string {
	lessons, _ := os.ReadDir(filepath.Join(folder, "tests"))
	for _, lesson := range lessons {
		if number, suffix, ok := parseLesson(lesson.Name()); ok && strings.HasSuffix(suffix, dialect.LessonSuffix) {
			return number
		}
	}
	return "10"
}

// CourseFolder returns the course folder that is or contains the submission, or "". For a submission that
// is a command, it starts from the current directory. The folder of a course other than "Build Kafka"
// counts only if the submission is that folder or its entry point.
func CourseFolder(submitted toolchain.Submission) string {
	if folder, found := toolchain.CourseFolder(submitted.Path); found && submitted.Path != "" {
		return folder
	}
	folder := toolchain.CourseAround(cmp.Or(submitted.Path, "."))
	if course, _, _ := toolchain.ReadCourse(folder); course.IsOther() && !IsEntryPoint(submitted, folder) {
		return ""
	}
	return folder
}

// IsEntryPoint reports whether a submission is a course folder or the folder's entry point, which is the
// main file that the course's manifest names.
func IsEntryPoint(submitted toolchain.Submission, folder string) bool {
	course, _, _ := toolchain.ReadCourse(folder)
	_, isFolder := toolchain.CourseFolder(submitted.Path)
	return folder != "" && submitted.Path != "" && (isFolder || filepath.Clean(submitted.Path) == filepath.Join(folder, course.Entrypoint))
}

// The id and title of the stage that holds the tests that come with the course "Build Kafka".
const CourseTestsID, CourseTestsTitle = "course-tests", "the course's own tests"
