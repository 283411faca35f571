package class

import (
	"slices"

	"isrgrade/grader"
)

// An override is the instructor's manual correction of a grade. It sets or deducts points, chooses the program
// to grade, or marks a result as reviewed. It could hide a later resubmission or a change of the score.
// Each override is therefore stored with its basis, and the reports warn the instructor (with a
// [grader.Doubt]) when the submission or the score no longer matches the basis.

// overrideBasis is the submission and the score that the instructor saw when writing an override.
type overrideBasis struct {
	Content string `json:"content"`           // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"` // the submission has another digest now
	// Score is the score that the program earned, as [scoreText] writes it, or "" until there is a result.
	Score string `json:"measured,omitempty"`
	// Absent is set if the student had no submission. The override may then be stored under the roster's
	// id for the student.
	Absent bool `json:"absent,omitempty"`
}

// scoreText returns the score of a stored result as text. A judge error (a failure of the grader) has none.
func scoreText(result grader.Result) string {
	if result.Verdict == grader.JudgeError {
		return string(grader.JudgeError)
	}
	return result.Score.String()
}

// overrideID returns the id under which the run stored the override of a submission's author. It
// is one of the roster's ids (entry.Keys) instead of entry.ID if the author had no submission then.
func (m manifest) overrideID(entry Entry) string {
	at := slices.IndexFunc(entry.Keys, func(key string) bool { return m.Bases[key].Absent })
	if _, found := m.Overrides[entry.ID]; found || at < 0 {
		return entry.ID
	}
	return entry.Keys[at]
}

// initAbsentBases sets the bases of the overrides whose student has no submission in this run. An unchanged
// override keeps its basis; a new or edited one is marked Absent.
func (s *session) initAbsentBases() {
	for id, override := range s.plan.Overrides {
		if indexOfID(s.plan.Entries, id) >= 0 {
			continue
		}
		basis, found := s.previous.Bases[id]
		if !found || !override.equal(s.previous.Overrides[id]) {
			basis = overrideBasis{Absent: true}
		}
		s.overrideBases[id] = basis
	}
}

// recordOverrideBasis records the basis of a submission's override, where content is the digest of its files. A new or
// edited override refers to the stored result, which is the last one that the instructor can have seen.
func (s *session) recordOverrideBasis(entry Entry, content string) error {
	override, oldID := s.plan.Overrides[entry.ID], s.previous.overrideID(entry)
	if override == (Override{}) {
		return nil
	}
	last, err := s.lastResult(entry, content)
	if err != nil {
		return err
	}
	old := s.previous.Overrides[oldID]
	basis, found := s.previous.Bases[oldID]
	// Setting points or marking as reviewed shows that the instructor has seen the stored result. A deduction
	// or a note does not, since it is often entered when late work arrives, before that is graded.
	judgesResult := override.Points != nil || override.Reviewed
	switch {
	case found && override.equal(old): // keep the basis
	case last == nil || override.Program != old.Program || entry.isAbsent() || !judgesResult: // refer to the current files
		basis, last = overrideBasis{Content: content, Absent: entry.isAbsent()}, nil
	default: // refer to the files of the stored result
		basis = overrideBasis{Content: last.key.Content}
	}
	if last != nil && basis.Content == last.key.Content {
		if basis.Score == "" {
			basis.Score = scoreText(last.result)
		}
		if last.sameContent { // an earlier release may have computed the digest differently
			basis.Content = content
		}
	}
	basis.Changed = basis.Content != content
	s.overrideBases[entry.ID] = basis
	return nil
}

// recordScoresOfOverridden sets the Score of the bases whose submission has now been graded for the first time.
func (s *session) recordScoresOfOverridden() error {
	for id, basis := range s.overrideBases {
		if basis.Score != "" || basis.Changed || !s.hasResult(id) {
			continue
		}
		_, result, err := s.journal.Read(s.journal.ByID[id])
		if err != nil {
			return err
		}
		basis.Score = scoreText(result)
		s.overrideBases[id] = basis
	}
	return nil
}

// withOverride applies a submission's override to its stored result. It adds a doubt if the override is
// older than the submission or its score.
func (s *session) withOverride(entry Entry, result grader.Result) grader.Result {
	override, basis, score := s.plan.Overrides[entry.ID], s.overrideBases[entry.ID], scoreText(result)
	if entry.isAbsent() { // no submission, so there is nothing to compare with the basis
		result.Reviewed = override.Reviewed
		return override.apply(result)
	}
	text := override.String()                         // the text of the warning, if one is needed
	if override.Program != "" && entry.Choice == "" { // the chosen program has disappeared
		text, override.Program = "the submission no longer has "+override.Program, ""
	} else if override.Points != nil && result.Verdict != grader.JudgeError {
		text += ", but the program now earns " + score
	}
	rescored := basis.Score != "" && basis.Score != score
	result = override.apply(result)
	result.Reviewed = override.Reviewed && !basis.Changed && !rescored
	setsPoints, choosesProgram := override.Points != nil, s.plan.Overrides[entry.ID].Program != ""
	switch {
	case basis.Changed && (choosesProgram || setsPoints), rescored && setsPoints && result.Verdict != grader.JudgeError:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtOverride, Text: text})
	case basis.Changed && result.Late != "" && result.GradedScore != nil: // an override adjusts late work
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtOverride, Text: text + ", before late work was handed in"})
	case override.Reviewed && !result.Reviewed:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtReview, Text: "reviewed before the submission or its score changed"})
	}
	return result
}
