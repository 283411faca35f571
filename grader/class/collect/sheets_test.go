package collect

import (
	"os"
	"slices"
	"testing"
	"testing/fstest"
)

func TestAGradeSheetIsNoSubmission(t *testing.T) {
	sheet, program := &fstest.MapFile{Data: []byte("ID,grade\nada,20\n")}, &fstest.MapFile{Data: []byte("int main;")}
	for situation, test := range map[string]struct {
		files fstest.MapFS
		want  []string
	}{
		"in Sakai's download": {fstest.MapFS{
			"Example, Ada(ada)/Submission attachment(s)/a.c": program, "grades.csv": sheet, "grades-filled.csv": sheet,
		}, []string{"ada"}},
		"under any name": {fstest.MapFS{"ada.c": program, "Upload.CSV": sheet, "gc-filled.xls": sheet},
			[]string{"ada"}},
		"a student's file that is only named like a table": {fstest.MapFS{"ada.csv": program}, []string{"ada"}},
		"a table that a student has uploaded": {
			fstest.MapFS{"ada_101_1_a.c": program, "ben_102_2_a.csv": sheet}, []string{"101", "102"},
		},
	} {
		dir := t.TempDir()
		if err := os.CopyFS(dir, test.files); err != nil {
			t.Fatal(err)
		}
		found, err := Find(dir, nil)
		var ids []string
		for _, submission := range found.Submissions {
			ids = append(ids, submission.ID)
		}
		if err != nil || !slices.Equal(ids, test.want) {
			t.Errorf("%s: found %q (%v), want %q", situation, ids, err, test.want)
		}
	}
}
