package class

import (
	"hash/crc32"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/store/folder"
)

func TestFeedbackIsNamedForZippedSections(t *testing.T) {
	t.Parallel()
	const ann, bo = "Ann Ash_5_assignsubmission_file/a.c", "Bo Birch_6_assignsubmission_file/a.c"
	file := filepath.Join(t.TempDir(), "all.zip")
	makeFile(t, file, string(zipOf(t,
		packed{name: "tue.zip", text: string(zipOf(t, packed{name: ann}, packed{name: bo, text: "old"}))},
		packed{name: "fri/" + bo, text: "new"})))
	found, remove, err := collect.FindInArchive(file)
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

func TestTheFeedbackHasThePageOfTheSubmissionThatCounts(t *testing.T) {
	t.Parallel()
	files := map[string]string{"ashada_1_17_main.sh": script(crashDirective), "ada.sh": scriptWith()}
	files["dalecy_3_18_main.sh"] = scriptWith()
	c := heldClass{newClassroom(t, files), true, t.TempDir()}
	c.plan.Grading.Options.ScoreOnly = true
	c.plan.Feedback = pages.Canvas
	c.batch()
	for _, id := range []string{"ada", "1"} {
		c.decide(decide.Request{IDs: []string{id}, Adjustment: decision.Adjustment{Reviewed: true}})
		page := c.file(filepath.Join(folder.PageFolder, id+".html"))
		zipped := pages.FeedbackChecksums(c.plan.Out)
		if len(zipped) != 2 || zipped["student_1_17_feedback.html"] != crc32.ChecksumIEEE([]byte(page)) {
			t.Errorf("the archive lacks the page of %s: %v", id, zipped)
		}
	}
}
