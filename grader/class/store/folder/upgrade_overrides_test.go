package folder

import (
	"fmt"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/class/store/manifest"
)

// oldFolder returns a folder of schema 15 whose manifest has the given fields, and whose log has the given records.
func oldFolder(t *testing.T, fields string, records ...string) Folder {
	t.Helper()
	const run = `{"schema": "isrgrade-run/15", "values": {"track": "isr"},
		"entries": [{"id": "ada", "program": "ada.c"}], %s}`
	facts := `{"shown": {"ada": {"files": "shown"}}, "log": [` + strings.Join(records, ",") + "]}"
	return folderWith(t, files{
		"state/run.json": fmt.Sprintf(run, fields), "state/facts.json": string(journal.WithChecksum([]byte(facts))),
	})
}

func loaded(t *testing.T, f Folder) State {
	t.Helper()
	state, err := f.Load(nil, Upgrader{Missing: nobodyMissing})
	if err != nil {
		t.Fatal(err)
	}
	return state
}

func adasRecord(kind, set, files string) string {
	return fmt.Sprintf(`{"kind": %q, "student": {"id": "ada"}, "set": {%s}, "facts": {"files": %q}}`, kind, set, files)
}

const (
	points85 = `"points": 85`
	points70 = `"points": 70`
	gives85  = `"overrides": {"ada": {"points": 85}}`
)

func TestAnOverrideBecomesACommandAboutTheSameFiles(t *testing.T) {
	written, accepted := adasRecord("override", points85, "1"), adasRecord("command", `"reviewed": true`, "2")
	const superseded = `{"kind": "command facts", "student": {"id": "ada"}, "superseded": true}`
	for _, test := range []struct {
		name    string
		records []string
		want    string // the files that the decision is about, whether it accepts, and the length of the history
	}{
		{"it is alone", []string{written}, "1 false 1"},
		{"it has got a new digest", []string{written, adasRecord("override facts", points85, "3")}, "3 false 1"},
		{"a command has accepted it", []string{written, accepted}, "2 true 2"},
		{"it came after the command", []string{accepted, written, superseded}, "1 false 2"},
		{"an interrupted run has edited it", []string{adasRecord("override", points70, "1")}, "shown false 2"},
	} {
		store := loaded(t, oldFolder(t, gives85, test.records...)).Store
		c := store.Commands["ada"]
		got := fmt.Sprint(c.Facts.Files, " ", c.Adjustment.Reviewed, " ", len(store.History["ada"]))
		if got != test.want || c.Describe() != "score set to 85" {
			t.Errorf("%s: got %s for %q, want %s", test.name, got, c.Describe(), test.want)
		}
	}
}

func TestAnUndoneOverrideStaysUndoneUnderTheOldManifest(t *testing.T) {
	f := oldFolder(t, gives85, adasRecord("override", points85, "1"))
	store := loaded(t, f).Store
	store.Add(decision.Record{Kind: decision.Undone, Student: store.Commands["ada"].Student})
	if err := f.Change(func(w *Writer) error { return w.WriteDecisions(store) }); err != nil {
		t.Fatal(err)
	}
	if got := loaded(t, f).Store.Describe("ada", 0); got != "" {
		t.Errorf("the decision is %q", got)
	}
}

func TestTheProgramOfAnOverrideIsGradedAlreadyInEveryShard(t *testing.T) {
	for index := 1; index <= 2; index++ {
		const fields = `"shard": {"index": %d, "count": 2}, "overrides": {"ada": {"program": "b.c"}}`
		state := loaded(t, oldFolder(t, fmt.Sprintf(fields, index)))
		hasHistory := len(state.Store.History["ada"]) > 0
		isHers := manifest.Shard{Index: index, Count: 2}.Has("ada")
		if state.Store.Programs()["ada"] != "b.c" || state.Run.IsPending("ada", "b.c") || hasHistory != isHers {
			t.Errorf("shard %d: got %+v", index, state)
		}
	}
}

func TestHowFoldersWithOverridesAreMerged(t *testing.T) {
	const gives70, none = `"overrides": {"ada": {"points": 70}}`, `"title": ""`
	first, edited := adasRecord("override", points85, "1"), adasRecord("override", points70, "1")
	removed := adasRecord("override", "", "")
	for _, test := range []struct {
		name         string
		ours, theirs Folder
		want         string
		conflicts    int
	}{
		{"the copy has edited it", oldFolder(t, gives85, first), oldFolder(t, gives70, first, edited), "70", 0},
		{"the copy has removed it", oldFolder(t, gives85, first), oldFolder(t, none, first, removed), "", 0},
		{"we have removed it", oldFolder(t, none, first, removed), oldFolder(t, gives85, first), "", 0},
		{"we did so without a log", oldFolder(t, `"merged_`+gives85[1:]), oldFolder(t, gives85, first), "", 0},
		{"both have written one", oldFolder(t, gives85, first), oldFolder(t, gives70, edited), "85", 1},
	} {
		store := loaded(t, test.ours).Store
		store.MergeCommands(decision.Source{Store: loaded(t, test.theirs).Store}, nil, decision.Stamp{})
		got := strings.TrimPrefix(store.Describe("ada", 0), "score set to ")
		if got != test.want || len(store.Conflicts["ada"]) != test.conflicts {
			t.Errorf("%s: got %q with the conflicts %v, want %q", test.name, got, store.Conflicts, test.want)
		}
	}
}

func nobodyMissing(Folder, *students.RosterGaps) []students.Student { return nil }
