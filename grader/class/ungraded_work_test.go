package class

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/sheetroute"
)

func TestWorkThatNoRunHasSeenGetsNoZeroAndStopsVerify(t *testing.T) {
	t.Parallel()
	class := newClassroom(t, map[string]string{"ada.sh": scriptWith()})
	class.run()
	sheet, err := sheetroute.Read("sheet.csv", []byte("id,name,Grade\nada,Ada Ash,100\nbo,Bo Birch,\ncy,Cy Dale,\n"))
	if err != nil {
		t.Fatal(err)
	}
	// The rows share the output folder, which none of them changes.
	for _, test := range []struct{ name, file, text, zeros, named string }{
		{"nothing has changed", "ada.sh", scriptWith(), "bo cy", ""},
		{"a first submission", "cy.sh", scriptWith(), "bo", "cy"},
		{"a file with a student's name", "Cy Dale.sh", scriptWith(), "bo", "cy"},
		{"a file that may be anybody's", "homework.sh", scriptWith(), "", ""},
		{"the instructor's own file", "own.sh", scriptWith(), "bo cy", ""},
		{"a resubmission", "ada.sh", scriptWith("never-shrinks"), "bo cy", "ada"},
		{"the folder is gone", "", "", "bo cy", ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			removeErr := os.RemoveAll(class.dir)
			if test.file != "" {
				class.write("ada.sh", scriptWith())
				class.write(test.file, test.text)
			}
			book, err := grades.Read(class.plan.Out)
			findErr := book.FindUngraded([]string{filepath.Join(class.dir, "own.sh")})
			filled, fillErr := book.FillSheet(sheet, sheetroute.Options{ZeroMissing: true})
			verified, verifyErr := book.FillSheet(sheet, sheetroute.Options{Verify: true})
			if err := errors.Join(removeErr, err, findErr, fillErr, verifyErr); err != nil {
				t.Fatal(err)
			}
			var zeros, named []string
			for _, change := range filled.Changes {
				zeros = append(zeros, change.Student)
			}
			for _, d := range verified.Differences {
				named = append(named, d.Key)
			}
			if strings.Join(zeros, " ") != test.zeros || strings.Join(named, " ") != test.named {
				t.Errorf("%q get 0, and verify names %q; want %q and %q", zeros, named, test.zeros, test.named)
			}
		})
	}
}
