package combine

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

func runOfTwo() manifest.Manifest {
	return manifest.Manifest{
		Submissions: []students.Student{{ID: "ada", Program: "ada.c"}, {ID: "ben", Program: "ben.c"}},
		Contents:    map[string]string{"ada": "1", "ben": "1"},
	}
}

func TestShardsMustHaveSeenTheSameFiles(t *testing.T) {
	for _, test := range []struct {
		name      string
		change    func(*manifest.Manifest)
		isRefused bool
	}{
		{"nothing differs", func(*manifest.Manifest) {}, false},
		{"a late submission", func(m *manifest.Manifest) { m.Submissions = m.Submissions[1:] }, true},
		{"a roster", func(m *manifest.Manifest) { m.Roster = new(students.RosterGaps) }, true},
		{"a resubmission", func(m *manifest.Manifest) { m.Contents["ada"] = "2" }, true},
		{"a release that stored no digests", func(m *manifest.Manifest) { m.Contents = nil }, false},
	} {
		usual, changed := &Source{Run: runOfTwo()}, &Source{Run: runOfTwo()}
		test.change(&changed.Run)
		for _, shards := range [][]*Source{{usual, changed}, {changed, usual}} {
			if err := checkSameFiles(shards); (err != nil) != test.isRefused {
				t.Errorf("%s: got the error %v", test.name, err)
			}
		}
	}
}

func TestShardsMustHaveUsedTheSameTools(t *testing.T) {
	half := manifest.Shard{Index: 1, Count: 2}
	for _, test := range []struct {
		name          string
		shard         manifest.Shard
		grader, tools string
		isRefused     bool
	}{
		{"the same compiler", half, "", "gcc 16", false},
		{"another compiler", half, "", "gcc 12", true},
		{"a result from before an upgrade", half, "old", "gcc 12", false},
		{"whole folders", manifest.Shard{}, "", "gcc 12", false},
	} {
		gradedWith := func(grader, tools string) *Source {
			key := journal.Key{Grader: grader, Versions: journal.Versions("").With("C", tools)}
			s := &Source{
				Run: runOfTwo(), Journal: &journal.Journal{ByID: map[string]journal.Position{"ada": {Key: key}}},
			}
			s.Run.Shard = test.shard
			return s
		}
		err := checkSameTools([]*Source{gradedWith("", "gcc 16"), gradedWith(test.grader, test.tools)})
		if (err != nil) != test.isRefused {
			t.Errorf("%s: got the error %v", test.name, err)
		}
	}
}

func TestEverySubmissionOfAFolderMustBeGraded(t *testing.T) {
	for _, test := range []struct {
		name, history string
		ungraded      []string
		isRefused     bool
	}{
		{"Ada is graded", "1", nil, false},
		{"the run was interrupted", "", nil, true},
		{"--only left her out", "1", []string{"ada"}, true},
	} {
		run := runWithAda(students.Version{}, false)
		run.Ungraded = test.ungraded
		if err := checkComplete([]*Source{gradedFolder(t, run, test.history)}); (err != nil) != test.isRefused {
			t.Errorf("%s: got the error %v", test.name, err)
		}
	}
}

func TestWholeFoldersMustHaveTheSameClassAndExercise(t *testing.T) {
	folderOf := func(id, track string) *Source {
		s := gradedFolder(t, manifest.Manifest{Submissions: []students.Student{{ID: id, Program: "a.c"}}}, "")
		s.Path = t.TempDir()
		var graded assessment.Assessment
		graded.Schema, graded.Track = result.Schema, track
		if err := s.Journal.Add(id, journal.Key{}, graded); err != nil {
			t.Fatal(err)
		}
		return s
	}
	for _, test := range []struct {
		id, track string
		isRefused bool
	}{{"ada", "isr", false}, {"ben", "isr", true}, {"ada", "produce", true}} {
		_, err := Group([]*Source{folderOf("ada", "isr"), folderOf(test.id, test.track)})
		if (err != nil) != test.isRefused {
			t.Errorf("%+v: got the error %v", test, err)
		}
	}
}

func TestAnIDMustStandForTheSameSubmissionInBothFolders(t *testing.T) {
	for _, test := range []struct {
		name, ours, theirs string
		isRefused          bool
	}{
		{"another language", "ada.c", "ada.py", false},
		{"two clones that end alike", "lab1-ada", "lab1-jo-ada", true},
		{"we only have points for her", "", "lab1-ada", false},
		{"our id is from the platform", "ash_17_main.c", "lab1-ada", false},
		{"their id is from the platform", "lab1-ada", "ash_17_main.c", false},
	} {
		ours, theirs := &Source{Run: runOfTwo()}, &Source{Run: runOfTwo()}
		ours.Run.Submissions[0].Program = test.ours
		theirs.Run.Submissions[0].Program = test.theirs
		if err := Into(Target{Source: ours}).checkIDs(FolderSet{theirs}); (err != nil) != test.isRefused {
			t.Errorf("%s: got the error %v", test.name, err)
		}
	}
}

func TestAStudentWhomOnlyTheCopyHasIsNoClashOfIDs(t *testing.T) {
	ours, theirs := &Source{Run: runOfTwo()}, &Source{Run: runOfTwo()}
	ours.Run.Submissions = ours.Run.Submissions[1:]
	if err := Into(Target{Source: ours}).checkIDs(FolderSet{theirs}); err != nil {
		t.Error(err)
	}
}

func TestAReportStandsForItsFolder(t *testing.T) {
	out := t.TempDir()
	if err := os.WriteFile(filepath.Join(out, folder.CSVFile), nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{
		".": "is also the output folder", folder.CSVFile: "is also the output folder",
		"typo": "is not the output folder",
	} {
		_, err := Open(filepath.Join(out, name), out, folder.Upgrader{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v", name, err)
		}
	}
}

func TestWhatAMergeSaysOfTheDecisionsOfACopy(t *testing.T) {
	type set = decision.Adjustment
	deduction := set{Deduct: new(result.Points(500))}
	for _, test := range []struct {
		name              string
		ours, theirs      set
		isNew, weAreLater bool
		taken             int
	}{
		{name: "both have it", ours: deduction, theirs: deduction},
		{name: "only the copy has it", theirs: deduction, taken: 1},
		{name: "our folder is new", theirs: deduction, isNew: true},
		{name: "only an earlier copy chose a program", theirs: set{Program: "b.c"}, weAreLater: true, taken: 1},
	} {
		t.Run(test.name, func(t *testing.T) {
			folderWith := func(decided set) *Source {
				s := gradedFolder(t, runWithAda(students.Version{}, false), "1")
				s.Store = decision.Store{Shown: map[string]decision.Facts{"ada": {}}}.Clone()
				if decided != (set{}) {
					ada := students.Student{ID: "ada"}
					s.Store.Add(decision.Record{Kind: decision.Commanded, Student: ada, Adjustment: decided})
				}
				return s
			}
			ours := folderWith(test.ours)
			if test.isNew {
				ours.Store.Shown = nil
			}
			if test.weAreLater {
				ours.Run.Time = time.Unix(9, 0)
			}
			m := Into(Target{Source: ours, Missing: nobodyMissing})
			err := m.Add(FolderSet{folderWith(test.theirs)})
			if err != nil || len(m.Taken) != test.taken {
				t.Errorf("got the error %v, and has taken %q", err, m.Taken)
			}
		})
	}
}

func nobodyMissing(folder.Folder, *students.RosterGaps) []students.Student { return nil }
