package report

import (
	"fmt"
	"slices"
	"strconv"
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
	// If the instructor has set a submission's points by hand, only an outdated override is a concern.
	open := slices.DeleteFunc(slices.Clone(class.Summaries), func(s Summary) bool { return s.PointsSet })
	all := Attention{
		{"not graded, because the grader failed", entriesWhere(open, func(s Summary) (string, bool) { return s.Cause, s.Verdict == grader.JudgeError })},
		{"zeros", entriesWhere(open, func(s Summary) (string, bool) {
			return s.Cause, s.Verdict == grader.CompileFailed || s.Cause != "" && s.Verdict != grader.JudgeError
		})},
		{"doubts about which file counts", doubtEntries(open)},
		{"overrides that are older than the submission; remove each, or edit its note to keep it", outdatedEntries(class.Summaries)},
		{"drafts, which were never submitted in Moodle", entriesWhere(open, func(s Summary) (string, bool) {
			return "", slices.ContainsFunc(roster.Drafts, func(p grader.Person) bool { return p.ID == s.ID })
		})},
		{"programs that seem to use another dialect (see --dialect)", entriesWhere(open, func(s Summary) (string, bool) { return s.OtherDialect, s.OtherDialect != "" })},
		{"graded on other cases than the kept results (--regrade uses the same cases for all)", entriesWhere(open, func(s Summary) (string, bool) {
			return "", slices.Contains(class.OtherCases, s.ID)
		})},
		{"programs that pass every case and fail a further trace", entriesWhere(open, func(s Summary) (string, bool) { return "", s.FailsUnscored })},
		{"submissions that are not in the roster", personEntries(roster.Unknown)},
		{"students without a submission", personEntries(roster.Missing)},
		{"students with several submissions; remove those that do not count", severalEntries(roster.Several)},
		{"submissions without a current result", personEntries(sheet.Ungraded)},
		{"cells left unchanged", textEntries(sheet.Unfilled)},
		{"submissions that are not in the sheet", textEntries(sheet.Unknown)},
		{"students of the sheet without a submission", textEntries(sheet.Missing)},
		{"matches to check", textEntries(sheet.Matches)},
	}
	return wording.MapStrings(slices.DeleteFunc(all, func(one Concern) bool { return len(one.Entries) == 0 }), wording.Visible)
}

// HasOverrides reports whether any entry has a line for grading.yaml.
func (a Attention) HasOverrides() bool {
	return slices.ContainsFunc(a, func(one Concern) bool { return one.Entries[0].Override != "" })
}

func entriesWhere(class []Summary, applies func(Summary) (why string, ok bool)) []AttentionEntry {
	var entries []AttentionEntry
	for _, one := range class {
		if why, ok := applies(one); ok {
			entries = append(entries, newEntry(one, why, ""))
		}
	}
	return entries
}

func doubtEntries(class []Summary) []AttentionEntry {
	var entries []AttentionEntry
	for _, one := range class {
		for _, doubt := range one.Doubts {
			if doubt.Kind != grader.DoubtOverride {
				entries = append(entries, newEntry(one, doubt.Text, doubt.Program))
			}
		}
	}
	return entries
}

func outdatedEntries(class []Summary) []AttentionEntry {
	var entries []AttentionEntry
	for _, one := range class {
		for _, doubt := range one.Doubts {
			if doubt.Kind == grader.DoubtOverride {
				entries = append(entries, AttentionEntry{ID: one.ID, Text: grader.Person{ID: one.ID, Name: one.Name, Note: doubt.Text}.Label()})
			}
		}
	}
	return entries
}

func newEntry(one Summary, why, program string) AttentionEntry {
	decision := "points: " + one.Score.String()
	if program != "" {
		decision = "program: " + yamlString(program)
	}
	return AttentionEntry{
		ID: one.ID, Text: grader.Person{ID: one.ID, Name: one.Name, Note: why}.Label(),
		Override: yamlString(one.ID) + ": {" + decision + "}",
	}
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
	for _, one := range people {
		entries = append(entries, AttentionEntry{Text: one.Label()})
	}
	return entries
}

func severalEntries(people []grader.PersonSubmissions) []AttentionEntry {
	var entries []AttentionEntry
	for _, one := range people {
		entries = append(entries, AttentionEntry{Text: one.Label() + ": " + strings.Join(one.Submissions, ", ")})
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

// maxCause is the length in bytes at which the explanation of a zero score is truncated.
const maxCause = 300

// causeOfZero returns a one-line reason why a submission scored zero, or "" if it did not. It ignores an
// override that sets the points. The reason never quotes a hidden case, so it is safe to show under every
// setting of --show.
func causeOfZero(result grader.Result) string {
	switch {
	case result.Verdict == grader.JudgeError:
		return wording.Clip(result.Error, maxCause)
	case result.Score == 0 && wording.GradedScore(result) > 0 && !result.PointsSet:
		return "a deduction takes all of its " + wording.GradedScore(result).String() + " points"
	case wording.GradedScore(result) > 0 || result.Verdict == grader.Accepted:
		return ""
	case result.Build != nil && strings.TrimSpace(result.Build.Output) == "":
		return wording.Clip(result.Build.Reason, maxCause)
	case result.Build != nil:
		return wording.BuildNote(result.Build)
	}
	failed := wording.FailedCases(result)
	at := slices.IndexFunc(failed, func(one grader.CaseResult) bool { return !one.Hidden })
	if at < 0 {
		return wording.VerdictText(result.Verdict)
	}
	return wording.Clip(wording.JoinNonEmpty(append([]string{caseCause(failed[at], result.QuotedError)}, result.Notes...)...), maxCause)
}

func caseCause(one grader.CaseResult, quoted *grader.QuotedError) string {
	if one.Verdict == grader.WrongAnswer && one.Line > 0 {
		return "line " + strconv.Itoa(one.Line) + " of " + one.Name + " is " + quotedOr(one.Actual, "missing") +
			", expected " + quotedOr(one.Expected, "no further line")
	}
	cause := wording.JoinNonEmpty(wording.VerdictText(one.Verdict), one.Reason)
	if one.Verdict != grader.RunTimeError {
		return cause
	}
	if quoted != nil {
		return "crashes: " + quoted.Message
	}
	if one.Evidence != nil && len(one.Evidence.Stderr) > 0 {
		return "crashes: " + one.Evidence.Stderr[len(one.Evidence.Stderr)-1]
	}
	return cause
}

func quotedOr(line, absent string) string {
	if line == "" {
		return absent
	}
	return `"` + wording.ClipLine(line) + `"`
}
