package combine

import (
	"testing"
	"time"

	"isrgrade/grader/class/store/manifest"
)

func TestWhichResultOfTheSameFilesIsTaken(t *testing.T) {
	for _, test := range []struct {
		name    string
		folders twoFolders
		want    bool
	}{
		{"the copy is later", twoFolders{ours: "1", theirs: "1"}, true},
		{"the grader failed in the later copy", twoFolders{ours: "1", theirs: "1!"}, false},
		{"the later copy left Ada out", twoFolders{ours: "1", theirs: "1", ungraded: true}, false},
		{"the copy is later and the grader failed in both", twoFolders{ours: "1!", theirs: "1!"}, true},
		{"our score is for the old cases", twoFolders{ours: "1", theirs: "1!", otherCases: true}, true},
		{"we are later", twoFolders{ours: "1", theirs: "1", weAreLater: true}, false},
		{"we are later and the grader failed here", twoFolders{ours: "1!", theirs: "1", weAreLater: true}, true},
		{"we are later and the grader failed in both", twoFolders{ours: "1!", theirs: "1!", weAreLater: true}, false},
		{
			"the copy's score is for the old cases",
			twoFolders{ours: "1!", theirs: "1", weAreLater: true, otherCases: true}, false,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, theirs := test.folders.merge(t)
			if got := m.HolderOf("ada") == theirs; got != test.want {
				t.Errorf("takes the copy's result: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestTheNewestFilesAreTaken(t *testing.T) {
	for _, test := range []struct {
		name    string
		folders twoFolders
		want    bool
	}{
		{"only the copy has seen both versions", twoFolders{ours: "1", theirs: "1 2", weAreLater: true}, true},
		{"only we have seen both versions", twoFolders{ours: "1 2", theirs: "1"}, false},
		{
			"only we have seen both versions, and the copy has another section",
			twoFolders{ours: "1 2", theirs: "1", otherSection: true}, false,
		},
		{"neither folder has seen both versions", twoFolders{ours: "2", theirs: "1"}, true},
		{"the copy has an earlier upload", twoFolders{ours: "2", theirs: "1", ourUpload: 9, theirUpload: 8}, false},
		{
			"the copy went back to an earlier upload",
			twoFolders{ours: "2", theirs: "2 1", ourUpload: 9, theirUpload: 8, wentBack: true}, false,
		},
		{
			"the copy's step back to an earlier upload is settled",
			twoFolders{ours: "2", theirs: "2 1", ourUpload: 9, theirUpload: 8, settled: true}, true,
		},
		{
			"the copy has pinned an earlier upload",
			twoFolders{ours: "2", theirs: "1", ourUpload: 9, theirUpload: 8, pinned: true}, false,
		},
		{"both folders have seen both versions", twoFolders{ours: "1 2", theirs: "1 2 1"}, true},
		{"the copy graded an old download", twoFolders{ours: "1 2", theirs: "1 2 1", wentBack: true}, false},
		{
			"the copy went back from files that we never saw",
			twoFolders{ours: "0", theirs: "1 2 1", wentBack: true}, true,
		},
		{
			"an earlier copy chose another program",
			twoFolders{ours: "1", theirs: "1 2", weAreLater: true, choseProgram: true}, true,
		},
		{
			"an earlier copy chose another program, and has the old cases",
			twoFolders{ours: "1", theirs: "1 2", weAreLater: true, choseProgram: true, otherCases: true}, false,
		},
		{
			"an earlier copy chose another program, and has the old cases, but a later upload",
			twoFolders{
				ours: "1", theirs: "1 2", ourUpload: 8, theirUpload: 9,
				weAreLater: true, choseProgram: true, otherCases: true,
			}, true,
		},
		{
			"a later copy chose another program, and has the new cases",
			twoFolders{ours: "2 1", theirs: "2", choseProgram: true, otherCases: true}, true,
		},
		{
			"an earlier copy has newer files and the old cases",
			twoFolders{ours: "1", theirs: "1 2", weAreLater: true, otherCases: true}, true,
		},
		{
			"only an earlier copy has Ada, with a chosen program and the old cases",
			twoFolders{theirs: "1", weAreLater: true, weRemovedAda: true, choseProgram: true, otherCases: true}, true,
		},
		{"only the copy has Ada", twoFolders{theirs: "1", weAreLater: true, weRemovedAda: true}, true},
		{
			"we removed Ada after the copy was graded",
			twoFolders{ours: "1", theirs: "1", weAreLater: true, weRemovedAda: true}, false,
		},
		{
			"we removed Ada before the copy went back",
			twoFolders{ours: "1", theirs: "1 2 1", weRemovedAda: true, wentBack: true}, true,
		},
		{
			"Ada is in the copy's section",
			twoFolders{ours: "1", theirs: "1", weAreLater: true, weRemovedAda: true, otherSection: true}, true,
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, theirs := test.folders.merge(t)
			if got := m.HolderOf("ada") == theirs; got != test.want {
				t.Errorf("takes the copy's files: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestAMergeSaysWhenItKeptNewerFiles(t *testing.T) {
	for _, test := range []struct {
		name    string
		folders twoFolders
		want    int
	}{
		{"our files are newer", twoFolders{ours: "1 2", theirs: "1"}, 1},
		{"the copy's files are newer", twoFolders{ours: "1", theirs: "1 2"}, 0},
		{
			"an earlier copy with the old cases only chose another program",
			twoFolders{ours: "1", theirs: "1 2", weAreLater: true, choseProgram: true, otherCases: true}, 0,
		},
		{"the copy lacks Ada, whose program we chose", twoFolders{ours: "1", weChoseProgram: true, lacksAda: true}, 1},
		{"both folders have the same files", twoFolders{ours: "1", theirs: "1", weAreLater: true}, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, _ := test.folders.merge(t)
			if got := len(m.Kept); got != test.want {
				t.Errorf("notices of kept files: got %d, want %d", got, test.want)
			}
		})
	}
}

func TestTheSettingsAreThoseOfTheFolderThatWasGradedLast(t *testing.T) {
	for _, test := range []struct {
		name    string
		folders twoFolders
		want    bool
	}{
		{"the copy is later", twoFolders{}, true},
		{"we are later", twoFolders{weAreLater: true}, false},
		{"our later run did not finish", twoFolders{weAreLater: true, weWereInterrupted: true}, true},
		{"only we have a roster", twoFolders{ourRoster: true}, false},
		{"both folders have a roster", twoFolders{ourRoster: true, theirRoster: true}, true},
		{"a copy without a roster has other cases", twoFolders{ourRoster: true, otherCases: true}, true},
		{"a copy without a roster has other settings", twoFolders{ourRoster: true, otherSettings: true}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			m, theirs := test.folders.merge(t)
			if got := m.Settings == theirs; got != test.want {
				t.Errorf("takes the copy's settings: got %t, want %t", got, test.want)
			}
		})
	}
}

func TestAnEarlierCopyOfAnotherSectionBringsNoStudentWithoutFiles(t *testing.T) {
	folders := twoFolders{weAreLater: true, weRemovedAda: true, otherSection: true}
	ours, theirs := gradedFolder(t, folders.ourRun(), ""), gradedFolder(t, folders.theirRun(), "")
	theirs.Run.Submissions[0].Program = ""
	m := Into(Target{Source: ours})
	if m.addResults(FolderSet{theirs}, theirs.Run); m.HolderOf("ada") == theirs {
		t.Errorf("took Ada, who only had points there: %+v", m.Run.Submissions)
	}
}

func TestAnInterruptedFolderTakesTheSettingsOfTheLatestCopy(t *testing.T) {
	m, latest := twoFolders{weWereInterrupted: true}.merge(t)
	earlier := gradedFolder(t, twoFolders{}.ourRun(), "")
	if m.addResults(FolderSet{earlier}, earlier.Run); m.Settings != latest {
		t.Error("took the settings of the copy that was merged last")
	}
}

func TestAStepBackStaysListedAfterAMerge(t *testing.T) {
	step := manifest.Rollback{Files: "1", Newer: "2", Time: time.Unix(1, 0)}
	wentBack := version{files: "1", rollback: step, hasOpenRollback: true}
	for _, test := range []struct {
		name       string
		own, other version
		want       bool
	}{
		{"the merge undoes the step back", version{files: "2"}, wentBack, true},
		{"the step back was accepted", version{files: "2"}, version{files: "1", rollback: step}, false},
		{"Ada has handed in again", version{files: "3"}, wentBack, false},
		{"both have the old files and only the copy knows that they are old", version{files: "1"}, wentBack, true},
		{"both have the old files and only we know that they are old", wentBack, version{files: "1"}, true},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, got := mergeRollbacks(test.own, test.other, false)
			if got != test.want {
				t.Errorf("is listed: got %t, want %t", got, test.want)
			}
		})
	}
}
