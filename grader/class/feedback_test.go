package class

import (
	"hash/crc32"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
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

func TestNoPageIsAddressedToANumberThatMayBeAGroups(t *testing.T) {
	t.Parallel()
	cy := uploaded.Snapshot{Participant: "4"}
	for name, test := range map[string]struct {
		id, group, want string
		members         []students.Member
	}{
		"no groups":                    {id: "4", want: "4"},
		"a group in the worksheet":     {id: "4", group: "Red"},
		"a group's submission":         {id: "4", members: []students.Member{{ID: "7"}}},
		"a submission with the number": {id: students.OtherID("4")},
	} {
		rows := uploaded.Rows{{ID: test.id, Snapshot: cy}, {ID: "7", Snapshot: uploaded.Snapshot{Group: test.group}}}
		got := participantNumbers(rows, []students.Student{{ID: "7", Members: test.members}})[test.id]
		if got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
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
		c.decide(Request{IDs: []string{id}, Adjustment: decision.Adjustment{Reviewed: true}})
		page := c.file(filepath.Join(folder.PageFolder, id+".html"))
		zipped := pages.FeedbackChecksums(c.plan.Out)
		if len(zipped) != 2 || zipped["student_1_17_feedback.html"] != crc32.ChecksumIEEE([]byte(page)) {
			t.Errorf("the archive lacks the page of %s: %v", id, zipped)
		}
	}
}
