package decision

import (
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/record/students"
)

func TestTheSameDecisionInTwoFoldersSettlesTheEntriesOfBoth(t *testing.T) {
	for _, test := range []struct {
		name   string
		theirs Facts
		want   bool
	}{
		{"the same files and score", Facts{Files: "1", Score: "0", Entries: []string{"flaky"}}, true},
		{"the copy has other files", Facts{Files: "2", Score: "0", Entries: []string{"flaky"}}, false},
		{"the copy has another score", Facts{Files: "1", Score: "50", Entries: []string{"flaky"}}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := folderAfter(decide(accept))
			r := Record{
				Kind: Commanded, Student: students.Student{ID: "ada"}, Adjustment: accept, Facts: test.theirs,
				Time: time.Unix(1, 0),
			}
			f.MergeCommands(Source{Store: Store{Log: []Record{r}}.Clone()}, nil, Stamp{})
			if got := slices.Contains(f.Commands["ada"].Facts.Entries, "flaky"); got != test.want {
				t.Errorf("settles the copy's entry: got %t, want %t", got, test.want)
			}
		})
	}
}
