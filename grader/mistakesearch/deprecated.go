package mistakesearch

import "isrgrade/cases"

// This file keeps the names of earlier releases compiling.

// Deprecated: Use Mutation.
type Made = Mutation

// Deprecated: Use Hypothesis.
type Set = Hypothesis

// Deprecated: Use ScoredHypothesis.
type Explanation = ScoredHypothesis

// Deprecated: Use MaxMistakes.
const MostMistakes = MaxMistakes

// Deprecated: Use Effort.
type Reach = Effort

// Deprecated: Use Quick.
const Hasty = Quick

// Deprecated: Use WithDecoy.
const WithUnlisted = WithDecoy

// Deprecated: Use Cache.
type Memory = Cache

// Deprecated: Use HasDecoy.
func (t *Track) HasUnlisted(h Hypothesis) bool { return t.HasDecoy(h) }

// Deprecated: Use WithoutDecoys.
func (t *Track) Listed(s Hypothesis) Hypothesis { return t.WithoutDecoys(s) }

// Deprecated: Use Prior.
func (t *Track) Often(s Hypothesis) int { return t.Prior(s) }

// Deprecated: Use Score.
func (s *Search) Hold(h Hypothesis) ScoredHypothesis { return s.Score(h) }

// Deprecated: Use ExactAlternatives.
func (s *Search) Neighbours(h Hypothesis, worthwhile func(Hypothesis) bool) []Hypothesis {
	return s.ExactAlternatives(h, worthwhile)
}

// Deprecated: Use CountWrittenFaults.
func (t *Track) Written(h Hypothesis) int { return t.CountWrittenFaults(h) }

// Deprecated: Use AllStagesBegun.
func (t *Track) Begun(h Hypothesis) bool { return t.AllStagesBegun(h) }

// Deprecated: Use IsUnwrittenStage.
func (e *Entry) Blank() bool { return e.IsUnwrittenStage() }

// Deprecated: Use WeighAgainstOmitting.
func (t *Track) Shown(h Hypothesis, i int, runs []Run) Evidence {
	return t.WeighAgainstOmitting(h, i, runs)
}

// Deprecated: Use FirstNotIn.
func (h Hypothesis) Beyond(other Hypothesis) Mutation { return h.FirstNotIn(other) }

// Deprecated: Use SplitCompounds.
func (t *Track) InParts(h Hypothesis) Hypothesis { return t.SplitCompounds(h) }

// Deprecated: Use MostDiscriminating.
func (a *Answers) Divisive(hypotheses []Hypothesis) *cases.Trace {
	return a.MostDiscriminating(hypotheses)
}
