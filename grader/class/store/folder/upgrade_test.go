package folder

import (
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/journal"
)

func TestAnEntryThatWasStoredAsOneLineGetsItsParts(t *testing.T) {
	const facts = `{"shown": {}, "sheet_entries": [{"kind": "match", "id": "ada", ` +
		`"text": "Ada (ada): matched: by name"}]}`
	f := folderWith(t, map[string]string{"state/facts.json": string(journal.WithChecksum([]byte(facts)))})
	store, err := f.decisions(storedRun{}, Upgrader{})
	want := decision.Message{Student: "Ada (ada)", Problem: "matched: by name"}
	if err != nil || len(store.SheetEntries) != 1 || store.SheetEntries[0].Message != want {
		t.Errorf("the entries are %+v (%v); want one with %+v", store.SheetEntries, err, want)
	}
}
