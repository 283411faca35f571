package folder

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

func storeOf(t *testing.T, fields string) decision.Store {
	t.Helper()
	text := journal.WithChecksum([]byte(`{"shown": {}, ` + fields + "}"))
	store, err := folderWith(t, files{"state/facts.json": string(text)}).decisions(storedRun{}, Upgrader{})
	if err != nil {
		t.Fatal(err)
	}
	return store
}

func TestOnlyAnOldFinishedRunIsAskedForItsUngradedSubmissions(t *testing.T) {
	const ada = `"entries": [{"id": "ada", "program": "ada.c"}]}`
	const reports = `{"schema": "isrgrade-class/1", "results": [{"schema": "isrgrade/1", "id": "ben"}]}`
	for _, test := range []struct {
		name  string
		files files
		want  int
	}{
		{"an old run", files{"state/run.json": `{"schema": "isrgrade-run/1", ` + ada}, 1},
		{
			"it was interrupted",
			files{"state/run.json": `{"schema": "isrgrade-run/1", ` + ada, "state/unfinished": ""}, 0,
		},
		{"a later run", files{"state/run.json": `{"schema": "isrgrade-run/5", "values": {}, ` + ada}, 0},
		{"no run", files{}, 0},
	} {
		test.files[JSONFile] = reports
		state, err := folderWith(t, test.files).Load(nil, Upgrader{})
		if err != nil || len(state.Run.Ungraded) != test.want {
			t.Errorf("%s: %q are ungraded (%v)", test.name, state.Run.Ungraded, err)
		}
	}
}

func TestStoredFactsAreNotComputedAgain(t *testing.T) {
	facts := journal.WithChecksum([]byte(`{"shown": {"ada": {"score": "80"}}}`))
	err := folderWith(t, files{"state/facts.json": string(facts)}).Change(func(w *Writer) error {
		state, err := w.Load(new(journal.Journal), Upgrader{
			Facts: func(Folder, State) (decision.Store, error) { return decision.Store{}, nil },
		})
		if got := state.Store.Shown["ada"].Score; got != "80" {
			t.Errorf("the score that was shown is %q", got)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestAnOverrideOfAnEarlyReleaseKeepsTheFilesThatItWasWrittenFor(t *testing.T) {
	for _, test := range []struct {
		name      string
		basis     overrideBasis
		now, want string
	}{
		{"the digest has only changed its form", overrideBasis{Content: "old"}, "new", "new"},
		{"Ada has handed in again", overrideBasis{Content: "old", Changed: true}, "new", "old"},
		{"her submission is gone", overrideBasis{Content: "old"}, "", "old"},
		{"she had none", overrideBasis{Absent: true}, "new", ""},
	} {
		run := storedRun{
			Overrides: map[string]decision.Override{"ada": {Reviewed: true}},
			Bases:     map[string]overrideBasis{"ada": test.basis},
		}
		last := decision.Store{Shown: map[string]decision.Facts{"ada": {Files: test.now}}}
		converted := Folder(t.TempDir()).convertOverrides(run, storedFacts{}, Upgrader{Missing: nobodyMissing})
		store := run.upgradeFacts(converted, last)
		if got := store.Commands["ada"].Facts.Files; got != test.want {
			t.Errorf("%s: got %q, want %q", test.name, got, test.want)
		}
	}
}

func TestAFilledSheetOfAnEarlyReleaseGivesTheGradesThatWereWritten(t *testing.T) {
	store := storeOf(t, `"filled": [{"scores": {"ada": "80", "ben": "", "cy": "70", "dan": "60", "fay": "judge_error"},
		"points_set": {"cy": false, "dan": true}}], "sheet_entries": `+fmt.Sprintf(
		`[{"kind": %q, "id": "ada"}, {"kind": "match", "id": "ada"}, {"kind": %[1]q, "id": "eve"}]`,
		decision.KindNotInSheet))
	var got []string
	for _, row := range store.Rows {
		if row.Grade.Points != nil {
			got = append(got, row.ID+" "+row.Grade.Points.String())
		}
	}
	for _, entry := range store.SheetEntries {
		got = append(got, fmt.Sprint(entry.ID, " ", entry.Kind))
	}
	want := []string{"ada 80", "dan 60", "ada match", fmt.Sprint("eve ", decision.KindNotInSheet)}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// If a shard and the merged folder disagree on a student's points or program, the merged folder wins.
func TestAShardsCommandOfAnEarlyReleaseIsOverruledOnlyWhereItDisagrees(t *testing.T) {
	const a, b, points = `"program": "a.c"`, `"program": "b.c"`, `"points": 85`
	for _, test := range []struct {
		name, local string
		inShard     []string
		want        string
		isListed    bool
	}{
		{"another program", a, []string{b}, "program a.c", true},
		{"and then the same", a, []string{b, a}, "program a.c", false},
		{"and then points", a, []string{b, points}, "program a.c, score set to 85", true},
		{"other points, and then a program", points, []string{`"points": 70`, b}, "program b.c, score set to 85", true},
		{"only a program in the shard", points, []string{b}, "program b.c, score set to 85", false},
		{"only points in the shard", a, []string{points}, "program a.c, score set to 85", false},
		{"a note", points, []string{`"note": "oral"`}, `score set to 85 ("oral")`, false},
		{"a second note", points + `, "note": "late"`, []string{`"note": "oral"`}, `score set to 85 ("late")`, false},
	} {
		const record = `{"kind": "command", "student": {"id": "ada"}, "shard": %q, "set": {%s}}`
		records := []string{fmt.Sprintf(record, "", test.local)}
		for _, set := range test.inShard {
			records = append(records, fmt.Sprintf(record, "1/2", set))
		}
		store := storeOf(t, `"log": [`+strings.Join(records, ",")+"]")
		got := store.Describe("ada", 0)
		if got != test.want || (len(store.Conflicts["ada"]) > 0) != test.isListed {
			t.Errorf("%s: the decision is %q, with the conflicts %v", test.name, got, store.Conflicts)
		}
	}
}

func TestAShardsCommandOfAnEarlyReleaseAddsToAnAcceptanceOfTheSameResult(t *testing.T) {
	ours := decision.Record{
		Adjustment: decision.Adjustment{Reviewed: true},
		Facts:      decision.Facts{Files: "1", Score: "80", Entries: []string{"late"}},
	}
	for _, test := range []struct {
		files, score, program, entries string
		isReviewed                     bool
	}{
		{"1", "80", "", "copy late", true},
		{"1", "80", "b.c", "copy late", false},
		{"2", "80", "", "copy", false},
		{"1", "70", "", "copy", false},
	} {
		theirs := decision.Record{
			Facts: decision.Facts{Files: test.files, Score: test.score, Entries: []string{"copy"}},
		}
		got := withShardFacts(ours, theirs, decision.Adjustment{Program: test.program}, ours.Adjustment, true)
		if strings.Join(got.Facts.Entries, " ") != test.entries || got.Adjustment.Reviewed != test.isReviewed {
			t.Errorf("%+v: got %+v", test, got)
		}
	}
}

func TestACommandOfAReleaseWithoutALogRemembersItsShard(t *testing.T) {
	command := func(points int) string {
		return fmt.Sprintf(`{"ada": {"student": {"id": "ada"}, "override": {"points": %d}}}`, points)
	}
	for _, test := range []struct {
		name, merged      string
		history, inShards int
	}{
		{"it was given here", "{}", 1, 0},
		{"it came from a shard", command(85), 1, 1},
		{"it has replaced that of a shard", command(70), 2, 1},
	} {
		store := storeOf(t, `"commands": `+command(85)+`, "merged_commands": `+test.merged)
		merged := lists.Filter(store.Log, func(r decision.Record) bool { return r.Kind == decision.Merged })
		got := store.Describe("ada", 0)
		if got != "score set to 85" || len(merged) != test.inShards ||
			len(store.DescribeHistory("ada", 0)) != test.history {
			t.Errorf("%s: the decision is %q, after %q", test.name, got, store.DescribeHistory("ada", 0))
		}
	}
}

func TestAnAcceptanceOfAReleaseWithoutALogRemembersItsShard(t *testing.T) {
	const accepted = `{"ada": {"student": {"id": "ada"}}}`
	for fields, want := range map[string]int{`"commands": ` + accepted: 0, `"merged_commands": ` + accepted: 1} {
		log := storeOf(t, fields).Log
		merged := lists.Filter(log, func(r decision.Record) bool { return r.Kind == decision.Merged })
		if len(merged) != want {
			t.Errorf("%s: got the merges %+v", fields, merged)
		}
	}
}

func TestAShardsCommandOfAnEarlyReleaseAcceptsNothingByTheWay(t *testing.T) {
	ours := decision.Record{Adjustment: decision.Adjustment{Note: "late"}}
	got := withShardFacts(ours, decision.Record{}, decision.Adjustment{}, ours.Adjustment, true)
	if got.Adjustment.Reviewed {
		t.Errorf("got %+v", got)
	}
}

func TestWhatFollowsACommandInTheLogOfAnEarlyRelease(t *testing.T) {
	const here, shard = "", "1/2"
	record := func(kind decision.Kind, shard, id string) storedRecord {
		return storedRecord{Kind: kind, Student: students.Student{ID: id}, Shard: shard}
	}
	gives := func(shard, id string, points result.Points) storedRecord {
		r := record(decision.Commanded, shard, id)
		r.Adjustment.Points, r.Facts.Files = new(100*points), "old"
		return r
	}
	newDigest := func(shard string) storedRecord {
		r := record(decision.CommandFacts, shard, "ada")
		r.Facts.Files = "new"
		return r
	}
	moves := func(kind decision.Kind, from, to string) storedRecord {
		r := record(kind, here, to)
		r.FormerID = from
		return r
	}
	type log = []storedRecord
	for _, test := range []struct {
		name    string
		records log
		want    string // Ada's points, the files that they are for, and the number of her decisions
	}{
		{"our command gets a new digest", log{gives(here, "ada", 85), newDigest(here)}, "85 new 1"},
		{"a shard cannot give it one", log{gives(here, "ada", 85), newDigest(shard)}, "85 old 1"},
		{"a shard's own command gets one", log{gives(shard, "ada", 70), newDigest(shard)}, "70 new 1"},
		{
			"our command still wins under a new id",
			log{gives(here, "501", 85), moves(decision.Moved, "501", "ada"), gives(shard, "ada", 70)}, "85 old 2",
		},
		{
			"or if the new id had a command already",
			log{
				gives(here, "ada", 85), gives(here, "501", 60), moves(decision.Moved, "ada", "501"),
				gives(shard, "ada", 70),
			},
			"85 old 1",
		},
		{
			"or if only an override has moved",
			log{gives(here, "ada", 85), moves(overrideFacts, "ada", "501"), gives(shard, "ada", 70)},
			"85 old 1",
		},
	} {
		store := storedFacts{Records: test.records}.upgraded()
		c := store.Commands["ada"]
		got := fmt.Sprint(c.Adjustment.Points, " ", c.Facts.Files, " ", len(store.History["ada"]))
		if got != test.want {
			t.Errorf("%s: got %s, want %s", test.name, got, test.want)
		}
	}
}
