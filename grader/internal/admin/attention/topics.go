package attention

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/decision"
	"isrgrade/grader/internal/admin/uploaded"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/grader/result"
	"isrgrade/internal/suggest"
	"isrgrade/internal/textfmt"
)

// A topic is a heading of the list, with the function that finds a student's questions for it. That function is nil if
// the topic concerns the whole class; see [classEntries].
type topic struct {
	title string
	ask   func(Record) []Question
}

const (
	newerTitle      = "submissions that are newer in Moodle than the graded files"
	undatedTitle    = "files that have changed, although their date in Moodle has not"
	rollbackTitle   = "returns to files that were replaced, as in an old download"
	settingsTitle   = "settings to check"
	rescoredTitle   = "the settings changed, and with them scores; if you meant that, there is nothing to do"
	casesTitle      = "problems with the cases"
	missingTitle    = "students without a submission"
	unfilledTitle   = "cells left unchanged"
	notInSheetTitle = "submissions that are not in the sheet"
	emptyRowTitle   = "students of the sheet without a submission"
	matchTitle      = "matches to check"

	keyNoEffect = "no effect"
)

// allTopics returns the topics in the order of the list.
func allTopics() []topic {
	return slices.Concat([]topic{
		{UploadTitle, nil},
		{newerTitle, askNewer},
		{undatedTitle, askUndated},
		{settingsTitle, nil},
		{rescoredTitle, nil},
		{casesTitle, nil},
		{"decisions and overrides that are older than the submission, its score or its status; they still apply", askOutdated},
		{"overrides that predate this output folder, and may be of another assignment; they apply", ofDecision(decision.KindFromFirstRun)},
		{"overrides that were removed, and had changed a score", ofKind(decision.KindRemovedOverride)},
		{"overrides that name one member and change the whole group", ofDecision(decision.KindOneMember)},
		{"choices of a program that wait for the next batch", ofKind(decision.KindPendingProgram)},
	}, runTopics(), []topic{
		{unfilledTitle, ofKind(decision.KindUnfilled)},
		{notInSheetTitle, askNotInSheet},
		{emptyRowTitle, ofKind(decision.KindNoSubmission)},
		{matchTitle, ofKind(decision.KindMatch)},
	})
}

// runTopics returns the topics that need neither a sheet nor a decision.
func runTopics() []topic {
	return []topic{
		{rollbackTitle, ofKind(decision.KindRollback)},
		{"not graded until you run batch again or set points, because the grader failed", func(r Record) []Question {
			return r.askIf(!r.program().hasScore(), "", r.program().Cause)
		}},
		{"zeros", askZero},
		{"programs that crash in most cases", ofProgram("crashes", func(s Summary) string { return s.Crashes })},
		{"submissions that seem to be for another exercise", ofProgram("another exercise", func(s Summary) string { return s.OtherTrack })},
		{"programs that show no work", func(r Record) []Question {
			return r.askIf(r.program().Starter, "no work",
				"it prints what the starter prints, and has "+r.program().Score.String()+" points")
		}},
		{"programs that fail their cases after a small edit; this costs no points, so read the program",
			ofProgram("edited cases", func(s Summary) string { return s.EditedCases })},
		{"programs that score differently on the hidden cases than on the visible ones",
			ofProgram("hidden cases", func(s Summary) string { return s.HiddenGap })},
		{"doubts about which file counts", askDoubts},
		{"submissions of Moodle's default group", func(r Record) []Question {
			const why = "every student without a group gets these points, even one who took no part"
			return r.askIf(downloadname.IsDefaultGroup(path.Base(r.program().Program)), "default group", why)
		}},
		{"drafts, which were never submitted in Moodle", func(r Record) []Question {
			return r.askIf(r.Status.Draft, decision.KeyDraft, "")
		}},
		{"programs that seem to use another dialect (see --dialect)",
			ofProgram("another dialect", func(s Summary) string { return s.OtherDialect })},
		{"graded on other cases than the kept results (--regrade uses the same cases for all)", func(r Record) []Question {
			return r.askIf(r.IsOnOtherCases, "other cases", "")
		}},
		{"programs that pass every case and fail a further trace", func(r Record) []Question {
			// The question about edited cases is more specific.
			return r.askIf(r.program().FailsUnscored && r.program().EditedCases == "", "fails a further trace", "")
		}},
		{"programs that crash or answer differently from run to run, so that the score depends on chance", func(r Record) []Question {
			return r.askIf(r.program().Flaky, "flaky", "")
		}},
		{"decisions that differ between the merged folder and a shard or copy; that of the merged folder applies",
			ofKind(decision.KindConflict)},
		{"overrides above the maximum", askAboveMaximum},
		{"chosen programs that are not in the submission, so that isrgrade chose another", ofKind(decision.KindMissingProgram)},
		{"overrides of students without a submission", func(r Record) []Question {
			return askAbout(r.UnusedOverride, keyNoEffect+decision.KeyDetail+"no submission")
		}},
		{"late work; lateness itself costs no points", func(r Record) []Question {
			return r.askIf(r.Status.Late != "", decision.KeyLate, r.Status.Late)
		}},
		{"submissions that are not in the roster", func(r Record) []Question { return askAbout(r.NotInRoster, "not in the roster") }},
		{missingTitle, askMissing},
		{"students with several submissions; remove those that do not count", askSeveral},
		{"submissions without a current result", func(r Record) []Question { return askAbout(r.Ungraded, "") }},
	}
}

func ask(r Record, topics []topic) (all []Question) {
	for _, t := range topics {
		if t.ask == nil {
			continue
		}
		for _, q := range t.ask(r) {
			q.title = t.title
			all = append(all, q)
		}
	}
	return all
}

func question(key, text string) Question {
	return Question{key: key, AttentionEntry: AttentionEntry{Text: text}}
}

// askIf returns one question if it applies, and the student has a program.
func (r Record) askIf(applies bool, key, note string) []Question {
	if !applies || !r.hasProgram() {
		return nil
	}
	return []Question{question(key, r.label(note))}
}

func askAbout(person *result.Person, key string) []Question {
	if person == nil {
		return nil
	}
	return []Question{question(key, person.Label())}
}

func ofProgram(key string, warning func(Summary) string) func(Record) []Question {
	return func(r Record) []Question { return r.askIf(warning(r.program()) != "", key, warning(r.program())) }
}

func ofKind(kind decision.EntryKind) func(Record) []Question {
	return func(r Record) (all []Question) {
		for _, e := range r.Entries {
			if e.Kind == kind {
				all = append(all, Question{key: e.Key(), AttentionEntry: AttentionEntry{Text: e.Text, CanZero: e.CanZero}})
			}
		}
		return all
	}
}

func ofDecision(kind decision.EntryKind) func(Record) []Question {
	return func(r Record) []Question {
		r.Entries = r.outcome().Listed
		for i, e := range r.Entries {
			r.Entries[i].Text = r.label(e.Text)
		}
		return ofKind(kind)(r)
	}
}

func askOutdated(r Record) []Question {
	if r.outdated != "" {
		return []Question{question(string(decision.KindOutdated), r.label(r.outdated))}
	}
	return ofDecision(decision.KindOutdated)(r)
}

func askMissing(r Record) []Question {
	if r.Missing == nil {
		return nil
	}
	// A sheet's entry says more than the roster's, and a zero or an accepted row shows that the instructor knows.
	isKnown := ofKind(decision.KindNoSubmission)(r) != nil || len(r.Rows) == 1 && (r.Rows[0].Grade.IsZero() || r.Rows[0].Accepted != nil)
	if isKnown && r.Missing.Note == "" && r.Result == nil {
		return nil
	}
	// A note means that the student handed in something other than a file, such as typed text. It becomes part of the key,
	// so that a decision about a plain missing submission does not settle this entry.
	asked := askAbout(r.Missing, decision.Entry{Kind: decision.KindNoSubmission, Detail: r.Missing.Note}.Key())
	if r.Missing.Note == "" && r.isHandedIn() {
		asked[0].Text += ": the worksheet shows a submission; " + uploaded.DownloadAgain
	}
	return asked
}

func askZero(r Record) []Question {
	s, key := r.program(), decision.KeyZero
	if s.GradedScore != nil && *s.GradedScore > 0 {
		key += decision.KeyDetail + "by deduction"
	}
	isZero := s.Cause != "" || s.Verdict == result.CompileFailed
	return r.askIf(isZero && s.Verdict != result.JudgeError && !s.Starter, key, s.Cause)
}

func isAboutOverride(doubt result.Doubt) bool {
	return doubt.Kind == result.DoubtOverride || doubt.Kind == result.DoubtReview
}

func askDoubts(r Record) (all []Question) {
	for _, doubt := range r.program().Doubts {
		text := doubt.Text
		// Suggest the other program that the doubt names, unless it is an unused one, which would get no points.
		if doubt.Program != "" && doubt.Kind != result.DoubtUnused {
			text += "; to grade that one instead, decide with --program " + suggest.ShellWord(textfmt.Visible(doubt.Program))
		}
		all = append(all, r.askIf(!isAboutOverride(doubt), "doubt"+decision.KeyDetail+doubt.Text, text)...)
	}
	return all
}

func askAboveMaximum(r Record) []Question {
	s := r.Result
	if s == nil || s.Score <= s.MaxScore {
		return nil
	}
	return []Question{question(decision.KeyAboveMaximum, r.label(fmt.Sprintf("%s of %s points", s.Score, s.MaxScore)))}
}

func askSeveral(r Record) (all []Question) {
	for _, student := range r.Several {
		ids := strings.Join(student.Submissions, ", ")
		all = append(all, question("several"+decision.KeyDetail+ids, student.Label()+": "+ids))
	}
	return all
}
