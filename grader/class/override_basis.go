package class

import (
	"reflect"
	"slices"

	"isrgrade/grader"
)

// overrideBasis is the submission and the score that the instructor saw when writing an override,
// which could hide a later change of either.
type overrideBasis struct {
	Content string `json:"content"`           // the digest of the submission at that time
	Changed bool   `json:"changed,omitempty"` // the submission has another digest now
	// Measured is the result's score as [measured] writes it, or "" until there is a result.
	Measured string `json:"measured,omitempty"`
	// Absent is set if the student had no submission. The id may then be that of the roster.
	Absent bool `json:"absent,omitempty"`
}

// measured returns the score of a stored result as text. A judge error has none.
func measured(result grader.Result) string {
	if result.Verdict == grader.JudgeError {
		return string(grader.JudgeError)
	}
	return result.Score.String()
}

// overrideID returns the id under which the run stored the override of a submission's author. It
// differs from entry.ID if the author had no submission then.
func (m manifest) overrideID(entry Entry) string {
	at := slices.IndexFunc(entry.Keys, func(key string) bool { return m.Bases[key].Absent })
	if _, found := m.Overrides[entry.ID]; found || at < 0 {
		return entry.ID
	}
	return entry.Keys[at]
}

// keepBases starts the bases of this run. An override keeps its basis while its submission is out of the
// folder, or gets one that says so.
func (s *session) keepBases() {
	for id, override := range s.plan.Overrides {
		basis, found := s.before.Bases[id]
		if !found || !reflect.DeepEqual(override, s.before.Overrides[id]) {
			basis = overrideBasis{Absent: true}
		}
		if !slices.ContainsFunc(s.plan.Entries, func(e Entry) bool { return e.ID == id }) {
			s.bases[id] = basis
		}
	}
}

// trackOverride records the basis of a submission's override, given the digest of its content. A new or
// edited override refers to the stored result, which is the last one that the instructor can have seen.
func (s *session) trackOverride(entry Entry, content string) error {
	override, oldID := s.plan.Overrides[entry.ID], s.before.overrideID(entry)
	if override == (Override{}) {
		return nil
	}
	last, err := s.lastResult(entry, content)
	if err != nil {
		return err
	}
	old := s.before.Overrides[oldID]
	basis, found := s.before.Bases[oldID]
	switch {
	case found && reflect.DeepEqual(override, old):
	// The stored result may be of another program. A deduction often comes together with the late work.
	case last == nil || override.Program != old.Program || entry.isAbsent() || override.Points == nil && !override.Reviewed:
		basis, last = overrideBasis{Content: content, Absent: entry.isAbsent()}, nil
	default:
		basis = overrideBasis{Content: last.key.Content}
	}
	if last != nil && basis.Content == last.key.Content {
		if basis.Measured == "" {
			basis.Measured = measured(last.result)
		}
		if last.sameContent { // an earlier release may have computed the digest differently
			basis.Content = content
		}
	}
	basis.Changed = basis.Content != content
	s.bases[entry.ID] = basis
	return nil
}

// measureBases completes the bases of overrides whose submission has now been graded for the first time.
func (s *session) measureBases() error {
	for id, basis := range s.bases {
		if basis.Measured != "" || basis.Changed || !s.hasResult(id) {
			continue
		}
		_, result, err := s.journal.At(s.journal.ByID[id])
		if err != nil {
			return err
		}
		basis.Measured = measured(result)
		s.bases[id] = basis
	}
	return nil
}

// withOverride applies a submission's override to its stored result. It adds a doubt if the override is
// older than the submission or its score.
func (s *session) withOverride(entry Entry, result grader.Result) grader.Result {
	override, basis, now := s.plan.Overrides[entry.ID], s.bases[entry.ID], measured(result)
	if entry.isAbsent() { // see manifest.unusedOverrides
		result.Reviewed = override.Reviewed
		return override.apply(result)
	}
	text := override.String()
	if override.Program != "" && entry.Choice == "" {
		text, override.Program = "the submission no longer has "+override.Program, ""
	} else if override.Points != nil && result.Verdict != grader.JudgeError {
		text += ", but the program now earns " + now
	}
	rescored := basis.Measured != "" && basis.Measured != now
	result = override.apply(result)
	result.Reviewed = override.Reviewed && !basis.Changed && !rescored
	switch chosen := s.plan.Overrides[entry.ID].Program != ""; {
	case basis.Changed && (chosen || override.Points != nil), rescored && override.Points != nil && result.Verdict != grader.JudgeError:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtOverride, Text: text})
	case basis.Changed && result.Late != "" && result.GradedScore != nil:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtOverride, Text: text + ", before late work was handed in"})
	case override.Reviewed && !result.Reviewed:
		result.Doubts = append(result.Doubts, grader.Doubt{Kind: grader.DoubtReview, Text: "reviewed before the submission or its score changed"})
	}
	return result
}
