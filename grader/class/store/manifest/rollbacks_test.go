package manifest

import (
	"path/filepath"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
)

// adasFolder returns the last run and the decisions of a folder that has shown Ada's files v3.
// Each argument may be nil.
func adasFolder(rollback *Rollback, newest *Seen, decided *decision.Record) (Manifest, decision.Store) {
	last := Manifest{Rollbacks: map[string]Rollback{}, Newest: map[string]Seen{}}
	if rollback != nil {
		last.Rollbacks["ada"] = *rollback
	}
	if newest != nil {
		last.Newest["ada"] = *newest
	}
	store := decision.Store{Shown: map[string]decision.Facts{"ada": {Files: "v3"}}}.Clone()
	if decided != nil {
		store.Add(*decided)
	}
	return last, store
}

func decidedForAda(set decision.Adjustment, seen decision.Facts) *decision.Record {
	return &decision.Record{
		Kind: decision.Commanded, Student: students.Student{ID: "ada"}, Adjustment: set, Facts: seen,
	}
}

// adasJournal returns a journal in which the given versions of Ada's files were graded in order.
func adasJournal(t *testing.T, versions ...string) *journal.Journal {
	t.Helper()
	results, err := journal.Open(filepath.Join(t.TempDir(), "journal"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { results.Close() })
	for _, files := range versions {
		if err := results.Add("ada", journal.Key{Content: files}, assessment.Assessment{}); err != nil {
			t.Fatal(err)
		}
	}
	return results
}

func TestWhatIsAStepBack(t *testing.T) {
	// The rows only read the journal, which is slow to write.
	results := adasJournal(t, "v1", "v2", "v3")
	seen := func(upload int64, files string) *Seen { return &Seen{students.Version{Upload: upload}, files} }
	wentBack := &Rollback{Files: "v1", Newer: "v3"}
	reverted := &Rollback{Files: "v3", Newer: "v3", Reverted: true}
	listed := decision.Facts{Files: "v3", Entries: []string{Rollback{}.Entry("ada").Key()}}
	accepted := decidedForAda(decision.Adjustment{Reviewed: true}, listed)
	for _, test := range []struct {
		name              string
		from, to, program string
		upload            int64
		pinned, sameFiles bool
		newest            *Seen
		rollback          *Rollback
		decided           *decision.Record
		want              bool
	}{
		{name: "a resubmission", from: "v3", to: "v4", want: false},
		{name: "an old download", from: "v3", to: "v1", want: true},
		{name: "the commit at the deadline", from: "v3", to: "v1", pinned: true, want: true},
		{
			name: "an earlier upload that was never seen",
			from: "v3", to: "v4", upload: 4, newest: seen(5, "v3"),
			want: true,
		},
		{name: "old files in a new upload", from: "v3", to: "v1", upload: 6, newest: seen(5, "v3"), want: false},
		{name: "the newest upload returns", from: "v3", to: "v1", upload: 5, newest: seen(5, "v1"), want: false},
		{
			name: "old files under the newest upload's number",
			from: "v3", to: "v1", upload: 5, newest: seen(5, "v3"),
			want: true,
		},
		{name: "old files without a number", from: "v3", to: "v1", newest: seen(5, "v1"), want: true},
		{
			name: "an earlier commit lacks only a file of feedback",
			from: "v3", to: "v1", program: "p", newest: &Seen{students.Version{Program: "p"}, "v3"},
			want: false,
		},
		{
			name: "an old download after the chosen submission has left",
			from: "v3", to: "v1", rollback: &Rollback{Files: "v3", Newer: "other", LostChoice: "ada-2"},
			want: true,
		},
		{
			name: "the newest files return after a merge has undone a step back",
			from: "v2", to: "v3", rollback: &Rollback{Files: "v2", Newer: "v3", Reverted: true},
			want: false,
		},
		{name: "a choice of program is undone", from: "v3", to: "v1", sameFiles: true, want: false},
		{name: "the grader has always failed on the files", to: "v4", sameFiles: true, want: false},
		{
			name: "an accepted old download is graded again",
			from: "v1", to: "v1", rollback: wentBack, decided: accepted,
			want: true,
		},
		{
			name: "another program of an old download",
			from: "v1", to: "v4", sameFiles: true, rollback: wentBack,
			want: true,
		},
		{
			name: "another program of files that came after a step back",
			from: "v5", to: "v4", sameFiles: true, rollback: wentBack,
			want: false,
		},
		{name: "a less old download after a step back", from: "v1", to: "v2", rollback: wentBack, want: true},
		{name: "the newest download after a step back", from: "v1", to: "v3", rollback: wentBack, want: false},
		{
			name: "the files that an accepted step back has replaced",
			from: "v1", to: "v3", rollback: wentBack, decided: accepted,
			want: true,
		},
		{
			name: "a merge has undone a step back, and nobody has looked",
			from: "v3", to: "v3", upload: 5, newest: seen(5, "v3"), rollback: reverted,
			want: true,
		},
		{
			name: "a choice is undone after a merge has undone a step back",
			from: "v4", to: "v1", sameFiles: true, rollback: reverted,
			want: false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			last, store := adasFolder(test.rollback, test.newest, test.decided)
			change := FileChange{ID: "ada", From: test.from, To: test.to, SameFiles: test.sameFiles}
			change.Version = students.Version{Upload: test.upload, IsPinned: test.pinned, Program: test.program}
			_, got := last.RollbackAfter(change, store, results)
			if got != test.want {
				t.Errorf("is a step back: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestASubmissionIsHeldWhileTheOneChosenInItsPlaceIsGone(t *testing.T) {
	lost := &Rollback{Files: "v3", LostChoice: "ada-2"}
	for _, test := range []struct {
		name, chosen, class, to string
		rollback                *Rollback
		sameFiles, want         bool
	}{
		{"the chosen one has left", "ada-2", "ada ben", "v3", nil, true, true},
		{"it is still there", "ada-2", "ada ada-2 ben", "v3", nil, true, false},
		{"none was chosen", "", "ada ben", "v3", nil, true, false},
		{"none was, but the files had gone back", "", "ada ben", "v3", &Rollback{Files: "v3"}, true, false},
		{"new files have replaced both", "ada-2", "ada ben", "v4", nil, false, false},
		{"it is still gone in the next run", "", "ada ben", "v3", lost, false, true},
		{"and another program of the same files is chosen", "", "ada ben", "v4", lost, true, true},
		{"and Ada has handed in again", "", "ada ben", "v4", lost, false, false},
		{"it is back", "", "ada ada-2 ben", "v3", lost, true, false},
	} {
		last, store := adasFolder(test.rollback, nil, nil)
		store.Shown["ada-2"] = decision.Facts{Files: "other"}
		change := FileChange{ID: "ada", From: "v3", To: test.to, SameFiles: test.sameFiles}
		class := students.NewDirectory(classOf(test.class))
		if _, got := last.RollbackFromChoice(change, test.chosen, class, store); got != test.want {
			t.Errorf("%s: is held: %t", test.name, got)
		}
	}
}

func TestPointsWithoutASubmissionMayBeAStepBack(t *testing.T) {
	pointsFor := func(files string) *decision.Record {
		return decidedForAda(decision.Adjustment{Points: new(result.Points(8500))}, decision.Facts{Files: files})
	}
	for _, test := range []struct {
		name     string
		from     string
		rollback *Rollback
		decided  *decision.Record
		want     bool
	}{
		{name: "the points are new", from: "v3", want: false},
		{name: "the points were set before Ada handed in", from: "v3", decided: pointsFor(""), want: true},
		{name: "the points were set for Ada's last files", from: "v3", decided: pointsFor("v3"), want: false},
		{
			name: "Ada's last files were a step back",
			from: "v1", decided: pointsFor("v3"), rollback: &Rollback{Files: "v1", Newer: "v3"},
			want: true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			last, store := adasFolder(test.rollback, nil, test.decided)
			_, got := last.RollbackToNothing(FileChange{ID: "ada", From: test.from, To: "v4"}, "ada", store)
			if got != test.want {
				t.Errorf("is a step back: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestTheNewestVersionIsNotForgotten(t *testing.T) {
	for next, want := range map[int64]int64{0: 5, 4: 5, 6: 6} {
		got := Seen{Version: students.Version{Upload: 5}}.Later(Seen{Version: students.Version{Upload: next}})
		if got.Version.Upload != want {
			t.Errorf("after the uploads 5 and %d, the newest is %d", next, got.Version.Upload)
		}
	}
}

func TestAStepBackToNothingIsFoundUnderTheLastID(t *testing.T) {
	points := decision.Adjustment{Points: new(result.Points(8500))}
	change := FileChange{ID: "1815", To: "v4"}
	for _, test := range []struct {
		name, decidedFor string
		rollback         *Rollback
		want             bool
	}{
		{name: "the points are older than the files", want: true},
		{name: "the points are for the last files", decidedFor: "v3"},
		{name: "the last files were a step back", decidedFor: "v3", rollback: &Rollback{Files: "v3"}, want: true},
	} {
		t.Run(test.name, func(t *testing.T) {
			last, store := adasFolder(test.rollback, nil, nil)
			store.Add(decision.Record{
				Kind: decision.Commanded, Student: students.Student{ID: "1815"}, Adjustment: points,
				Facts: decision.Facts{Files: test.decidedFor},
			})
			if _, got := last.RollbackToNothing(change, "ada", store); got != test.want {
				t.Errorf("is a step back: got %t, want %t", got, test.want)
			}
		})
	}
}
