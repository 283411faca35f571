package result

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// This file brings a result that an earlier release stored into today's form. All releases share one [Schema], so an
// old form is recognized by a missing key.

// The first releases stored no track and no dialect, because they had only these.
const (
	firstTrack   = "isr"
	firstDialect = "handout"
)

// absentDigest is what releases up to 1.18.0 stored for an isrgrade.yaml without the key output-penalty.
const absentDigest = "a9dc16a7"

// Upgrade returns the result that a document describes, whichever release wrote it. It returns a *SchemaError for
// another schema.
func (d Document) Upgrade() (Result, error) {
	if d.Schema != Schema {
		return Result{}, &SchemaError{Found: d.Schema, Want: Schema}
	}
	r := d.Result
	r.Track = cmp.Or(r.Track, firstTrack)
	r.Dialect = cmp.Or(r.Dialect, firstDialect)
	if len(r.Hints) == 0 { // releases up to 1.13.0 stored only the sentences
		r.Hints = d.parseHints()
	}
	if _, others, found := strings.Cut(r.Chosen, AlsoThere); found && r.OtherPrograms == nil { // up to 1.12.0
		r.OtherPrograms = strings.Split(others, ", ")
	}
	if strings.HasPrefix(r.SearchNote, SearchOutOfTime) {
		r.SearchTimedOut = true
	}
	if r.FolderSettings != nil && r.FolderSettings.Digests[OutputPenaltyKey] == absentDigest {
		delete(r.FolderSettings.Digests, OutputPenaltyKey)
	}
	// Releases up to 1.18.0 stored the lines that assign a wrong variable. No report showed them.
	r.Locations = slices.DeleteFunc(r.Locations, func(l Location) bool { return l.Evidence == "state" })
	r.ChoiceDoubts = r.upgradedDoubts()
	return r, nil
}

func (r Result) upgradedDoubts() []Doubt {
	doubts := slices.Clone(r.ChoiceDoubts)
	// Releases up to 1.13.0 doubted a submission of just one executable, although there was nothing else to choose.
	if r.predates(14) && r.Language == "executable" && len(doubts) == 1 && doubts[0].Kind == DoubtUnused {
		return nil
	}
	for i, doubt := range doubts {
		// Release 1.2.0 stored the upload's name instead of its number. The name may be from another student's
		// identical submission.
		if doubt.Kind == DoubtAttempt && doubt.Upload == 0 && doubt.Program != "" {
			doubts[i] = Doubt{Kind: DoubtAttempt, Text: "an earlier attempt has another program"}
		}
	}
	return doubts
}

// predates reports whether the result is of a release 1.x whose second number is below minor.
func (r Result) predates(minor int) bool {
	var found int
	_, err := fmt.Sscanf(r.Grader, "1.%d", &found)
	return err == nil && found < minor
}

// PredatesScoreIfFixed reports whether the result is of a release before 1.14.0, and has a failed case whose output
// that release did not score again. No conversion can supply that score, because it takes the program.
func (r Result) PredatesScoreIfFixed() bool {
	return r.predates(14) && (r.Verdict == WrongAnswer || r.Verdict == RunTimeError)
}

func (d Document) parseHints() (hints HintList) {
	if d.IOError != nil && !slices.Contains(d.HintTexts, d.IOError.Hint) {
		hints = append(hints, d.parseHint(d.IOError.Hint))
	}
	if d.QuotedError != nil && d.HintTexts == nil && hints == nil {
		hints = append(hints, d.parseHint(d.QuotedError.Hint))
	}
	for _, text := range d.HintTexts {
		hints = append(hints, d.parseHint(text))
	}
	return hints
}

func (d Document) parseHint(text string) Hint {
	hint := Hint{Problem: text}
	for _, c := range d.Cases {
		// One name may be the beginning of another, so take the longest.
		problem, found := strings.CutPrefix(text, c.Name+": ")
		if found && !c.Hidden && len(c.Name) > len(hint.Case) {
			hint.Case = c.Name
			hint.Problem = problem
		}
	}
	if d.IOError != nil && d.IOError.Hint == text {
		hint.Kind = d.IOError.ID
		hint.Title = d.IOError.Title
		hint.FixFirst = true
	}
	switch {
	case d.QuotedError != nil && d.QuotedError.Hint == text:
		hint.Quote = d.QuotedError.Message
	case text == d.Chosen:
		hint.Kind = HintChosen
	case strings.HasSuffix(text, RepeatsBroker):
		hint.Kind = HintRepeatedBroker
	}
	return hint
}

// mayRoundUpToAll reports whether the result is of a release before 3.0.0. Those rounded every score to the nearest
// hundredth. Such a score may have been uploaded, so it stays until the program is graded again.
func (r Result) mayRoundUpToAll() bool {
	return strings.HasPrefix(r.Grader, "1.") || strings.HasPrefix(r.Grader, "2.")
}
