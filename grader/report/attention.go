package report

import (
	"fmt"
	"slices"
	"strings"

	"isrgrade/grader"
	"isrgrade/grader/report/internal/wording"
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
	// Override is a line that the instructor can add under "overrides:" in grading.yaml to decide this
	// student's grade. It is "" if no override can resolve the entry.
	Override string
}

// OverrideAdvice explains how to use an AttentionEntry.Override.
const OverrideAdvice = `To decide an entry, edit its line, add it under "overrides:" in a new or existing grading.yaml, and run batch again with --config.`

// DecisionAdvice is OverrideAdvice, plus how to set a score. None of the suggested lines sets one.
const DecisionAdvice = OverrideAdvice + ` To set a score, write {points: N}.`

// SheetGaps holds the problems found while filling in a grade sheet from Canvas or Moodle.
type SheetGaps struct {
	// Unfilled lists the cells that were left unchanged, Unknown the submissions that are not in the
	// sheet, and Missing the students in the sheet who have no submission. Matches lists the pairings of a
	// submission with a student that the instructor should check.
	Unfilled, Unknown, Missing, Matches []string
	Ungraded                            []grader.Person // submissions without a current result
}

// NeedsAttention returns what the instructor should check in a class. The argument sheet is the zero
// value unless a grade sheet is being filled.
func NeedsAttention(class Index, sheet SheetGaps) Attention {
	var roster grader.RosterGaps
	if class.Roster != nil {
		roster = *class.Roster
	}
	if sheet.Ungraded == nil {
		sheet.Ungraded = class.Notices.Ungraded
	}
	grades := gradeConcerns(class, roster)
	all := slices.Concat(Attention{
		{"the settings changed, and with them scores; to confirm, run batch again with these settings", combinedEntry(class.Notices.Rescored)},
		{"problems with the cases", textEntries(class.Notices.Warnings)},
	}, grades, Attention{
		{"overrides that are older than the submission or its score; remove each, or edit its note to keep it", outdatedEntries(class.Summaries, grades)},
		{"overrides above the maximum; add reviewed: true to each that is meant", aboveMaximum(class.Summaries)},
		{"overrides of students without a submission", personEntries(class.Notices.UnusedOverrides)},
		{"late work without an override; lateness itself costs no points", combinedEntry(lateWork(class.Summaries))},
		{"submissions that are not in the roster", personEntries(class.unsettled(roster.Unknown, reviewOnly))},
		{"students without a submission", personEntries(class.unsettled(roster.Missing, reviewOrPoints))},
		{"students with several submissions; remove those that do not count", multipleSubmissionEntries(roster.Several)},
		{"submissions without a current result", personEntries(sheet.Ungraded)},
		{"cells left unchanged", textEntries(sheet.Unfilled)},
		{"submissions that are not in the sheet", textEntries(sheet.Unknown)},
		{"students of the sheet without a submission", textEntries(sheet.Missing)},
		{"matches to check", textEntries(sheet.Matches)},
	})
	return wording.MapStrings(slices.DeleteFunc(all, func(concern Concern) bool { return len(concern.Entries) == 0 }), wording.Visible)
}

// gradeConcerns returns the concerns that the instructor can settle with an override of "points" or "reviewed".
// A summary's Cause is the reason why it scored zero.
func gradeConcerns(class Index, roster grader.RosterGaps) Attention {
	unsettled := slices.DeleteFunc(slices.Clone(class.Summaries), func(s Summary) bool { return s.PointsSet || s.Reviewed })
	return Attention{
		{"not graded, because the grader failed", entriesWhere(unsettled, func(s Summary) (string, bool) { return s.Cause, s.Verdict == grader.JudgeError })},
		{"zeros", entriesWhere(unsettled, func(s Summary) (string, bool) {
			return s.Cause, !s.Starter && (s.Verdict == grader.CompileFailed || s.Cause != "" && s.Verdict != grader.JudgeError)
		})},
		{"programs that show no work", entriesWhere(unsettled, func(s Summary) (string, bool) {
			return "it prints what the starter prints, and has " + s.Score.String() + " points", s.Starter
		})},
		{"doubts about which file counts", doubtEntries(unsettled)},
		{"drafts, which were never submitted in Moodle", entriesWhere(unsettled, func(s Summary) (string, bool) {
			return "", slices.ContainsFunc(roster.Drafts, func(p grader.Person) bool { return p.ID == s.ID })
		})},
		{"programs that seem to use another dialect (see --dialect)", entriesWhere(unsettled, func(s Summary) (string, bool) { return s.OtherDialect, s.OtherDialect != "" })},
		{"graded on other cases than the kept results (--regrade uses the same cases for all)", entriesWhere(unsettled, func(s Summary) (string, bool) {
			return "", slices.Contains(class.OtherCases, s.ID)
		})},
		{"programs that pass every case and fail a further trace", entriesWhere(unsettled, func(s Summary) (string, bool) { return "", s.FailsUnscored })},
	}
}

// The values of the argument byPoints of [Index.unsettled].
const reviewOnly, reviewOrPoints = false, true

// unsettled returns the people whom no override has marked as reviewed or, if byPoints is set, given points.
func (class Index) unsettled(people []grader.Person, byPoints bool) []grader.Person {
	settled := slices.Clone(class.Notices.Reviewed)
	for _, submission := range class.Summaries {
		if submission.Reviewed || byPoints && submission.PointsSet {
			settled = append(settled, submission.ID)
		}
	}
	return slices.DeleteFunc(slices.Clone(people), func(person grader.Person) bool { return slices.Contains(settled, person.ID) })
}

// HasOverrides reports whether any entry has a line for grading.yaml.
func (a Attention) HasOverrides() bool {
	return slices.ContainsFunc(a, func(concern Concern) bool { return concern.Entries[0].Override != "" })
}

func entriesWhere(class []Summary, applies func(Summary) (why string, ok bool)) []AttentionEntry {
	var entries []AttentionEntry
	for _, submission := range class {
		if why, ok := applies(submission); ok {
			entries = append(entries, newEntry(submission, why, ""))
		}
	}
	return entries
}

// doubtEntries lists the open questions about which of the files of a submission should be graded.
func doubtEntries(class []Summary) []AttentionEntry {
	var entries []AttentionEntry
	for _, submission := range class {
		for _, doubt := range submission.Doubts {
			if doubt.Kind != grader.DoubtOverride && doubt.Kind != grader.DoubtReview {
				entries = append(entries, newEntry(submission, doubt.Text, doubt.Program))
			}
		}
	}
	return entries
}

// outdatedEntries lists the overrides that are older than the submission or its score, which the grader records
// as doubts. One that only says "reviewed" is listed only if it would settle one of the concerns.
func outdatedEntries(class []Summary, concerns Attention) []AttentionEntry {
	listed := map[string]bool{}
	for _, concern := range concerns {
		for _, entry := range concern.Entries {
			listed[entry.ID] = true
		}
	}
	var entries []AttentionEntry
	for _, submission := range class {
		for _, doubt := range submission.Doubts {
			if doubt.Kind == grader.DoubtOverride || doubt.Kind == grader.DoubtReview && listed[submission.ID] {
				entries = append(entries, AttentionEntry{ID: submission.ID, Text: submission.label(doubt.Text)})
			}
		}
	}
	return entries
}

func aboveMaximum(class []Summary) []AttentionEntry {
	var entries []AttentionEntry
	for _, s := range class {
		if s.Score > s.MaxScore && !s.Reviewed {
			entries = append(entries, AttentionEntry{ID: s.ID, Text: s.label(fmt.Sprintf("%s of %s points", s.Score, s.MaxScore))})
		}
	}
	return entries
}

// combinedEntry returns a single entry for all the people, or none. It is for concerns that may affect most
// of a class.
func combinedEntry(people []grader.Person) []AttentionEntry {
	var labels []string
	for _, person := range people {
		labels = append(labels, person.Label())
	}
	if len(labels) > 1 {
		labels[0] = fmt.Sprintf("%d submissions: %s", len(labels), labels[0])
	}
	return textEntries(wording.NonEmpty(strings.Join(labels, "; ")))
}

func lateWork(class []Summary) []grader.Person {
	var people []grader.Person
	for _, submission := range class {
		if submission.Late != "" && submission.GradedScore == nil && !submission.Reviewed {
			people = append(people, grader.Person{ID: submission.ID, Name: submission.Name, Note: submission.Late})
		}
	}
	return people
}

func (s Summary) label(why string) string {
	return grader.Person{ID: s.ID, Name: s.Name, Note: why}.Label()
}

// newEntry returns an entry whose suggested override chooses the given program or, if that is "", marks the
// submission as reviewed.
func newEntry(submission Summary, why, program string) AttentionEntry {
	decision := "reviewed: true"
	if program != "" {
		decision = "program: " + yamlString(program)
	}
	return AttentionEntry{ID: submission.ID, Text: submission.label(why), Override: yamlString(submission.ID) + ": {" + decision + "}"}
}

// yamlString returns text as a double-quoted YAML scalar, with invisible characters escaped.
func yamlString(text string) string {
	var quoted strings.Builder
	for _, r := range wording.VisibleBytes(text) {
		switch {
		case r == '"' || r == '\\':
			quoted.WriteString(`\` + string(r))
		case wording.IsVisible(r):
			quoted.WriteRune(r)
		case r > 0xffff:
			fmt.Fprintf(&quoted, `\U%08x`, r)
		default:
			fmt.Fprintf(&quoted, `\u%04x`, r)
		}
	}
	return `"` + quoted.String() + `"`
}

func personEntries(people []grader.Person) []AttentionEntry {
	var entries []AttentionEntry
	for _, person := range people {
		entries = append(entries, AttentionEntry{Text: person.Label()})
	}
	return entries
}

func multipleSubmissionEntries(people []grader.PersonSubmissions) []AttentionEntry {
	var entries []AttentionEntry
	for _, student := range people {
		entries = append(entries, AttentionEntry{Text: student.Label() + ": " + strings.Join(student.Submissions, ", ")})
	}
	return entries
}

func textEntries(texts []string) []AttentionEntry {
	var entries []AttentionEntry
	for _, text := range texts {
		entries = append(entries, AttentionEntry{Text: text})
	}
	return entries
}
