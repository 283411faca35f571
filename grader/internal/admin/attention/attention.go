// Package attention computes the list "Needs your attention", which tells an instructor what to check before releasing
// grades. Most entries are about one student, such as a zero or late work. A decision about that student "settles" the
// entries that were on the list when it was made, which removes them. The package does no I/O.
package attention

import (
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
)

// Attention lists what an instructor should check before releasing grades. The class page and the commands
// "batch", "decide" and "grades fill" all show it. Control characters in its strings have already been
// replaced by [wording.Visible].
type Attention []Concern

// A Concern is one thing to check, with the students that it affects.
type Concern struct {
	Title   string
	Entries []AttentionEntry
}

// An AttentionEntry is one student or submission under a Concern.
type AttentionEntry struct {
	ID   string // the id of the submission or student; "" if the entry is not about a single one
	Text string // the student and the reason
	// Override is a line for "overrides:" in grading.yaml that would settle the entry. It is set only if the student has no
	// decision yet.
	//
	// Deprecated: Use [AttentionEntry.Command].
	Override string
	Stays    bool // whether the entry stays on the list whatever the instructor decides
	CanUndo  bool // whether the entry warns about a decision that "decide --undo" can remove
}

// Command returns the shell command that settles the entry, which removes it from the list of the output folder out. It returns
// "" if no decision can settle the entry.
func (e AttentionEntry) Command(out string) string {
	if e.Stays {
		return ""
	}
	return DecideCommand(out, "--accept", e.ID)
}

// UndoCommand returns the shell command that removes the decision that the entry is about, or "" if there is none.
func (e AttentionEntry) UndoCommand(out string) string {
	if !e.CanUndo {
		return ""
	}
	return DecideCommand(out, "--undo", e.ID)
}

// SheetGaps holds the problems found while filling in a grade sheet from Canvas or Moodle.
type SheetGaps struct {
	// Unfilled lists the cells that were left unchanged, Unknown the submissions that are not in the
	// sheet, and Missing the students in the sheet who have no submission. Matches lists the pairings of a
	// submission with a student that the instructor should check.
	Unfilled, Unknown, Missing, Matches []string
	Ungraded                            []result.Person // submissions without a current result
	// Statuses holds what the sheet says about each submission, by id.
	Statuses map[string]decision.Status
	// Entries is an alternative to the four lists of strings above. Its elements have a student's id, so a decision can
	// settle them, which is not possible for a plain string.
	Entries []decision.Entry
	Earlier bool // whether Statuses and Entries are already in the class's Notices, and must not be added again
	// IsFilling is set by "grades fill", which has said what to do about each row, and must not advise running it again.
	IsFilling bool
}

// NeedsAttention returns what the instructor should check in a class. To include a grade sheet that is not yet stored
// in class.Notices, pass it as sheet; otherwise pass the zero value.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	class = class.withSheet(sheet)
	decisions := class.decisions()
	class = class.asInSheets()
	outcomes, aboutDecisions := class.evaluate(decisions)
	fromSheet := func(kind decision.EntryKind, texts []string) []entry {
		return append(entriesOfKind(kind, class.Notices.Sheets.SheetEntries), textEntries(texts)...)
	}
	sections := slices.Concat([]section{
		{UploadTitle, textEntries(class.staleSheets(sheet.IsFilling))},
		{"submissions that are newer in Moodle than the graded files", class.resubmissionEntries()},
		{"settings to check", textEntries(class.Notices.Settings)},
		{"the settings changed, and with them scores; to confirm, run batch again with these settings", combinedEntry(class.Notices.Rescored)},
		{"problems with the cases", textEntries(class.Notices.Warnings)},
		{"decisions and overrides that are older than the submission, its score or its status; they still apply", entriesOfKind(decision.KindOutdated, aboutDecisions)},
		{"overrides that predate this output folder, and may be of another assignment; they apply", entriesOfKind(decision.KindFromFirstRun, aboutDecisions)},
		{"overrides that were removed, and had changed a score", entriesOfKind(decision.KindRemovedOverride, class.Notices.Entries)},
		{"overrides that name one member and change the whole group", entriesOfKind(decision.KindOneMember, aboutDecisions)},
		{"choices of a program that wait for the next batch", entriesOfKind(decision.KindPendingProgram, class.Notices.Entries)},
	}, studentSections(class), []section{
		{"cells left unchanged", fromSheet(decision.KindUnfilled, sheet.Unfilled)},
		{"submissions that are not in the sheet", append(class.notInSheetEntries(), textEntries(sheet.Unknown)...)},
		{"students of the sheet without a submission", fromSheet(decision.KindNoSubmission, sheet.Missing)},
		{"matches to check", fromSheet(decision.KindMatch, sheet.Matches)},
	})
	return wording.MapStrings(unsettled(sections, decisions, outcomes), wording.Visible)
}

// unsettled builds the final list from the sections. It leaves out the entries that a decision has settled, and the sections
// that are then empty. If a student has several entries with the same key, only the first is kept.
func unsettled(sections []section, decisions map[string]decision.Decision, outcomes map[string]decision.Outcome) Attention {
	var list Attention
	listed := map[[2]string]bool{}
	for _, section := range sections {
		concern := Concern{Title: section.title}
		for _, entry := range section.entries {
			outcome, decided := outcomes[entry.id]
			identity := [2]string{entry.id, entry.key}
			if entry.key != "" && (listed[identity] || slices.Contains(outcome.Settled, entry.key)) {
				continue
			}
			listed[identity] = true
			shown := AttentionEntry{ID: entry.id, Text: entry.text, Stays: entry.key == ""}
			shown.CanUndo = decisions[entry.id].CanUndo && isAboutDecision(entry.key)
			if !decided && !shown.Stays {
				shown.Override = wording.YAMLString(entry.id) + ": {reviewed: true}"
			}
			concern.Entries = append(concern.Entries, shown)
		}
		if len(concern.Entries) > 0 {
			list = append(list, concern)
		}
	}
	return list
}

// isAboutDecision reports whether the entry with the given key warns that a decision may no longer be right.
func isAboutDecision(key string) bool {
	kind, _, _ := strings.Cut(key, decision.KeyDetail)
	return kind == string(decision.KindOutdated) || kind == string(decision.KindMissingProgram) || kind == keyNoEffect
}

// evaluate returns the outcome of each decision by student id. It also returns the entries that warn about the
// decisions themselves, in the order of the class.
func (class Index) evaluate(decisions map[string]decision.Decision) (map[string]decision.Outcome, []decision.Entry) {
	outcomes := map[string]decision.Outcome{}
	var entries []decision.Entry
	for _, person := range class.people(decisions) {
		if decided, found := decisions[person.ID]; found {
			outcomes[person.ID] = decided.Evaluate()
		}
		if person.Note != "" {
			entries = append(entries, decision.Entry{Kind: decision.KindOutdated, ID: person.ID, Text: person.Label()})
		}
		for _, entry := range outcomes[person.ID].Listed {
			person.Note = entry.Text
			entry.ID, entry.Text = person.ID, person.Label()
			entries = append(entries, entry)
		}
	}
	return outcomes, entries
}

// people returns the students who have a result or a decision. If a result says that its override is outdated and the
// caller passed no decision for that student, the person's Note holds that warning.
func (class Index) people(decisions map[string]decision.Decision) []result.Person {
	var people []result.Person
	hasResult := map[string]bool{}
	for _, s := range class.Summaries {
		person := result.Person{ID: s.ID, Name: s.Name}
		_, known := class.Notices.Decisions[s.ID]
		if at := slices.IndexFunc(s.Doubts, isAboutOverride); at >= 0 && !known {
			person.Note = s.Doubts[at].Text
		}
		people, hasResult[s.ID] = append(people, person), true
	}
	for _, id := range slices.Sorted(maps.Keys(decisions)) {
		if !hasResult[id] {
			people = append(people, result.Person{ID: id, Name: decisions[id].Name})
		}
	}
	return people
}

// HasOverrides reports whether any entry has a line for grading.yaml.
//
// Deprecated: Use [AttentionEntry.Command].
func (a Attention) HasOverrides() bool {
	return slices.ContainsFunc(a, func(concern Concern) bool {
		return slices.ContainsFunc(concern.Entries, func(entry AttentionEntry) bool { return entry.Override != "" })
	})
}

// decisions returns the decisions of a class by student id. They normally come from class.Notices.Decisions. A caller of the Go
// API may instead pass only results, which show that a student has an override but not which facts it was written for. Such an
// override is assumed to be up to date.
func (class Index) decisions() map[string]decision.Decision {
	all, keys := map[string]decision.Decision{}, EntryKeys(class)
	for _, id := range class.Notices.Reviewed {
		all[id] = decision.Decision{Seen: decision.Facts{Entries: keys[id]}, Now: decision.Facts{Entries: keys[id]}}
	}
	for _, s := range class.Summaries {
		facts := decision.Facts{Status: decision.Status{Late: s.Late, Draft: slices.Contains(keys[s.ID], decision.KeyDraft)}}
		if s.PointsSet || s.Reviewed {
			facts.Entries = keys[s.ID]
		}
		if s.Reviewed || s.GradedScore != nil {
			all[s.ID] = decision.Decision{Seen: facts, Now: facts, Does: "it has an override", Confirmed: s.Reviewed}
		}
	}
	for id, decided := range class.Notices.Decisions {
		all[id] = decided
	}
	for id, status := range class.Notices.Sheets.Statuses {
		if decided, found := all[id]; found {
			all[id] = decided.InSheet(status)
		}
	}
	return all
}
