package explain

import (
	"context"

	"isrgrade/grader/diagnosis"
	"isrgrade/grader/internal/trial"
)

var likelyMistakes = &analysis{
	name: "likely mistakes",
	doc:  "looks for an account, which is small edits of the rules that reproduce every run, and else for likely mistakes",
	when: func(p *pass) bool { return p.canName() && !p.verdict.Certain },
	run: func(ctx context.Context, p *pass) (err error) {
		if p.session == nil {
			p.session = p.newSession(p.probeRuns)
		}
		if !p.explained {
			if p.verdict, err = p.session.Approximate(ctx); err != nil {
				return err
			}
		}
		if p.verdict.Certain {
			p.recordVerdict(p.verdict, p.session.Restate(p.verdict))
			return nil
		}
		account, err := p.session.Account(ctx)
		if err == nil {
			p.recordVerdict(p.withoutWeakMistakes(p.verdict, p.runs), account)
		}
		return err
	},
}

// minExplainedPercent is the percentage of cases whose output the "likely" mistakes must reproduce in order to be named. If
// they reproduce fewer, the match may be a side effect of another fault.
const minExplainedPercent = 60

// withoutWeakMistakes demotes the "likely" mistakes of a verdict to a mere resemblance if they reproduce too
// few cases. It keeps them if adding a decoy (an unnamed wrong rule) reproduces every run. In that case
// verdict.Likeness, the hypothesis that the program only resembles, is empty.
func (p *pass) withoutWeakMistakes(verdict diagnosis.Verdict, runs []trial.Run) diagnosis.Verdict {
	if e := p.explainedBy(verdict.Named, runs); len(verdict.Likeness) == 0 || 100*e.Cases >= minExplainedPercent*e.Of {
		return verdict
	}
	return diagnosis.Verdict{Likeness: verdict.Named}
}
