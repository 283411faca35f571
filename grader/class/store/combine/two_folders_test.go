package combine

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
	"isrgrade/grader/result"
)

// A twoFolders describes a merge of a copy into our folder. By default, the copy was graded later, and the only
// student is Ada.
type twoFolders struct {
	// ours and theirs list the versions of Ada's files that each folder has graded. A ! marks a judge error.
	ours, theirs           string
	ourUpload, theirUpload int64
	ourRoster, theirRoster bool

	weAreLater, weWereInterrupted, weRemovedAda, weChoseProgram bool

	// These fields describe the copy.
	otherCases, otherSettings, otherSection  bool
	ungraded, pinned, choseProgram, lacksAda bool
	wentBack                                 bool // Ada's files went back from version 2 to version 1.
	settled                                  bool // A step back has been dealt with.
}

func (s twoFolders) ourRun() manifest.Manifest {
	run := runWithAda(students.Version{Upload: s.ourUpload}, s.ourRoster)
	run.Time = time.Unix(0, 0)
	if s.weAreLater {
		run.Time = time.Unix(9, 0)
	}
	if s.weChoseProgram {
		run.Programs, run.Key.Suite = map[string]string{"ada": "other.c"}, "ours"
	}
	if s.weRemovedAda {
		run.Submissions = []students.Student{{ID: "ben", Program: "ben.c"}}
	}
	return run
}

func (s twoFolders) theirRun() manifest.Manifest {
	run := runWithAda(students.Version{Upload: s.theirUpload, IsPinned: s.pinned}, s.theirRoster)
	run.Time = time.Unix(1, 0)
	if s.otherCases {
		run.Key.Suite = "other"
	}
	if s.otherSettings {
		run.Values = map[string]string{"show": "full"}
	}
	if s.otherSection {
		run.Gone = s.ourRun().Submissions
	}
	if s.choseProgram {
		run.Programs = map[string]string{"ada": "other.c"}
	}
	if s.lacksAda {
		run.Submissions = []students.Student{{ID: "ben", Program: "ben.c"}}
	}
	if s.ungraded {
		run.Ungraded = []string{"ada"}
	}
	if s.wentBack {
		run.Rollbacks = map[string]manifest.Rollback{"ada": {Files: "1", Newer: "2", Time: run.Time}}
	}
	if s.settled {
		run.Rollbacks = map[string]manifest.Rollback{"ada": {Reverted: true}}
	}
	return run
}

func runWithAda(version students.Version, hasRoster bool) manifest.Manifest {
	run := manifest.Manifest{Submissions: []students.Student{{ID: "ada", Program: "ada.c", Version: version}}}
	if hasRoster {
		run.Roster = new(students.RosterGaps)
	}
	return run
}

func gradedFolder(t *testing.T, run manifest.Manifest, history string) *Source {
	t.Helper()
	results, err := journal.Open(filepath.Join(t.TempDir(), "journal"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { results.Close() })
	for files := range strings.FieldsSeq(history) {
		key, r := run.Key, assessment.Assessment{}
		if key.Content = strings.TrimSuffix(files, "!"); key.Content != files {
			r.Verdict = result.JudgeError
		}
		if err := results.Add("ada", key, r); err != nil {
			t.Fatal(err)
		}
	}
	return &Source{Journal: results, Run: run}
}

// merge builds both folders and merges their results. It also returns the copy.
func (s twoFolders) merge(t *testing.T) (*Merger, *Source) {
	t.Helper()
	ours, theirs := gradedFolder(t, s.ourRun(), s.ours), gradedFolder(t, s.theirRun(), s.theirs)
	m := &Merger{Run: ours.Run, Settings: ours, Arrived: decision.Arrivals{}, holders: map[string]*Source{}}
	m.own = Target{Source: ours, Interrupted: s.weWereInterrupted}
	m.addResults(FolderSet{theirs}, theirs.Run)
	return m, theirs
}
