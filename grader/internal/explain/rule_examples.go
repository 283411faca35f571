package explain

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/result"
)

// The judge needs a reply after each command. A student does not.
var examplesOfRules = &analysis{
	name: "examples of rules",
	doc:  "drops the replies from the trace of each broken rule that its wrong line does not depend on",
	when: (*pass).breaksRules,
	run: func(ctx context.Context, p *pass) (err error) {
		for i, rule := range p.Rules {
			if rule.State == result.RuleBroken && err == nil {
				p.Rules[i].Example, err = p.withoutReplies(ctx, rule.Counterexample, p.exercise.Judge.Rules[i].QuotesPrevious)
			}
		}
		return err
	},
}

// withoutReplies returns a trace with fewer commands that reply, whose last reply is wrong in the same way, or nil.
func (p *pass) withoutReplies(ctx context.Context, full *result.Counterexample, keepPrevious bool) (*result.Counterexample, error) {
	c, err := p.CounterexampleCase(full)
	if err != nil || full.Line != len(full.Expected) || full.Line > len(full.Actual) {
		return nil, err
	}
	wanted, printed := full.Expected[full.Line-1], full.Actual[full.Line-1]
	last := full.Line - 2 // the latest reply that may be dropped, from 0
	if keepPrevious {
		last--
	}
	var example *result.Counterexample
	for trace, reply := c.Trace, last; reply >= 0 && p.timeouts == 0; reply-- {
		command := c.CommandOf(reply)
		smaller := reduce.WithoutCommands(trace, command, command+1)
		if smaller == nil || !p.exercise.Open.Fair(smaller) || lastReply(smaller) != wanted {
			continue
		}
		run, err := p.runCached(ctx, smaller)
		if err != nil {
			return nil, err
		}
		if n := len(run.Expected); len(run.Lines) == n && run.Lines[n-1] == printed {
			trace, example = smaller, newCounterexample(&run, result.Reduced)
			example.Line, example.Command, example.Field = n, full.Command, full.Field
			example.Difference = run.DifferenceAt(n-1, n-1)
		}
	}
	return example, nil
}

func lastReply(trace *cases.Trace) string {
	replies := slices.Concat(trace.Expected()...)
	return replies[len(replies)-1]
}
