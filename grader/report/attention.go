package report

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"isrgrade/grader/report/internal/wording"
	"isrgrade/grader/result"
)

// Attention lists what an instructor should check before releasing grades. The class page, the terminal
// summary and the command "grades fill" all show it. Control characters in its strings have already been
// replaced by [Visible].
type Attention []Concern

// A Concern is one thing to check, with the students that it affects.
type Concern struct {
	Title   string
	Entries []AttentionEntry
}

// An AttentionEntry is one student or submission under a Concern.
type AttentionEntry struct {
	ID   string // id of the submission; "" if there is none
	Text string // the student and the reason
	// Override is a line for "overrides:" in grading.yaml, for a student who has no decision yet.
	//
	// Deprecated: Use [AttentionEntry.Command].
	Override string
	Stays    bool // no decision can settle the entry
}

// Command returns the shell command that settles the entry in the output folder out, or "" if none does.
func (e AttentionEntry) Command(out string) string {
	if e.Stays {
		return ""
	}
	words := wording.ShellWord(wording.Visible(out)) + " " + wording.ShellWord(e.ID)
	if strings.HasPrefix(out, "-") || strings.HasPrefix(e.ID, "-") {
		return "isrgrade decide --accept -- " + words
	}
	return "isrgrade decide " + words + " --accept"
}

// SheetGaps holds the problems found while filling in a grade sheet from Canvas or Moodle.
type SheetGaps struct {
	// Unfilled lists the cells that were left unchanged, Unknown the submissions that are not in the
	// sheet, and Missing the students in the sheet who have no submission. Matches lists the pairings of a
	// submission with a student that the instructor should check.
	Unfilled, Unknown, Missing, Matches []string
	Ungraded                            []result.Person // submissions without a current result
	// Statuses holds what the sheet says about each submission, by id. It is not nil if a sheet is being filled.
	Statuses map[string]Status
	// Entries may take the place of the four lists of texts, whose entries no decision can settle.
	Entries []Entry
	Earlier bool // the sheet is not being filled now, so it only adds to the list of the last run
}

// NeedsAttention returns what the instructor should check in a class. The argument sheet is the zero
// value unless a grade sheet was filled.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	if sheet.Ungraded != nil {
		class.Notices.Ungraded = sheet.Ungraded
	}
	outcomes, aboutDecisions := class.evaluate(class.decisions(sheet))
	class = class.withStatuses(sheet.Statuses)
	if sheet.Statuses != nil && !sheet.Earlier { // the sheet itself says who handed in nothing
		class.Roster.Missing = withoutBareMissing(class)
	}
	fromSheet := func(kind EntryKind, texts []string) []entry {
		return append(entriesOfKind(kind, sheet.Entries), textEntries(texts)...)
	}
	sections := slices.Concat([]section{
		{"settings to check", textEntries(class.Notices.Settings)},
		{"the settings changed, and with them scores; to confirm, run batch again with these settings", combinedEntry(class.Notices.Rescored)},
		{"problems with the cases", textEntries(class.Notices.Warnings)},
		{"decisions and overrides that are older than the submission, its score or its status; they still apply", entriesOfKind(kindOutdated, aboutDecisions)},
		{"overrides that predate this output folder, and may be of another assignment; they apply", entriesOfKind(kindInherited, aboutDecisions)},
		{"overrides that were removed, and had changed a score", entriesOfKind(KindRemovedOverride, class.Notices.Entries)},
		{"overrides that name one member and change the whole group", entriesOfKind(kindOneMember, aboutDecisions)},
		{"choices of a program that wait for the next batch", entriesOfKind(KindPendingProgram, class.Notices.Entries)},
	}, studentSections(class), []section{
		{"cells left unchanged", fromSheet(KindUnfilled, sheet.Unfilled)},
		{"submissions that are not in the sheet", fromSheet(KindNotInSheet, sheet.Unknown)},
		{"students of the sheet without a submission", fromSheet(KindNoSubmission, sheet.Missing)},
		{"matches to check", fromSheet(KindMatch, sheet.Matches)},
	})
	return wording.MapStrings(unsettled(sections, outcomes), wording.Visible)
}

// withoutBareMissing returns the students without a submission who have a note or a result.
func withoutBareMissing(class Index) []result.Person {
	return slices.DeleteFunc(slices.Clone(class.Roster.Missing), func(p result.Person) bool {
		return p.Note == "" && !slices.ContainsFunc(class.Summaries, func(s Summary) bool { return s.ID == p.ID })
	})
}

// unsettled returns the entries that no decision settles, each once.
func unsettled(sections []section, outcomes map[string]Outcome) Attention {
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

// evaluate returns the outcomes of the decisions by id, and the entries about them in the order of the class.
func (class Index) evaluate(decisions map[string]Decision) (map[string]Outcome, []Entry) {
	outcomes := map[string]Outcome{}
	var entries []Entry
	for _, person := range class.people(decisions) {
		if decision, found := decisions[person.ID]; found {
			outcomes[person.ID] = decision.Evaluate()
		}
		if person.Note != "" {
			entries = append(entries, Entry{Kind: kindOutdated, ID: person.ID, Text: person.Label()})
		}
		for _, entry := range outcomes[person.ID].Listed {
			person.Note = entry.Text
			entry.ID, entry.Text = person.ID, person.Label()
			entries = append(entries, entry)
		}
	}
	return outcomes, entries
}

// people returns those who have a result or a decision. Without a decision from the caller, Note is what
// the result says about an outdated override.
func (class Index) people(decisions map[string]Decision) []result.Person {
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

// Advice explains how to use the lines for grading.yaml.
//
// Deprecated: Use [AttentionEntry.Command].
func Advice(configFile, out string) string {
	return `Put an entry's line under "overrides:" in ` + wording.Visible(cmp.Or(configFile, "grading.yaml")) + ", and grade " + out + " again with --config."
}

// YAMLString returns text as a quoted YAML scalar that is safe to print.
func YAMLString(text string) string { return wording.YAMLString(text) }
