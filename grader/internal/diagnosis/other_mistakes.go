package diagnosis

import (
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/analysis/stored"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/reference"
)

// A MistakeExample is a short trace of a mistake, with the replies that the mistake gives.
type MistakeExample struct {
	trial.Case
	right, wrong []string // in the handout's format
	// Hides reports whether the mistake would make up for the program's named mistakes on a trace.
	Hides func(*cases.Trace) bool
}

// OtherMistakes returns examples of each mistake that a result does not name. It leaves out the missing rules of the
// stages after the first failed one, which a fix of an earlier stage may well bring to light.
func (x *Exercise) OtherMistakes(r result.Result) (all []MistakeExample) {
	for entry, mistake := range x.exercise.Catalogue {
		isNamed := slices.ContainsFunc(r.Mistakes, func(claim result.Claim) bool { return claim.ID == mistake.ID })
		if isNamed && !r.FailedHiddenCase() || x.Engine().Entries[entry].Unwritten > r.NextStage {
			continue
		}
		// The traces are embedded, and a test checks that they can be read.
		trace, _ := stored.Shortest(&x.exercise.Track, reference.Mutation{Entry: entry})
		if trace == nil {
			continue
		}
		for _, trace := range append(x.tracesBeside(r, entry, trace), trace) {
			all = append(all, x.exampleOf(entry, trace, r))
		}
	}
	return all
}

func (x *Exercise) exampleOf(entry int, trace *cases.Trace, r result.Result) MistakeExample {
	return MistakeExample{
		Case:  newExperimentCase(trace, trial.Visible),
		right: x.Engine().Lines(nil, trace),
		wrong: x.Engine().Lines(mistakesearch.Hypothesis{{Entry: entry}}, trace),
		Hides: x.hides(entry, r.SimulatedMistakes()),
	}
}

// NeighborOf returns the example of a mistake's [reference.Neighbor], and its advice. The advice is "" if the id is not
// that of a mistake with a neighbor.
func (x *Exercise) NeighborOf(id string, r result.Result) (example MistakeExample, advice string) {
	entry := x.Engine().Find(id)
	if entry < 0 || x.exercise.Metadata(entry).Neighbor == nil {
		return MistakeExample{}, ""
	}
	neighbor := x.exercise.Metadata(entry).Neighbor
	forced := x.Engine().Find(neighbor.Forced)
	trace, err := x.exercise.Parse(id, []byte(neighbor.Trace))
	if err != nil || forced < 0 { // a dialect may allow that behavior
		return MistakeExample{}, ""
	}
	return x.exampleOf(forced, trace, r), neighbor.Advice
}

// tracesBeside returns further traces for a mistake that would make the example of a named one pass, and so is likely
// to be taken for a fix. The program's faults may mask it on its shortest trace. The named ones do not on these, and
// there are several because of the others. The program can read them, so they must not depend on a hidden case.
func (x *Exercise) tracesBeside(r result.Result, entry int, shortest *cases.Trace) []*cases.Trace {
	engine, mistake := x.Engine(), mistakesearch.Mutation{Entry: entry}
	var named mistakesearch.Hypothesis
	isTempting := false
	for _, claim := range r.SimulatedMistakes() {
		if !engine.Compatible(entry, x.mutationOf(claim).Entry) {
			continue
		}
		named = named.With(x.mutationOf(claim))
		if isTempting || claim.Counterexample == nil {
			continue
		}
		c, err := x.CounterexampleCase(claim.Counterexample)
		isTempting = err == nil && x.hides(entry, []result.Claim{claim})(c.Trace)
	}
	if !isTempting || r.FailedHiddenCase() {
		return nil
	}
	traces := x.unmaskedTraces(entry, named, shortest)
	// The first failed stage is the likeliest place of a fault without a name, so some traces do without its rule.
	for missing, other := range engine.Entries {
		if other.Unwritten != "" && other.Unwritten == r.NextStage && engine.Allows(named.With(mistake), missing) {
			others := named.With(mistakesearch.Mutation{Entry: missing})
			return append(traces, x.unmaskedTraces(entry, others, shortest)...)
		}
	}
	return traces
}

// unmaskedTraces returns a few short traces that show a mistake, and none of the others.
func (x *Exercise) unmaskedTraces(entry int, others mistakesearch.Hypothesis, shortest *cases.Trace) []*cases.Trace {
	const maxTraces = 4
	mistake := mistakesearch.Mutation{Entry: entry}
	isolation := x.Engine().Isolate(mistakesearch.Hypothesis{mistake}, others.With(mistake), others)
	var traces []*cases.Trace
	for trace := range isolation.Search(nil, []*cases.Trace{shortest}, true /* thorough */) {
		traces = append(traces, reduce.ShrinkWhile(x.exercise, trace, isolation.Holds))
		if len(traces) == maxTraces {
			break
		}
	}
	return traces
}

func (x *Exercise) hides(entry int, named []result.Claim) func(*cases.Trace) bool {
	engine := x.Engine()
	return func(trace *cases.Trace) bool {
		return slices.ContainsFunc(named, func(claim result.Claim) bool {
			made := mistakesearch.Hypothesis{x.mutationOf(claim)}
			return engine.Compatible(entry, made[0].Entry) && engine.Shows(made, trace) &&
				!engine.Shows(made.With(mistakesearch.Mutation{Entry: entry}), trace)
		})
	}
}

// HasNewFault reports whether the runs of an edited program are exactly those of a wrong rule that the program did not
// have, beside some of its exact faults. An example of that rule alone cannot tell, since those faults may print the
// same there. A rule without a name counts only beside several faults, where it may hide one of them.
func (x *Exercise) HasNewFault(faults mistakesearch.Hypothesis, runs []trial.Run) bool {
	engine := x.Engine()
	reproduces := func(h mistakesearch.Hypothesis) bool {
		differs := func(r trial.Run) bool { return !slices.Equal(engine.Lines(h, r.Trace), repliesOf(r)) }
		return !slices.ContainsFunc(runs, differs)
	}
	subsets := []mistakesearch.Hypothesis{nil}
	for _, fault := range faults {
		for _, subset := range subsets {
			subsets = append(subsets, subset.With(fault))
		}
	}
	if slices.ContainsFunc(subsets, reproduces) {
		return false
	}
	isWrongRule := func(e mistakesearch.Entry) bool { return !e.Nameless || e.IsDecoy && len(faults) > 1 }
	for _, other := range engine.Mutations(isWrongRule) {
		explains := func(kept mistakesearch.Hypothesis) bool {
			return engine.Allows(kept, other.Entry) && reproduces(kept.With(other))
		}
		// A rule that the faults mask in every run may have been there all along.
		wouldHaveShown := func(r trial.Run) bool {
			return !slices.Equal(engine.Lines(faults.With(other), r.Trace), engine.Lines(faults, r.Trace))
		}
		if slices.ContainsFunc(subsets, explains) {
			return engine.Allows(faults, other.Entry) && slices.ContainsFunc(runs, wouldHaveShown)
		}
	}
	return false
}

// ShowsIn reports whether a program's output for the trace has the mistake. If that only changes some values, just
// those are compared, so that another fault of the program does not hide it.
func (m MistakeExample) ShowsIn(output []byte) bool { return m.agrees(output, m.wrong, m.right) }

// IsNewIn reports whether an edit has brought in the mistake that its output shows, given the output of the unedited
// program. If the edit also changes an earlier reply, the unedited program may just not have reached the situation.
func (m MistakeExample) IsNewIn(edited, unedited []byte) bool {
	same := 0
	for same < min(len(m.right), len(m.wrong)) && m.right[same] == m.wrong[same] {
		same++
	}
	earlier := func(output []byte) []string {
		replies := m.repliesIn(output)
		return replies[:min(same, len(replies))]
	}
	return m.agrees(unedited, m.right, m.wrong) && slices.Equal(earlier(edited), earlier(unedited))
}

// IsOnlyChangeIn reports whether an edit has brought in the mistake, and has changed no reply that the mistake leaves
// alone.
func (m MistakeExample) IsOnlyChangeIn(edited, unedited []byte) bool {
	after, before := m.repliesIn(edited), m.repliesIn(unedited)
	if len(after) != len(m.right) || len(before) != len(m.right) || len(m.wrong) != len(m.right) {
		return false
	}
	for i := range m.right {
		if m.right[i] == m.wrong[i] && after[i] != before[i] {
			return false
		}
	}
	return m.ShowsIn(edited) && !m.ShowsIn(unedited)
}

func (m MistakeExample) repliesIn(output []byte) []string {
	run := trial.Run{Case: m.Case}
	run.Judge(output, false /* strict */)
	return run.ReadReplies()
}

// agrees reports whether the output has the replies in want wherever they differ from those in other.
func (m MistakeExample) agrees(output []byte, want, other []string) bool {
	replies := m.repliesIn(output)
	if len(other) != len(want) || len(replies) != len(want) {
		return slices.Equal(replies, want)
	}
	for i, line := range want {
		fields := trial.DifferingFields(other[i], line)
		if len(fields) == 0 && other[i] != line && replies[i] != line {
			return false
		}
		got, wanted := trial.FieldValues(replies[i]), trial.FieldValues(line)
		if slices.ContainsFunc(fields, func(name string) bool { return got[name] != wanted[name] }) {
			return false
		}
	}
	return true
}
