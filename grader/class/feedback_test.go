package class

import (
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/grader/class/pages"
	"isrgrade/grader/class/students"
	"isrgrade/grader/class/uploaded"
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
