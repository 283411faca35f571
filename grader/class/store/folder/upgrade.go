package folder

import (
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// storedFacts is the content of facts.json, with the fields of all releases, so that any of them can be decoded. Releases 1.4.0
// and 1.5.0 had no log. They stored only the current decisions, in Written, Given and Merged.
type storedFacts struct {
	decision.Store
	Records  []storedRecord            `json:"log"` // decoded instead of Store.Log, which has the same JSON key
	Written  map[string]storedOverride `json:"decisions"`
	Given    map[string]storedCommand  `json:"commands"`
	Merged   map[string]storedCommand  `json:"merged_commands"` // the commands that the shards had at the last merge
	InSheets map[string]storedStatus   `json:"sheet"`           // decoded instead of Store.Statuses
	// Release 1.6.0 stored the filled sheets instead of rows.
	Filled []filledSheet `json:"filled"`
}

type storedOverride struct {
	Adjustment decision.Adjustment `json:"override"`
	Facts      decision.Facts      `json:"facts"`
}

type storedCommand struct {
	storedOverride
	Student         students.Student `json:"student"`
	OverrideChanged bool             `json:"superseded"`
	Pending         bool             `json:"pending"`
}

// A filledSheet is what release 1.6.0 stored of a file that "grades fill" had written.
type filledSheet struct {
	Digest string `json:"digest"`
	// Scores holds, by student id, the final score when the file was written, or "" if the student had none.
	Scores map[string]string `json:"scores"`
	// PointsSet covers the students who had several submissions for their one row of the sheet. It says, by submission
	// id, whether the instructor had set that submission's points.
	PointsSet map[string]bool `json:"points_set"`
}

// unknownShard is the placeholder for the name of the shard that a command came from. Release 1.5.0 did not store that name.
const unknownShard = "?"

// upgraded converts the file to the current format. For a release that kept no log, it generates records that yield the stored
// decisions when they are replayed.
func (f storedFacts) upgraded() decision.Store {
	store := f.Store.Clone()
	store.Statuses = upgradeStatuses(f.InSheets)
	log := logUpgrade{&store, map[string]decision.Adjustment{}}
	for _, r := range f.Records {
		log.add(r)
	}
	for _, id := range slices.Sorted(maps.Keys(f.Written)) {
		store.Add(f.Written[id].historyRecord(id))
	}
	for _, id := range slices.Sorted(maps.Keys(f.Merged)) {
		given, merged := f.Given[id], f.Merged[id]
		if given.Student.ID != "" && given.Adjustment.Equal(merged.Adjustment) {
			continue
		}
		// The instructor replaced or undid the shard's command in this folder. Record that command followed by an undo, so that
		// the next merge does not bring it back.
		log.add(merged.record(unknownShard))
		store.Add(decision.Record{Kind: decision.Undone, Student: merged.Student})
	}
	for _, id := range slices.Sorted(maps.Keys(f.Given)) {
		given, shard := f.Given[id], ""
		if merged, found := f.Merged[id]; found && given.Adjustment.Equal(merged.Adjustment) {
			shard = unknownShard
		}
		log.add(given.record(shard))
	}
	for _, file := range f.Filled {
		store.Sheets = withFilledFile(store.Sheets, file)
	}
	store.Rows = slices.Clone(store.Rows)
	for i, row := range store.Rows {
		if row.Base == nil && row.Grade != nil { // releases up to 1.7.0 stored only the grade
			store.Rows[i].Base = uploaded.Base{*row.Grade}
		}
	}
	store.SheetEntries = slices.Clone(store.SheetEntries)
	for i, entry := range store.SheetEntries {
		if entry.Message == (decision.Message{}) { // releases up to 1.13.0 stored only the whole line
			store.SheetEntries[i].Student, store.SheetEntries[i].Problem, _ = strings.Cut(entry.Text, ": ")
		}
	}
	return store
}

// withFilledFile converts release 1.6.0's description of a filled grade sheet to the current format. For each student in the
// file, it stores the score from that time as the grade that the platform is assumed to have.
func withFilledFile(sheets decision.Sheets, file filledSheet) decision.Sheets {
	for _, id := range slices.Sorted(maps.Keys(file.Scores)) {
		grade := &uploaded.Grade{Points: new(result.Points)}
		// If a student had several submissions for one row, the row was filled in only from a submission whose points the
		// instructor had set. The other submissions, and those without a score, get an empty grade.
		isSet, sharesRow := file.PointsSet[id]
		score := file.Scores[id]
		if sharesRow && !isSet || score == "" || grade.Points.UnmarshalJSON([]byte(score)) != nil {
			grade.Points = nil
		}
		if !slices.ContainsFunc(sheets.Rows, func(row uploaded.Row) bool { return row.ID == id }) {
			sheets.Rows = append(sheets.Rows, uploaded.Row{ID: id})
		}
		for i := range sheets.Rows {
			if sheets.Rows[i].ID == id {
				sheets.Rows[i].Grade = grade
			}
		}
	}
	sheets.SheetEntries = slices.DeleteFunc(sheets.SheetEntries, func(entry decision.Entry) bool {
		_, inFile := file.Scores[entry.ID]
		// The student is in this file, so the entry "not in the sheet" came from the sheet of another course section.
		return inFile && entry.Kind == decision.KindNotInSheet
	})
	return sheets.WithFiles("", file.Digest)
}

func (c storedCommand) record(shard string) storedRecord {
	return storedRecord{
		Shard: shard,
		Kind:  decision.Commanded, Student: c.Student, Adjustment: c.Adjustment, Facts: c.Facts, Pending: c.Pending,
	}
}

func (o storedOverride) historyRecord(id string) decision.Record {
	student := students.Student{ID: id}
	return decision.Record{Kind: decision.Overridden, Student: student, Adjustment: o.Adjustment, Facts: o.Facts}
}
