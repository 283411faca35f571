package folder

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"isrgrade/grader/class/store/journal"
)

type files = map[string]string

const aRun = `{"schema": "isrgrade-run/14"}`

func TestWhichFoldersAreOutputFolders(t *testing.T) {
	for _, test := range []struct {
		name                                 string
		files                                files
		isOutput, holdsOthers, holdsOnlyOurs bool
	}{
		{"an empty folder", nil, false, false, false},
		{"a run", files{"state/run.json": aRun, "results.csv": "", ".DS_Store": ""}, true, false, true},
		{"one with a rescued edit", files{"state/run.json": aRun, "results-edited-1.csv": ""}, true, false, true},
		{"a run that was killed at once", files{"state/journal.jsonl": ""}, true, false, true},
		{"a journal of something else", files{"state/journal.jsonl": "{}\n"}, false, true, false},
		{"a folder with the journal's name", files{"state/journal.jsonl/a": ""}, false, true, false},
		{"a student's package called state", files{"state/isr.py": ""}, false, true, false},
		{"a student's file called state", files{"state": ""}, false, true, false},
		{"a program beside a copy of the state", files{"state/run.json": aRun, "main.c": ""}, false, true, false},
		{"a report without the state", files{"results.csv": ""}, false, true, false},
		{"another program's manifest", files{"state/run.json": `{"schema": "14"}`}, false, true, false},
		{"one with a high number", files{"state/run.json": `{"schema": "999"}`}, false, true, false},
		{"one without a number", files{"state/run.json": `{"schema": "isrgrade-run/x"}`}, false, true, false},
		{"shards", files{"1/state/run.json": aRun, "2/state/run.json": aRun}, false, true, true},
		{"a submission and a shard", files{"1/main.c": "", "2/state/run.json": aRun}, false, true, false},
		{"a run that is too deep", files{"a/b/c/d/e/state/run.json": aRun}, false, true, false},
	} {
		dir := string(folderWith(t, test.files))
		got := [3]bool{IsOutput(dir), HoldsOtherFiles(dir), HoldsOnlyOutputs(dir)}
		if want := [3]bool{test.isOutput, test.holdsOthers, test.holdsOnlyOurs}; got != want {
			t.Errorf("%s: is one, holds other files, holds only such: got %v, want %v", test.name, got, want)
		}
	}
}

func TestReportsMayBeReplacedOnlyIfARunWroteThem(t *testing.T) {
	reports := files{
		JSONFile: `{"schema": "isrgrade-class/1"}`, CSVFile: "id,name,program,score\n",
		IndexFile: `<a href="students/a">`,
	}
	wantOutput := func(name string, all files, want bool) {
		if _, got := folderWith(t, all).Files(); got != want {
			t.Errorf("%s: got %t, want %t", name, got, want)
		}
	}
	wantOutput("the state was deleted", reports, true)
	wantOutput("only the manifest is left", files{"state/run.json": aRun}, true)
	wantOutput("only the journal is left", files{"state/journal.jsonl": "{}\n"}, true)
	for name := range reports {
		own := maps.Clone(reports)
		own[name] = "the instructor's own"
		wantOutput("another "+name, own, false)
	}
}

func TestADamagedFileIsAnErrorAndAMissingOneIsNot(t *testing.T) {
	load := func(f Folder) error {
		_, err := f.Load(nil, Upgrader{})
		return err
	}
	roster := func(f Folder) error {
		_, err := f.Roster()
		return err
	}
	storedCases := func(f Folder) error {
		_, err := f.Cases("hidden", nil)
		return err
	}
	for name, read := range map[string]func(Folder) error{
		manifestFile: load, factsFile: load, rosterFile: roster, casesFile("hidden"): storedCases,
	} {
		if err := read(folderWith(t, nil)); err != nil {
			t.Errorf("without %s: %v", name, err)
		}
		if read(folderWith(t, files{"state/" + name: "{"})) == nil {
			t.Errorf("a damaged %s is read", name)
		}
	}
	text := string(journal.WithChecksum([]byte(`{"origin": "hidden"}`)))
	intact := folderWith(t, files{"state/" + rosterFile: text, "state/" + casesFile("hidden"): text})
	if err := errors.Join(roster(intact), storedCases(intact)); err != nil {
		t.Errorf("with intact files: %v", err)
	}
	if err := storedCases(folderWith(t, files{"state": ""})); err != nil {
		t.Errorf("with a file in the place of the state: %v", err)
	}
}

func TestTheRosterIsCopiedFromAFolderWithoutStoredCases(t *testing.T) {
	for name, isRefused := range map[string]bool{"other": false, casesFolder + "/a": false, casesFolder: true} {
		from, to := folderWith(t, files{"state/" + rosterFile: "ada", "state/" + name: ""}), folderWith(t, nil)
		err := to.Change(func(w *Writer) error { return w.CopyInputs(from) })
		copied, _ := os.ReadFile(to.path(rosterFile))
		if runtime.GOOS != "windows" && (err != nil) != isRefused || !isRefused && string(copied) != "ada" {
			t.Errorf("with %s: copied %q (%v)", name, copied, err)
		}
		if _, err := os.Stat(to.path(name)); (err == nil) != (name == casesFolder+"/a") {
			t.Errorf("the copy of %s: %v", name, err)
		}
	}
}

func TestThePagesArePrivateInAFolderThatOthersCanRead(t *testing.T) {
	f := folderWith(t, nil)
	if err := errors.Join(os.Chmod(string(f), 0o755), f.MakePageFolder()); err != nil {
		t.Fatal(err)
	}
	info, err := os.Stat(filepath.Join(string(f), PageFolder))
	if err != nil || runtime.GOOS != "windows" && info.Mode().Perm() != 0o700 {
		t.Errorf("got %v, %v", info, err)
	}
}

func TestOnlyTheRunOfAnEarlierReleaseIsConverted(t *testing.T) {
	for text, want := range map[string]bool{aRun: true, `{"schema": "` + currentSchema() + `"}`: false, "{": false} {
		if folderWith(t, files{"state/run.json": text}).IsOlder() != want {
			t.Errorf("%s is older: %t", text, !want)
		}
	}
}
