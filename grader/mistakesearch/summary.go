package mistakesearch

import "slices"

// Summary is the part of a Verdict that is reported to the student.
type Summary struct {
	Mistakes Hypothesis
	// Rivalled lists the members of Mistakes that are in doubt, because another hypothesis that is no
	// larger produces the same output without them.
	Rivalled Hypothesis
	NotBegun []string   // the ids of the stages that are not begun
	Same     [][]string // other sets of mistakes with the same output, as ids
	Likeness []string   // the ids of mistakes that the program only resembles
}

// Summarize separates the mistakes of a verdict from the stages that are not begun.
func (e *Engine) Summarize(v Verdict) Summary {
	// Faults drops the equivalent rewrites, which are correct rules. Call it again after splitting the compound
	// mistakes, because one of their parts may be correct in this dialect.
	named := e.Faults(e.SplitCompounds(e.Faults(v.Named)))
	s := Summary{NotBegun: e.notBegun(named)}
	for _, mutation := range named {
		if e.worthNaming(named, mutation, v.Certain, s.NotBegun) {
			s.Mistakes = append(s.Mistakes, mutation)
		}
	}
	for _, h := range v.Same {
		if h = e.Faults(h); len(s.Mistakes) == 0 || !e.asPlausible(v.Named, h) {
			continue
		}
		parts := e.Named(e.SplitCompounds(h))
		s.Same = append(s.Same, e.IDs(parts))
		if v.Certain && len(h) <= len(v.Named) {
			s.Rivalled = append(s.Rivalled, s.Mistakes.Except(parts)...)
		}
	}
	if likeness := e.Named(v.Likeness); len(likeness) > 0 {
		s.Likeness = e.IDs(likeness.Except(named))
	}
	return s
}

// worthNaming reports whether a mistake should be reported, because the student can act on it. No mistake is reported while
// the first stage is unimplemented, since mistakes cannot be told apart then. A mistake in a stage that is not written yet may
// be left out too, since there is no code to fix.
func (e *Engine) worthNaming(named Hypothesis, mutation Mutation, certain bool, notBegun []string) bool {
	entry := e.Entries[mutation.Entry]
	switch {
	case entry.Nameless || !e.isBegunUpTo(named, e.exercise.Stages[0].ID):
		return false
	case entry.isMissingRule(): // entry.Unwritten is the id of the stage that introduces the missing rule
		return !certain || e.isBegunUpTo(named, entry.Unwritten)
	default:
		return certain || len(notBegun) <= 1 || !slices.Contains(notBegun, entry.Stage)
	}
}

// asPlausible reports whether the other hypothesis is about as plausible as the one that the verdict
// names. That is so if it has no more mistakes in code that the student has written. If the named
// hypothesis has any such mistake, it is also enough that the other has no more mutations in total.
func (t *Track) asPlausible(named, other Hypothesis) bool {
	return t.CountWrittenFaults(other) <= t.CountWrittenFaults(named) || t.CountWrittenFaults(named) > 0 && len(other) <= len(named)
}

// SplitCompounds replaces a compound mistake with the simpler mistakes that it consists of (see [Entry.Parts]),
// since the student fixes each of them in a different place. A mistake that is alone in h stays whole.
func (t *Track) SplitCompounds(h Hypothesis) Hypothesis {
	for i, mutation := range h {
		parts := t.Entries[mutation.Entry].Parts
		if len(parts) == 0 || len(h) == 1 {
			continue
		}
		split := h.Without(i)
		for _, id := range parts {
			if part := t.Find(id); !split.Has(part) {
				split = split.With(Mutation{Entry: part})
			}
		}
		return split
	}
	return h
}

// Find returns the index of the entry with this id, or -1.
func (t *Track) Find(id string) int {
	return slices.IndexFunc(t.Entries, func(e Entry) bool { return e.ID == id })
}

// isBegunUpTo reports whether, according to the hypothesis, the student has begun the given stage and all
// earlier ones.
func (e *Engine) isBegunUpTo(named Hypothesis, stage string) bool {
	return !slices.ContainsFunc(named, func(m Mutation) bool {
		entry := e.Entries[m.Entry]
		return entry.IsUnwrittenStage() && e.exercise.StageIndex(entry.Stage) <= e.exercise.StageIndex(stage)
	})
}

// notBegun returns the ids of the stages that the program has not begun, because it lacks their rules. A stage that is marked
// PartlyLeftOut is an exception, since leaving out one or two of its rules is an ordinary mistake. Such a stage counts
// as not begun in only two situations: it or an earlier stage is entirely unimplemented, or the number of its missing
// rules plus the number of missing ordinary stages is at least three.
func (e *Engine) notBegun(named Hypothesis) []string {
	missing := map[string]int{}
	for _, mutation := range named {
		missing[e.Entries[mutation.Entry].Unwritten]++
	}
	others := 0
	for _, stage := range e.exercise.Stages {
		if missing[stage.ID] > 0 && !stage.PartlyLeftOut {
			others++
		}
	}
	var stages []string
	for _, stage := range e.exercise.Stages {
		mostlyMissing := others+missing[stage.ID] > 2 || !e.isBegunUpTo(named, stage.ID)
		if missing[stage.ID] > 0 && (!stage.PartlyLeftOut || mostlyMissing) {
			stages = append(stages, stage.ID)
		}
	}
	return stages
}
