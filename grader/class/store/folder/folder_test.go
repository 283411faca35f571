package folder

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
)

func folderWith(t *testing.T, files map[string]string) Folder {
	t.Helper()
	f := Folder(t.TempDir())
	for name, text := range files {
		if err := writeFile(filepath.Join(string(f), name), []byte(text)); err != nil {
			t.Fatal(err)
		}
	}
	return f
}

func decide(id string) func(*Writer) error {
	return func(w *Writer) error {
		store, err := w.decisions(storedRun{}, Upgrader{})
		store.Add(decision.Record{
			Kind: decision.Commanded, Student: students.Student{ID: id},
			Adjustment: decision.Adjustment{Reviewed: true},
		})
		return errors.Join(err, w.WriteDecisions(store))
	}
}

func TestTheFirstWriteRaisesTheSchema(t *testing.T) {
	const old, current, newer = `{"schema": "isrgrade-run/1"}`, `"isrgrade-run/18"`,
		`{"schema": "isrgrade-run/19", "entries": 7}`
	for _, test := range []struct {
		rule, manifest string
		change         func(*Writer) error
		want           string
		isRefused      bool
	}{
		{"a decision locks older releases out", old, decide("ada"), current, false},
		{"a command that writes nothing does not", old, func(*Writer) error { return nil }, old, false},
		{"the folder of a newer release is refused", newer, decide("ada"), newer, true},
	} {
		const unknownLine = "a line that only a newer release can read\n"
		f := folderWith(t, map[string]string{"state/run.json": test.manifest, "state/journal.jsonl": unknownLine})
		err := f.Change(test.change)
		text, _ := os.ReadFile(f.path(manifestFile))
		journal, _ := os.ReadFile(f.JournalPath())
		if errors.As(err, new(*NewerError)) != test.isRefused || !strings.Contains(string(text), test.want) || test.isRefused && string(journal) != unknownLine || !f.HasState() {
			t.Errorf("%s: the error is %v, the manifest %s, and the journal %q", test.rule, err, text, journal)
		}
	}
}

func TestADecisionDoesNotReplaceADamagedRun(t *testing.T) {
	f := folderWith(t, files{"state/run.json": "{"})
	err := (&Writer{Folder: f}).WriteDecisions(decision.Store{})
	if text, _ := os.ReadFile(f.path(manifestFile)); string(text) != "{" {
		t.Errorf("the manifest is now %s (%v)", text, err)
	}
}

func TestShortCommandsWaitForEachOther(t *testing.T) {
	f, errs := folderWith(t, nil), make([]error, 4)
	var commands sync.WaitGroup
	for i := range errs {
		commands.Go(func() { errs[i] = f.Change(decide(fmt.Sprint(i))) })
	}
	commands.Wait()
	if store, err := f.decisions(storedRun{}, Upgrader{}); errors.Join(append(errs, err)...) != nil ||
		len(store.Commands) != len(errs) {
		t.Errorf("the errors are %v, and the commands %v", errs, store.Commands)
	}
}

func TestNobodyWaitsForABatch(t *testing.T) {
	f := folderWith(t, nil)
	err := f.Change(func(w *Writer) error {
		if err := w.Set(Unfinished); err != nil {
			t.Fatal(err)
		}
		if _, err := f.ReadJournal(); !errors.As(err, new(*BusyError)) {
			t.Errorf("reading returns %v", err)
		}
		return f.Change(decide("ada"))
	})
	if !errors.As(err, new(*BusyError)) {
		t.Errorf("the error is %v", err)
	}
}

func TestACommandWaitsForADecisionThatWritesTheReports(t *testing.T) {
	f, second := folderWith(t, nil), make(chan error)
	err := f.Change(func(w *Writer) error {
		if err := errors.Join(w.Set(Deciding), w.Set(Unfinished)); err != nil {
			t.Fatal(err)
		}
		go func() { second <- f.Change(decide("ada")) }()
		time.Sleep(20 * time.Millisecond) // The second command should meet the lock, but must succeed in any case.
		return nil
	})
	if err := errors.Join(err, <-second); err != nil {
		t.Error(err)
	}
}

func TestOnlyAnIntactCheckpointCanUndoARun(t *testing.T) {
	for _, test := range []struct {
		situation string
		stored    *Checkpoint
		want      bool
	}{
		{"a run was interrupted", &Checkpoint{}, true},
		{"none was", nil, false},
		{"the journal has lost results since", &Checkpoint{JournalSize: 100}, false},
	} {
		err := folderWith(t, nil).Change(func(w *Writer) (err error) {
			if test.stored != nil {
				err = writeJSON(w.path(checkpointFile), test.stored)
			}
			if _, found := w.StoredCheckpoint(); found != test.want {
				t.Errorf("%s: a checkpoint is found: %t", test.situation, found)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

func TestAChangeRemovesOnlyItsOwnLeftovers(t *testing.T) {
	isLeftover := map[string]bool{
		".results.csv8145": true, "students/.ada.html99": true, "state/.facts.json1": true, "state/sources/.ab.json7": true,
		"results.csv": false, "results.csv2": false, ".notes2026": false, "students/.DS_Store": false,
	}
	files := map[string]string{}
	for name := range isLeftover {
		files[name] = "grades"
	}
	f := folderWith(t, files)
	if err := f.Change(decide("ada")); err != nil {
		t.Fatal(err)
	}
	for name, want := range isLeftover {
		if _, err := os.Stat(filepath.Join(string(f), name)); (err != nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// The expected decisions follow the manuals of those releases: "merge keeps the decisions of the merged folder, and adds
// those that were made in the shards since. If the two disagree on a student's points or program, the merged folder wins."
func TestDecisionsOfEarlierReleasesOpenWhole(t *testing.T) {
	record := func(kind, shard, set string) string {
		return fmt.Sprintf(`{"kind": %q, "student": {"id": "ada"}, "time": "2026-03-02T09:00:00Z", "shard": %q, "set": {%s}}`, kind, shard, set)
	}
	log := func(records ...string) string { return `"log": [` + strings.Join(records, ",") + `]` }
	local, inShard := record("command", "", `"points": 85`), record("command", "1/2", `"points": 70, "note": "oral"`)
	const given = `{"ada": {"student": {"id": "ada"}, "override": {"deduct": 5}}}`
	for _, test := range []struct {
		rule, facts, want string
		history           int
		isListed          bool
	}{
		{"a shard's command applies", log(inShard), `score set to 70 ("oral")`, 1, false},
		{"and its undo", log(inShard, record("undo", "1/2", "")), "", 2, false},
		{
			"also of an acceptance", log(record("command", "1/2", `"reviewed": true`), record("undo", "1/2", "")),
			"", 2, false,
		},
		{"the merged folder wins", log(local, inShard), "score set to 85", 2, true},
		{"until the shard agrees", log(local, inShard, record("command", "1/2", `"points": 85`)), "score set to 85", 3, false},
		{"a shard cannot undo its command", log(local, inShard, record("undo", "1/2", "")), "score set to 85", 3, false},
		{"a shard adds to an acceptance", log(record("command", "", `"reviewed": true`), inShard), `score set to 70 ("oral")`, 2, false},
		{"a later command keeps the shard's note", log(inShard, local), `score set to 85 ("oral")`, 2, false},
		{"release 1.5.0 had no log", `"commands": ` + given, "5 points deducted", 1, false},
		{"its undo left only the merged command", `"merged_commands": ` + given, "", 1, false},
	} {
		f := folderWith(t, map[string]string{"state/facts.json": string(journal.WithChecksum([]byte(`{"shown": {}, ` + test.facts + "}")))})
		for _, when := range []string{"as it was", "after it was written again"} {
			store, err := f.decisions(storedRun{}, Upgrader{})
			got, history := store.Describe("ada", 0), store.DescribeHistory("ada", 0)
			isListed := len(store.Conflicts["ada"]) > 0
			if err != nil || got != test.want || len(history) != test.history || isListed != test.isListed {
				t.Errorf("%s, %s: the decision is %q (%v), with %q and %v",
					test.rule, when, got, err, history, store.Conflicts)
			}
			if err := f.Change(func(w *Writer) error { return w.WriteDecisions(store) }); err != nil {
				t.Fatal(err)
			}
		}
	}
}
