package decision

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"isrgrade/grader/class/students"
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

func TestAnOverrideFromAFolderWithItsOwnLog(t *testing.T) {
	named := func(o Adjustment) Adjustment {
		o.Key = " for Ada"
		return o
	}
	for _, test := range []struct {
		name   string
		ours   Adjustment
		inCopy []event
		want   string
	}{
		{
			"the copy was graded anew with an edited file",
			give85, []event{batchWith(deduct10)}, "10 deducted, conflicts 0, records 1",
		},
		{
			"the copy added a different override",
			give85, []event{batch, batchWith(named(deduct10))}, "score set to 85, conflicts 1, records 1",
		},
		{
			"the copy added the same override",
			give85, []event{batch, batchWith(give85)}, "score set to 85, conflicts 0, records 1",
		},
		{
			"the copy has no result yet",
			give85, []event{func(f *adasFolder) { f.run.Overrides["ada"] = note }},
			"score set to 85, conflicts 1, records 0",
		},
		{
			"the copy changed the key",
			give85, []event{batchWith(named(give85))}, "score set to 85 for Ada, conflicts 0, records 1",
		},
		{
			"our folder changed the key",
			named(give85), []event{batchWith(give85)}, "score set to 85 for Ada, conflicts 0, records 1",
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			f, other := folderAfter(), folderAfter(test.inCopy...)
			theirs, lastMerged := other.run.Overrides["ada"], give85
			merged := f.MergeOverride("ada", test.ours, theirs, lastMerged, Source{Store: other.Store}, Stamp{})
			conflicts, records := len(f.Conflicts["ada"]), len(f.History["ada"])
			got := fmt.Sprint(merged, merged.Key, ", conflicts ", conflicts, ", records ", records)
			if got != test.want {
				t.Errorf("merged override: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestAMergeLeavesOnlyOneDecisionOnTheGrade(t *testing.T) {
	for _, test := range []struct {
		name            string
		command, merged Adjustment
		want            string
	}{
		{
			"the command and the override both change the grade",
			give85, deduct10, "score set to 85 here, but the override 10 points deducted in copy",
		},
		{"the command only accepts", accept, deduct10, ""},
		{"the override is only a note", give85, note, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := folderAfter(decide(test.command))
			kept := f.KeepOneGrade("ada", f.Commands["ada"], note, test.merged, Source{Name: "copy"}, Stamp{})
			if got := f.DescribeConflicts("ada", kept, 0); got != test.want {
				t.Errorf("conflicts: got %q, want %q", got, test.want)
			}
		})
	}
}
