package class

import (
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/class/pages"
)

func TestFeedbackIsNamedForZippedSections(t *testing.T) {
	t.Parallel()
	const ann, bo = "Ann Ash_5_assignsubmission_file/a.c", "Bo Birch_6_assignsubmission_file/a.c"
	file := filepath.Join(t.TempDir(), "all.zip")
	makeFile(t, file, string(zipOf(t,
		packed{name: "tue.zip", text: string(zipOf(t, packed{name: ann}, packed{name: bo, text: "old"}))},
		packed{name: "fri/" + bo, text: "new"})))
	found, remove, err := FindInArchive(file)
	defer remove()
	var names []string
	for _, submission := range found.Submissions {
		names = append(names, pages.FeedbackName(pages.Moodle, submission.ID, submission.Program))
	}
	// Bo has two pages, and Moodle takes only one.
	if want := []string{"participant_5_assignsubmission_file_feedback.html", "", ""}; err != nil || !slices.Equal(names, want) {
		t.Errorf("the pages are named %q (%v); want %q", names, err, want)
	}
}
