package decision

import (
	"fmt"
	"testing"

	"isrgrade/grader/class/students"
)

func TestWhichFilesAnOverrideIsFor(t *testing.T) {
	shardGave85 := func(f *adasFolder) {
		f.run.InShards = map[string]Record{"ada": {Adjustment: give85, Facts: Facts{Files: "0"}}}
	}
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"points in the first run", []event{batchWith(give85)}, "1[zero]"},
		{"a review in the first run", []event{batchWith(accept)}, "1[zero]"},
		{"a deduction in the first run", []event{batchWith(deduct10)}, "1[]"},
		{"a deduction in the second run", []event{batch, batchWith(deduct10)}, "1[zero]"},
		{"a deduction comes with new files", []event{batch, resubmit, batchWith(deduct10)}, "2[]"},
		{
			"a deduction and a choice come with new files",
			[]event{batch, resubmit, batchWith(choose.With(deduct10))}, "2[]",
		},
		{
			"a deduction is added to an old choice",
			[]event{batchWith(choose), resubmit, batchWith(choose.With(deduct10))}, "1[zero]",
		},
		{"a deduction comes as the files go", []event{batch, withdraw, batchWith(deduct10)}, "1[zero]"},
		{
			"a deduction gets a note after a resubmission",
			[]event{batchWith(deduct10), resubmit, batchWith(deduct10.With(note))}, "1[zero]",
		},
		{
			"points replace a deduction after a resubmission",
			[]event{batchWith(deduct10), resubmit, batchWith(give85)}, "1[zero]",
		},
		{"points stay for two runs", []event{batchWith(give85), resubmit, batch, batch}, "1[zero]"},
		{"points come from a shard", []event{shardGave85, batchWith(give85)}, "0[]"},
		{"a shard had a different override", []event{shardGave85, batchWith(accept)}, "1[zero]"},
	} {
		t.Run(test.name, func(t *testing.T) {
			facts := folderAfter(test.history...).Overrides["ada"].Facts
			if got := fmt.Sprint(facts.Files, facts.Entries); got != test.want {
				t.Errorf("files and entries: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestWhetherAnEditedOverrideIsFromTheFirstRun(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    bool
	}{
		{"old points get a note", []event{batchWith(give85), batchWith(give85.With(note))}, true},
		{"new points get a note", []event{batch, batchWith(give85), batchWith(give85.With(note))}, false},
		{"old points are changed", []event{batchWith(give85), batchWith(deduct10)}, false},
		{"an old note is changed", []event{batchWith(note), batchWith(Adjustment{Note: "b"})}, false},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Overrides["ada"].FromFirstRun; got != test.want {
				t.Errorf("is from the first run: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestARemovedOverrideIsListedIfItHadChangedTheScore(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    bool
	}{
		{"points are removed", []event{batchWith(give85), batchWithout}, true},
		{"a deduction replaces points", []event{batchWith(give85), batchWith(deduct10)}, false},
		{"a note is removed", []event{batchWith(note), rescore, batchWithout}, false},
		{"a program with another score is removed", []event{batchWith(choose), rescore, batchWithout}, true},
		{"a program with the same score is removed", []event{batchWith(choose), batchWithout}, false},
		{"a removal is accepted", []event{batchWith(give85), batchWithout, decide(accept)}, false},
		{
			"the acceptance of a removal is undone",
			[]event{batchWith(give85), batchWithout, decide(accept), record(Record{Kind: Undone})}, true,
		},
		{
			"the acceptance of a removal is undone after the override has returned",
			[]event{
				batchWith(give85),
				batchWithout,
				decide(accept),
				record(Record{Kind: Undone, AcceptedOverride: give85}),
			},
			false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := len(folderAfter(test.history...).Removed) > 0; got != test.want {
				t.Errorf("is listed: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestWhoHasADecision(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    bool
	}{
		{"no decision", []event{}, false},
		{"a command", []event{decide(accept)}, true},
		{"an override", []event{batchWith(note)}, true},
		{"a removed override", []event{batchWith(give85), batchWithout}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Has("ada"); got != test.want {
				t.Errorf("has a decision: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestACommandNoticesAChangedOverride(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    bool
	}{
		{"no override", []event{decide(accept), batch}, false},
		{"an override comes and goes", []event{decide(accept), batchWith(note), batchWithout}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Commands["ada"].OverrideChanged; got != test.want {
				t.Errorf("the override has changed: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestARunUpdatesTheScoreOfAChosenProgram(t *testing.T) {
	useChoice := func(f *adasFolder) { f.run.Programs = f.Programs() }
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"the chosen program is graded", []event{decide(choose), useChoice, rescore, batch}, "50"},
		{"the chosen program is not graded yet", []event{decide(choose), rescore, batch}, "0"},
		{"no program was chosen", []event{decide(accept), rescore, batch}, "0"},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Commands["ada"].Facts.Score; got != test.want {
				t.Errorf("score of the command: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestDecisionsFollowADigestThatAnUpgradeChanges(t *testing.T) {
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"the decisions are for the current files", []event{batchWith(note), decide(accept)}, "new new"},
		{"the decisions are for earlier files", []event{batchWith(note), decide(accept), resubmit, batch}, "1 1"},
	} {
		t.Run(test.name, func(t *testing.T) {
			f := folderAfter(test.history...)
			f.UpdateDigest("ada", "new", Stamp{})
			if got := f.Overrides["ada"].Facts.Files + " " + f.Commands["ada"].Facts.Files; got != test.want {
				t.Errorf("files of the override and of the command: got %q, want %q", got, test.want)
			}
		})
	}
}

func TestACommandFollowsAStudentToANewID(t *testing.T) {
	pointsForOldID := record(Record{Kind: Commanded, Student: students.Student{ID: "501"}, Adjustment: give85})
	move := record(Record{Kind: Moved, FormerID: "501"})
	for _, test := range []struct {
		name    string
		history []event
		want    string
	}{
		{"only the old id has a decision", []event{pointsForOldID, move}, "score set to 85"},
		{"the new id has a decision of its own", []event{pointsForOldID, decide(accept), move}, "accepted"},
		{"neither id has a decision", []event{move}, ""},
	} {
		t.Run(test.name, func(t *testing.T) {
			if got := folderAfter(test.history...).Commands["ada"].Describe(); got != test.want {
				t.Errorf("command: got %q, want %q", got, test.want)
			}
		})
	}
}
