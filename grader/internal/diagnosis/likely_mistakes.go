package diagnosis

import (
	"context"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
)

// nameMistakes finishes a search for mistakes. Unless they are certain, it looks for small edits of the rules that
// reproduce every run, and else for likely mistakes.
func (s *subject) nameMistakes(ctx context.Context, search mistakeSearch, d *Diagnosis) (err error) {
	session, verdict := search.session, search.verdict
	if !s.canName() || !verdict.Certain && !s.begin(ctx, "likely mistakes") {
		return nil
	}
	if session == nil {
		session = s.newSession(s.usableRuns)
	}
	if !search.found {
		if verdict, err = session.Approximate(ctx); err != nil {
			return err
		}
	}
	verdict = session.WithoutUnseen(verdict)
	if verdict.Certain {
		// Restate may replace "this stage is not begun" with a description of one small edit, which helps more.
		s.addNamedFaults(d, verdict, session.Restate(verdict))
		return nil
	}
	account, err := session.Account(ctx)
	if err != nil {
		return err
	}
	s.addNamedFaults(d, s.withoutWeakMistakes(verdict, s.runs), account)
	return nil
}

// minExplainedPercent is the percentage of cases whose output the "likely" mistakes must reproduce in order to be named. If
// they reproduce fewer, the match may be a side effect of another fault.
const minExplainedPercent = 60

// withoutWeakMistakes demotes the "likely" mistakes of a verdict to a mere resemblance if they reproduce too
// few cases. It keeps them if adding a decoy (an unnamed wrong rule) reproduces every run. In that case
// verdict.Likeness, the hypothesis that the program only resembles, is empty.
func (s *subject) withoutWeakMistakes(verdict mistakesearch.Verdict, runs []trial.Run) mistakesearch.Verdict {
	if e := s.explainedBy(verdict.Named, runs); len(verdict.Likeness) == 0 || 100*e.Cases >= minExplainedPercent*e.Of {
		return verdict
	}
	return mistakesearch.Verdict{Likeness: verdict.Named}
}
