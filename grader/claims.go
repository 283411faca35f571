package grader

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

// addClaims records the mistakes that the diagnosis named in the result. Mistakes in code that the student
// has written come first, ordered by the points they cost. They are followed, in stage order, by the
// mistakes that only mean that a stage is not begun.
func (s *Suite) addClaims(result *Result, verdict diagnosis.Verdict, runs []trial.Run) {
	summary := s.engine().Summarize(verdict)
	result.NotBegun, result.PrintsTheSame, result.Likeness = summary.NotBegun, summary.Same, summary.Likeness
	if !verdict.Certain {
		result.NotBegun = slices.DeleteFunc(result.NotBegun, func(stage string) bool { return s.evidentlyBegun(stage, verdict.Named, runs) })
	}
	if len(result.Behavior) == 1 && result.Behavior[0].NotBegun != "" {
		result.NotBegun = []string{result.Behavior[0].NotBegun}
	}
	for _, made := range summary.Mistakes {
		claim := s.newClaim(made, verdict.Certain, runs)
		if summary.Rivalled.Has(made.Entry) {
			claim.Certain, claim.Rivalled = false, true
		}
		result.Mistakes = append(result.Mistakes, claim)
	}
	slices.SortStableFunc(result.Mistakes, func(a, b Claim) int {
		return cmp.Or(cmp.Compare(s.unbegunIndex(&a, result.NotBegun), s.unbegunIndex(&b, result.NotBegun)), cmp.Compare(b.Costs, a.Costs))
	})
	if len(verdict.Named) > 0 && !verdict.Certain && len(result.Behavior) == 0 {
		result.Explained = s.explainedBy(verdict.Named, runs)
	}
}

// withoutWeakNames removes the mistakes that the diagnosis calls "likely" from a verdict if together they
// reproduce the output of fewer than 60% of the cases. If so many cases are not reproduced, the mistakes may
// be a side effect of another fault. The mistakes are kept if adding a decoy (an unnamed wrong rule)
// reproduces every run. In that case verdict.Likeness is empty.
func (s *Suite) withoutWeakNames(verdict diagnosis.Verdict, runs []trial.Run) diagnosis.Verdict {
	if e := s.explainedBy(verdict.Named, runs); len(verdict.Likeness) == 0 || 5*e.Cases >= 3*e.Of {
		return verdict
	}
	return diagnosis.Verdict{Likeness: verdict.Named}
}

// unbegunIndex returns the index of the stage that a claim reports as not begun, or -1.
func (s *Suite) unbegunIndex(claim *Claim, notBegun []string) int {
	if !claim.StandsFor(notBegun) {
		return -1
	}
	return s.exercise.StageIndex(claim.NotBegun)
}

func (s *Suite) newClaim(made diagnosis.Mutation, certain bool, runs []trial.Run) Claim {
	words, entry := s.exercise.Metadata(made.Entry), s.engine().Entries[made.Entry]
	claim := Claim{
		ID: words.ID, Title: words.Title, Certain: certain, Of: failures(runs), NotBegun: entry.Unwritten, Way: made.Way,
		Does: words.DescribeVariant(made.Way), LessonSays: words.LessonSays, Hint: words.Hint,
	}
	for i := range runs {
		if runs[i].Failed() && s.engine().Shows(diagnosis.Hypothesis{made}, runs[i].Trace) {
			claim.Explains++
			claim.Costs += Points(runs[i].Max)
		}
	}
	return claim
}

// explainedBy counts the cases, passed or failed, whose output a hypothesis reproduces.
func (s *Suite) explainedBy(set diagnosis.Hypothesis, runs []trial.Run) *Explained {
	e := &Explained{Of: len(runs)}
	for i := range runs {
		if len(runs[i].Replies) == len(runs[i].Canonical) && slices.Equal(s.engine().Lines(set, runs[i].Trace), runs[i].Replies) {
			e.Cases++
		}
	}
	return e
}

// fingerprint hashes the program's normalized output on all cases. It returns "" if the program
// printed nothing.
func fingerprint(runs []trial.Run) string {
	hash := sha256.New()
	printed := false
	for i := range runs {
		for _, line := range runs[i].Canonical {
			fmt.Fprintln(hash, line)
			printed = true
		}
		fmt.Fprintln(hash, "--", runs[i].Verdict)
	}
	if !printed {
		return ""
	}
	return hex.EncodeToString(hash.Sum(nil))
}

func failures(runs []trial.Run) int {
	n := 0
	for i := range runs {
		if runs[i].Failed() {
			n++
		}
	}
	return n
}
