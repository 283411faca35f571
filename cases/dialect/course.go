package dialect

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"isrgrade/cases"
	"isrgrade/internal/inputfile"
)

// Course is the name of the built-in dialect of the course "Build
// Kafka". In this file, "the lesson" is that course's lesson on replication.
const Course = "course"

// HasCourse reports whether a track offers the built-in dialect [Course], because it implements the exercise of the
// course "Build Kafka".
func HasCourse(track *cases.Track) bool {
	if track.Dialects == nil {
		return false
	}
	_, err := fs.Stat(track.Dialects, Course+".yaml")
	return err == nil
}

// LessonSuffix is the end of the name of the folder in which the course "Build Kafka" keeps the tests of its lesson on
// replication. The name begins with a number, which changes between editions of the course.
const LessonSuffix = "-replication"

// OlderEditionWord is the first word of the test inputs in an older edition of the course. OlderEdition
// is the message that tells the user that this edition is not supported.
const (
	OlderEditionWord = "LAG_THRESHOLD"
	OlderEdition     = "That belongs to an older edition of the course, whose lesson on replication is a different exercise. isrgrade checks the current edition only."
)

// CourseTests returns the tests of the lesson on replication from a student's folder of the course "Build Kafka". If
// the reference cannot read a test or gives a different answer, or if the answer depends on a default that the lesson
// does not specify, a correct program might fail that test. CourseTests therefore omits the test and returns a note
// about it.
func CourseTests(track *cases.Track, folder string) (found []cases.Case, notes []string) {
	var olderEdition, mismatched []string
	for _, input := range lessonInputs(folder) {
		file := filepath.Join(folder, input)
		loaded, err := track.Load(file)
		if err == nil && !track.Open.DependsOnDefault(loaded[0].Trace) { // Load also compares the replies with the reference
			loaded[0].Name = strings.TrimSuffix(input, ".in")
			found = append(found, loaded[0])
			continue
		}
		if text, _ := inputfile.Read(file, cases.MaxFileSize); bytes.Contains(text, []byte(OlderEditionWord)) {
			olderEdition = append(olderEdition, input)
		} else {
			mismatched = append(mismatched, input+" ("+describeMismatch(err)+")")
		}
	}
	if len(olderEdition) > 0 {
		notes = append(notes, fmt.Sprintf("The tests in %s begin with %s. %s", path.Dir(olderEdition[0]), OlderEditionWord, OlderEdition))
	}
	if len(mismatched) > 0 {
		notes = append(notes, "The course may have changed: isrgrade's reference does not agree with "+strings.Join(mismatched, ", ")+
			". That is no fault of your program. Such tests are left out here; use the course's own script for them.")
	}
	return found, notes
}

// describeMismatch says why [CourseTests] omits one of the course's tests. The argument err is the error from loading the
// test. It is nil if the test loads, but depends on a default that the lesson does not give.
func describeMismatch(err error) string {
	var syntax *cases.SyntaxError
	switch {
	case errors.As(err, &syntax):
		return fmt.Sprintf("%s:%d: %s; %s", filepath.Base(syntax.File), syntax.Line, syntax.What, syntax.Want)
	case err != nil:
		return err.Error()
	default:
		return "it depends on a default that the lesson does not give"
	}
}

// lessonInputs lists the input files of the tests of the course's lesson on replication. The paths are relative to
// folder, the student's course folder.
func lessonInputs(folder string) []string {
	var inputs []string
	lessons, _ := os.ReadDir(filepath.Join(folder, "tests")) // if the folder is missing, there are simply no tests
	for _, lesson := range lessons {
		if !strings.HasSuffix(lesson.Name(), LessonSuffix) {
			continue
		}
		files, _ := os.ReadDir(filepath.Join(folder, "tests", lesson.Name()))
		for _, file := range files {
			if file.Type().IsRegular() && path.Ext(file.Name()) == ".in" {
				inputs = append(inputs, path.Join("tests", lesson.Name(), file.Name()))
			}
		}
	}
	return inputs
}
