package grader

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
	"isrgrade/internal/tier"
)

// halfWritten is a program of which some stages are written.
type halfWritten struct {
	unwritten []string                        // ids of stages
	absent    map[string]diagnosis.Hypothesis // what each of them leaves out
	planted   diagnosis.Hypothesis            // at most one mistake in what is written
}

// set is all that the program makes.
func (h halfWritten) set() diagnosis.Hypothesis {
	set := slices.Clone(h.planted)
	for _, absent := range h.absent {
		for _, mutation := range absent {
			set = set.With(mutation)
		}
	}
	return set
}

func (h halfWritten) String() string {
	return fmt.Sprintf("without %s, with %v", strings.Join(h.unwritten, " "), h.planted)
}

// leaveOut gives the program in which the stages are not written that bits name. A
// stage of shortcuts is left out by one of them, drawn.
func leaveOut(track *diagnosis.Engine, stages []cases.Stage, bits uint, random *rand.Rand) halfWritten {
	h := halfWritten{absent: map[string]diagnosis.Hypothesis{}}
	for i, stage := range stages {
		if bits>>i&1 == 0 {
			continue
		}
		h.unwritten = append(h.unwritten, stage.ID)
		ids := stage.LeftOut
		if len(ids) == 0 {
			ids = []string{stage.ID} // a nameless one
		}
		if stage.Shortcuts {
			ids = []string{ids[random.IntN(len(ids))]}
		}
		if mutation := (diagnosis.Mutation{Entry: track.Find(ids[0])}); track.Allows(h.set(), mutation.Entry) {
			h.absent[stage.ID] = diagnosis.Hypothesis{mutation}
		}
	}
	return h
}

// complaints says what is wrong with what was said of a program.
func (h halfWritten) complaints(suite *Suite, result Result) []string {
	var wrong []string
	track := suite.engine()
	if h.printsWhatIsTold(suite, result) {
		return nil
	}
	for _, claim := range result.Mistakes {
		if !h.makes(suite, claim.ID, result) {
			wrong = append(wrong, claim.ID+" is named")
		}
	}
	for _, stage := range result.NotBegun {
		if !slices.Contains(h.unwritten, stage) && !h.comesToUnwritten(suite, stage) {
			wrong = append(wrong, stage+" is said to be not begun")
		}
	}
	for stage, absent := range h.absent {
		shortcut := slices.ContainsFunc(absent, func(m diagnosis.Mutation) bool { return claimed(result, track.Entries[m.Entry].ID) })
		if !shortcut && !slices.Contains(result.NotBegun, stage) && suite.shows(h.set(), absent) && !suite.couldBeRight(h.set(), absent) {
			wrong = append(wrong, stage+" is not said to be not begun")
		}
	}
	for _, mutation := range h.planted {
		id := track.Entries[mutation.Entry].ID
		if !claimed(result, id) && !h.toldAsWell(result, id) && suite.shows(h.set(), h.planted) && !blankUpTo(suite, h.set(), track.Entries[mutation.Entry].Stage) {
			wrong = append(wrong, id+" is not named")
		}
	}
	return wrong
}

// makes says whether the program makes a mistake, or what it makes is told as well, as
// something that prints the same.
func (h halfWritten) makes(suite *Suite, id string, result Result) bool {
	track := suite.engine()
	actual := append(track.IDs(suite.engine().InParts(h.set())), track.IDs(h.set())...)
	return slices.Contains(actual, id) || slices.ContainsFunc(result.PrintsTheSame, func(ids []string) bool {
		return !slices.ContainsFunc(ids, func(other string) bool { return !slices.Contains(actual, other) })
	})
}

// comesToUnwritten says whether the planted mistake prints what a program prints in which
// its stage is not written, as it can where little else is.
func (h halfWritten) comesToUnwritten(suite *Suite, stage string) bool {
	track := suite.engine()
	unwritten := slices.DeleteFunc(h.set(), func(m diagnosis.Mutation) bool { return slices.Contains(h.planted, m) })
	entry := slices.IndexFunc(track.Entries, func(e diagnosis.Entry) bool { return e.Unwritten == stage })
	unwritten = unwritten.With(diagnosis.Mutation{Entry: entry})
	return !slices.ContainsFunc(suite.engine().Random(0), func(trace *cases.Trace) bool {
		return !slices.Equal(track.Lines(h.set(), trace), track.Lines(unwritten, trace))
	})
}

// printsWhatIsTold says whether a program that makes just what was told prints the same
// on all cases and on hundreds of other traces.
func (h halfWritten) printsWhatIsTold(suite *Suite, result Result) bool {
	var told diagnosis.Hypothesis
	for _, claim := range result.Mistakes {
		told = told.With(diagnosis.Mutation{Entry: suite.engine().Find(claim.ID), Way: claim.Way})
	}
	program, own, traces := suite.engine().Program(told), suite.engine().Program(h.set()), suite.engine().Random(0)
	for _, c := range suite.cases {
		traces = append(traces, c.Trace)
	}
	return !slices.ContainsFunc(traces, func(trace *cases.Trace) bool {
		return diagnosis.Differ(program, own, trace)
	})
}

// couldBeRight says that a program with a rewrite in the place of a part of the set prints the
// same on thousands of traces. To say that the part is missing would be false of that program.
func (s *Suite) couldBeRight(set, part diagnosis.Hypothesis) bool {
	track, rest := s.engine(), set.Except(part)
	for entry := range track.Entries {
		if track.Entries[entry].Spelling && track.Allows(rest, entry) && printAlike(set, rest.With(diagnosis.Mutation{Entry: entry})) {
			return true
		}
	}
	return false
}

// toldAsWell says whether a mistake is among those that print the same.
func (h halfWritten) toldAsWell(result Result, id string) bool {
	return slices.ContainsFunc(result.PrintsTheSame, func(ids []string) bool { return slices.Contains(ids, id) })
}

// shows says whether some case is answered otherwise without a part of the set.
func (s *Suite) shows(set, part diagnosis.Hypothesis) bool {
	without := slices.DeleteFunc(slices.Clone(set), func(m diagnosis.Mutation) bool { return slices.Contains(part, m) })
	track := s.engine()
	return slices.ContainsFunc(s.cases, func(c trial.Case) bool {
		return !slices.Equal(track.Lines(set, c.Trace), track.Lines(without, c.Trace))
	})
}

// blankUpTo says that nothing is written of this stage or of an earlier one.
func blankUpTo(suite *Suite, set diagnosis.Hypothesis, stage string) bool {
	return slices.ContainsFunc(set, func(m diagnosis.Mutation) bool {
		entry := suite.engine().Entries[m.Entry]
		return entry.Blank() && suite.exercise.StageIndex(entry.Stage) <= suite.exercise.StageIndex(stage)
	})
}

// Every starter has its first stage, so the sample has even numbers only.
func TestSubsetsOfStagesAreDiagnosed(t *testing.T) { checkSubsetsOfStages(t, 14) }

func TestEvalEverySubsetOfStagesIsDiagnosed(t *testing.T) {
	tier.Eval(t)
	checkSubsetsOfStages(t, 1)
}

func checkSubsetsOfStages(t *testing.T, step uint) {
	suite := builtInSuite(t)
	track, stages := suite.engine(), suite.exercise.Stages
	random := rand.New(rand.NewPCG(1, 3))
	for bits := uint(0); bits < 1<<len(stages); bits += step {
		h := leaveOut(track, stages, bits, random)
		result := gradeHypothesis(t, suite, h.set())
		for _, wrong := range h.complaints(suite, result) {
			t.Errorf("%v %v: %s; named %v, not begun %v, like %v", h, track.IDs(h.set()), wrong, ids(result), result.NotBegun, result.Likeness)
		}
	}
}
