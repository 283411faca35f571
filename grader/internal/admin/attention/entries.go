package attention

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/internal/wording"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
)

// An entry is a candidate line of the list "Needs your attention". It is shown unless a decision has settled it. Its key
// distinguishes it from the student's other entries, and a decision records the keys that it settles. An empty key means that
// no decision can settle the entry. Output folders store keys, so their text must not change.
type entry struct{ id, key, text string }

const keyNoEffect = "no effect"

func entriesOfKind(kind decision.EntryKind, all []decision.Entry) []entry {
	var entries []entry
	for _, e := range all {
		if e.Kind == kind {
			entries = append(entries, entry{e.ID, e.Key(), e.Text})
		}
	}
	return entries
}

// A section holds the entries that are listed under one title.
type section struct {
	title   string
	entries []entry
}

// EntryKeys returns, by student id, the keys of the entries that a decision made now would settle. It omits late work
// and scores above the maximum, for which [decision.Decision.Evaluate] has separate rules.
func EntryKeys(class Index) map[string][]string {
	keys := map[string][]string{}
	for _, section := range studentSections(class) {
		for _, entry := range section.entries {
			if entry.key != "" && entry.key != decision.KeyLate && entry.key != decision.KeyAboveMaximum {
				keys[entry.id] = append(keys[entry.id], entry.key)
			}
		}
	}
	return keys
}

func (class Index) roster() result.RosterGaps {
	if class.Roster == nil {
		return result.RosterGaps{}
	}
	return *class.Roster
}

func hasID(people []result.Person, id string) bool {
	return slices.ContainsFunc(people, func(p result.Person) bool { return p.ID == id })
}

// studentSections returns the sections whose entries are each about one student.
func studentSections(class Index) []section {
	roster := class.roster()
	// A student who handed in nothing still has a result if the instructor set points. handedIn omits such results, because
	// most sections below are about a program.
	handedIn := slices.DeleteFunc(slices.Clone(class.Summaries), func(s Summary) bool {
		return s.Program == "" && (s.PointsSet || hasID(roster.Missing, s.ID))
	})
	where := func(key string, applies func(Summary) (why string, ok bool)) []entry {
		var entries []entry
		for _, s := range handedIn {
			if why, ok := applies(s); ok {
				entries = append(entries, entry{s.ID, key, s.label(why)})
			}
		}
		return entries
	}
	return []section{
		{"not graded until you run batch again or set points, because the grader failed", judgeErrorEntries(handedIn)},
		{"zeros", zeroEntries(handedIn)},
		{"submissions that seem to be for another exercise", where("another exercise", func(s Summary) (string, bool) { return s.OtherTrack, s.OtherTrack != "" })},
		{"programs that show no work", where("no work", func(s Summary) (string, bool) {
			return "it prints what the starter prints, and has " + s.Score.String() + " points", s.Starter
		})},
		{"programs that fail their cases after a small edit; this costs no points, so read the program", where("edited cases", func(s Summary) (string, bool) { return s.EditedCases, s.EditedCases != "" })},
		{"programs that score differently on the hidden cases than on the visible ones", where("hidden cases", func(s Summary) (string, bool) { return s.HiddenGap, s.HiddenGap != "" })},
		{"doubts about which file counts", doubtEntries(handedIn)},
		{"submissions of Moodle's default group", where("default group", func(s Summary) (string, bool) {
			return "every student without a group gets these points, even one who took no part", downloadname.IsDefaultGroup(path.Base(s.Program))
		})},
		{"returns to files that were replaced, as in an old download", entriesOfKind(decision.KindRollback, class.Notices.Entries)},
		{"drafts, which were never submitted in Moodle", where(decision.KeyDraft, func(s Summary) (string, bool) { return "", hasID(roster.Drafts, s.ID) })},
		{"programs that seem to use another dialect (see --dialect)", where("another dialect", func(s Summary) (string, bool) { return s.OtherDialect, s.OtherDialect != "" })},
		{"graded on other cases than the kept results (--regrade uses the same cases for all)", where("other cases", func(s Summary) (string, bool) {
			return "", slices.Contains(class.OtherCases, s.ID)
		})},
		{"programs that pass every case and fail a further trace", where("fails a further trace", func(s Summary) (string, bool) {
			// Skip a program that is already listed for failing its cases after a small edit, since that entry is more
			// specific.
			return "", s.FailsUnscored && s.EditedCases == ""
		})},
		{"programs that crash or answer differently from run to run, so that the score depends on chance", where("flaky", func(s Summary) (string, bool) { return "", s.Flaky })},
		{"decisions that differ between the merged folder and a shard or copy; that of the merged folder applies", entriesOfKind(decision.KindConflict, class.Notices.Entries)},
		{"overrides above the maximum", aboveMaximumEntries(class.Summaries)},
		{"chosen programs that are not in the submission, so that isrgrade chose another", entriesOfKind(decision.KindMissingProgram, class.Notices.Entries)},
		{"overrides of students without a submission", personEntries(keyNoEffect+decision.KeyDetail+"no submission", class.Notices.UnusedOverrides)},
		{"late work; lateness itself costs no points", where(decision.KeyLate, func(s Summary) (string, bool) { return s.Late, s.Late != "" })},
		{"submissions that are not in the roster", personEntries("not in the roster", roster.Unknown)},
		{missingTitle, missingEntries(roster.Missing)},
		{"students with several submissions; remove those that do not count", severalSubmissionsEntries(roster.Several, class.Notices.InSeveralSections)},
		{"submissions without a current result", personEntries("" /* no key: only another batch removes the entry */, class.Notices.Ungraded)},
	}
}

const missingTitle = "students without a submission"

// HasMissing reports whether the list has students of the roster who have no submission.
func (a Attention) HasMissing() bool {
	return slices.ContainsFunc(a, func(concern Concern) bool { return concern.Title == missingTitle })
}

func missingEntries(people []result.Person) []entry {
	entries := personEntries(string(decision.KindNoSubmission), people)
	for i, person := range people {
		// A note means that the student handed in something other than a file, such as typed text. It becomes part of the key,
		// so that a decision about a plain missing submission does not settle this entry.
		if person.Note != "" {
			entries[i].key += decision.KeyDetail + person.Note
		}
	}
	return entries
}

func judgeErrorEntries(class []Summary) []entry {
	var entries []entry
	for _, s := range class {
		if s.Verdict == result.JudgeError && !s.PointsSet {
			entries = append(entries, entry{s.ID, "", s.label(s.Cause)})
		}
	}
	return entries
}

func zeroEntries(class []Summary) []entry {
	var entries []entry
	for _, s := range class {
		switch {
		case s.Verdict == result.JudgeError || s.Starter || s.Cause == "" && s.Verdict != result.CompileFailed:
		case s.GradedScore != nil && *s.GradedScore > 0:
			entries = append(entries, entry{s.ID, "zero" + decision.KeyDetail + "by deduction", s.label(s.Cause)})
		default:
			entries = append(entries, entry{s.ID, "zero", s.label(s.Cause)})
		}
	}
	return entries
}

func isAboutOverride(doubt result.Doubt) bool {
	return doubt.Kind == result.DoubtOverride || doubt.Kind == result.DoubtReview
}

// doubtEntries lists the open questions about which of the files of a submission should be graded.
func doubtEntries(class []Summary) []entry {
	var entries []entry
	for _, s := range class {
		for _, doubt := range slices.DeleteFunc(slices.Clone(s.Doubts), isAboutOverride) {
			text := doubt.Text
			// Suggest the other program that the doubt names, unless it is an unused one, which would get no points.
			if doubt.Program != "" && doubt.Kind != result.DoubtUnused {
				text += "; to grade that one instead, decide with --program " + suggest.ShellWord(wording.Visible(doubt.Program))
			}
			entries = append(entries, entry{s.ID, "doubt" + decision.KeyDetail + doubt.Text, s.label(text)})
		}
	}
	return entries
}

func aboveMaximumEntries(class []Summary) []entry {
	var entries []entry
	for _, s := range class {
		if s.Score > s.MaxScore {
			text := fmt.Sprintf("%s of %s points", s.Score, s.MaxScore)
			entries = append(entries, entry{s.ID, decision.KeyAboveMaximum, s.label(text)})
		}
	}
	return entries
}

func (s Summary) label(why string) string {
	return result.Person{ID: s.ID, Name: s.Name, Note: why}.Label()
}

func personEntries(key string, people []result.Person) []entry {
	var entries []entry
	for _, person := range people {
		entries = append(entries, entry{person.ID, key, person.Label()})
	}
	return entries
}

// combinedEntry returns one entry that names all the given people, or no entry if there are no people. It is for concerns that
// may affect most of a class.
func combinedEntry(people []result.Person) []entry {
	var labels []string
	for _, person := range people {
		labels = append(labels, person.Label())
	}
	if len(labels) > 1 {
		labels[0] = fmt.Sprintf("%d submissions: %s", len(labels), labels[0])
	}
	return textEntries(wording.NonEmpty(strings.Join(labels, "; ")))
}

// severalSubmissionsEntries lists the students who have several submissions. The roster (people) and a download with
// several sections (inSections) may report the same submissions, which are then listed once.
func severalSubmissionsEntries(people []result.PersonSubmissions, inSections []result.PersonSubmissions) []entry {
	var entries []entry
	for i, student := range slices.Concat(people, inSections) {
		isSame := func(other result.PersonSubmissions) bool { return slices.Equal(other.Submissions, student.Submissions) }
		if i < len(people) || !slices.ContainsFunc(people, isSame) {
			ids := strings.Join(student.Submissions, ", ")
			entries = append(entries, entry{cmp.Or(student.Submissions...), "several" + decision.KeyDetail + ids, student.Label() + ": " + ids})
		}
	}
	return entries
}

func textEntries(texts []string) []entry {
	var entries []entry
	for _, text := range texts {
		entries = append(entries, entry{text: text})
	}
	return entries
}
