package report

import (
	"cmp"
	"maps"
	"slices"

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
	// Override is a line for "overrides:" in grading.yaml that settles the student's entries and changes no
	// score. Only the first entry of a student that an override can settle has it.
	Override string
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
}

// NeedsAttention returns what the instructor should check in a class. The argument sheet is the zero
// value unless a grade sheet is being filled.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	if sheet.Ungraded == nil {
		sheet.Ungraded = class.Notices.Ungraded
	}
	decisions := class.decisions(sheet)
	class = class.withStatuses(sheet.Statuses)
	if sheet.Statuses != nil { // the sheet itself says who handed in nothing
		class.Roster.Missing = withoutBareMissing(class)
	}
	sections := slices.Concat([]section{
		{"settings to check", textEntries(class.Notices.Settings)},
		{"the settings changed, and with them scores; to confirm, run batch again with these settings", combinedEntry(class.Notices.Rescored)},
		{"problems with the cases", textEntries(class.Notices.Warnings)},
	}, overrideSections(class, decisions), studentSections(class), []section{
		{"students with several submissions; remove those that do not count", severalSubmissionsEntries(class.Roster.Several, class.Notices.InSeveralSections)},
		{"submissions without a current result", personEntries("", sheet.Ungraded)},
		{"cells left unchanged", textEntries(sheet.Unfilled)},
		{"submissions that are not in the sheet", textEntries(sheet.Unknown)},
		{"students of the sheet without a submission", textEntries(sheet.Missing)},
		{"matches to check", textEntries(sheet.Matches)},
	})
	return wording.MapStrings(unsettled(sections, decisions), wording.Visible)
}

// withoutBareMissing returns the students without a submission who have a note or a result.
func withoutBareMissing(class Index) []result.Person {
	return slices.DeleteFunc(slices.Clone(class.Roster.Missing), func(p result.Person) bool {
		return p.Note == "" && !slices.ContainsFunc(class.Summaries, func(s Summary) bool { return s.ID == p.ID })
	})
}

// unsettled returns the entries that no override settles, and offers each student's line once.
func unsettled(sections []section, decisions map[string]Decision) Attention {
	var list Attention
	offered := map[string]bool{}
	for _, section := range sections {
		concern := Concern{Title: section.title}
		for _, entry := range section.entries {
			decision, decided := decisions[entry.id]
			line := ""
			switch {
			case decided && decision.settles(entry.key):
				continue
			case entry.key == "" || offered[entry.id]:
			case decided:
				line, offered[entry.id] = decision.Line, true
			default:
				line, offered[entry.id] = wording.YAMLString(entry.id)+": {reviewed: true}", true
			}
			concern.Entries = append(concern.Entries, AttentionEntry{entry.id, entry.text, line})
		}
		if len(concern.Entries) > 0 {
			list = append(list, concern)
		}
	}
	return list
}

// overrideSections lists the overrides that must be written again.
func overrideSections(class Index, decisions map[string]Decision) []section {
	const key = "override" // it is among no decision's facts
	var outdated, oneMember []entry
	for _, person := range class.people(decisions) {
		decision := decisions[person.ID]
		if person.Note = cmp.Or(decision.Outdated(), person.Note); person.Note != "" {
			outdated = append(outdated, entry{person.ID, key, person.Label()})
		}
		if person.Note = decision.OneMember; person.Note != "" {
			oneMember = append(oneMember, entry{person.ID, key, person.Label()})
		}
	}
	return []section{
		{"overrides that are older than the submission, its score or its status; they still apply", outdated},
		{"overrides that name one member and change the whole group", oneMember},
	}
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
func (a Attention) HasOverrides() bool {
	return slices.ContainsFunc(a, func(concern Concern) bool {
		return slices.ContainsFunc(concern.Entries, func(entry AttentionEntry) bool { return entry.Override != "" })
	})
}

// Advice explains how to use the offered lines. The argument configFile is [Notices.ConfigFile], and out is the
// output folder as a word of a command.
func Advice(configFile, out string) string {
	const effect = "\nThe line settles all entries of that student, and changes no score. To change one, add points: N or deduct: N."
	if configFile == "" {
		return "To decide an entry, first run: isrgrade batch --print-config -o " + out + " > grading.yaml\n" +
			`Add "overrides:" to that file, and the entry's line below it. Then run batch again with --config grading.yaml.` + effect
	}
	return `To decide an entry, put its line under "overrides:" in ` + wording.Visible(configFile) + ", in place of any line that the student has.\n" +
		"Then repeat your batch command, with --config." + effect
}

// YAMLString returns text as a quoted YAML scalar that is safe to print.
func YAMLString(text string) string { return wording.YAMLString(text) }
