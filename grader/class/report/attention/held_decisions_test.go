package attention

import (
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/review/hold"
	"isrgrade/grader/class/review/summary"
	"isrgrade/grader/result"
)

// waysToBeHeld has a cause for each kind of hold.
func waysToBeHeld() map[Kind]func(*Index) {
	entry := func(e decision.Entry) func(*Index) {
		e.ID = "ada"
		return func(class *Index) { class.Notices.Entries = []decision.Entry{e} }
	}
	version := func(v students.Version) func(*Index) {
		return func(class *Index) { class.Notices.Versions = map[string]students.Version{"ada": v} }
	}
	row := func(a adasRecord) func(*Index) {
		rows := a.build().Rows
		rows[0].ID = "ada"
		return func(class *Index) { class.Notices.Sheets.Rows = rows }
	}
	return map[Kind]func(*Index){
		newer:             row(adasRecord{newer: true}),
		"undated":         row(adasRecord{undated: true}),
		outdated:          func(*Index) {}, // the test chooses a program for earlier files
		"pending-program": entry(decision.Entry{Kind: decision.KindPendingProgram, Detail: "b.c"}),
		"ungraded-work":   entry(decision.Entry{Kind: decision.KindUngraded, Detail: "new files"}),
		notDownloaded:     entry(decision.Entry{Kind: decision.KindNotDownloaded}),
		"several":         entry(decision.OneOfSeveral("ada", []string{"ada", "ben"})),
		"rollback":        entry(decision.Entry{Kind: decision.KindRollback, Detail: "today"}),
		"lost-choice":     entry(decision.Entry{Kind: decision.KindLostChoice}),
		"named":           entry(decision.NamedBy("ada", "ben")),
		missingProgram:    entry(decision.Entry{Kind: decision.KindMissingProgram}),
		"upstream":        version(students.Version{Commit: "a", Upstream: "b"}),
		"branch":          version(students.Version{Commit: "a", Fetched: &students.Fetched{Gone: "origin/old"}}),
		"superseded":      func(class *Index) { class.Notices.SupersededBy = map[string]string{"ada": "new files"} },
		"second-repository": func(class *Index) {
			class.Notices.SecondRepositories = map[string][]students.Student{"ada": {{ID: "ada-1"}}}
		},
		"draft": func(class *Index) {
			class.Roster = &students.RosterGaps{Drafts: []students.Person{{ID: "ada"}}}
			entry(decision.Entry{Kind: decision.KindHeldDraft})(class)
		},
		"unopened":   func(class *Index) { class.Summaries[0].IsUnopened = true },
		"older-tool": func(class *Index) { class.Summaries[0].HasOlderTool = true },
		"memorized":  func(class *Index) { class.Summaries[0].EditedCases = "fails them" },
		"doubt":      func(class *Index) { class.Summaries[0].Doubts = []result.Doubt{{Text: "which one"}} },
	}
}

func TestNoKindOfHoldEndsByANoteOrADeduction(t *testing.T) {
	for _, topic := range allTopics() {
		if strings.HasPrefix(string(topic.kind), "late-") || topic.kind == Kind(hold.Changed) { // See late_test.go.
			continue
		}
		cause, found := waysToBeHeld()[topic.kind]
		if found != (topic.say != nil) {
			t.Errorf("%s holds: %t, and is tested: %t", topic.kind, !found, found)
		}
		if !found {
			continue
		}
		class := Index{Summaries: []summary.Summary{*adasRecord{}.summary(), {ID: "ben", Program: "ben.c"}}}
		cause(&class)
		store, ada := decision.Store{}.Clone(), students.Student{ID: "ada"}
		store.Rows = class.Notices.Sheets.Rows
		now := decision.Facts{Files: "files", Entries: EntryKeys(class)["ada"]}
		isHeldAfter := func(r decision.Record) bool {
			store.Add(r)
			class.Notices.Decisions = map[string]decision.Decision{
				"ada": {Seen: store.Commands["ada"].Facts, Now: now, ChoosesProgram: topic.kind == outdated},
			}
			return slices.ContainsFunc(Holds(class)["ada"], func(e AttentionEntry) bool { return e.Kind == topic.kind })
		}
		command := func(set decision.Adjustment) decision.Record {
			facts := store.CommandFacts("ada", now, set, false /* undoes */)
			return decision.Record{Kind: decision.Commanded, Student: ada, Adjustment: set, Facts: facts}
		}
		accept, deduct := decision.Adjustment{Reviewed: true}, decision.Adjustment{Deduct: new(10 * point)}
		earlier := command(accept)
		earlier.Facts.Files = "earlier files"
		awaitsBatch := topic.kind == "pending-program"
		got := []bool{
			isHeldAfter(earlier),
			isHeldAfter(store.Commands["ada"].WithNote("seen", decision.Stamp{})),
			isHeldAfter(command(deduct)),
			isHeldAfter(command(deduct)),
			isHeldAfter(command(accept)),
			isHeldAfter(command(deduct)),
		}
		if want := []bool{true, true, true, true, awaitsBatch, awaitsBatch}; !slices.Equal(got, want) {
			t.Errorf("%s: held after each step: %v; want %v", topic.kind, got, want)
		}
	}
}
