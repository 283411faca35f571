package explain

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/result"
)

// examplesOfRules shortens the trace of each broken rule for the report. The traces on which rules are judged ask for a reply
// after every command, but a student needs to see only the replies that the wrong line depends on.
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

// withoutReplies shortens the example of a broken rule by dropping commands that print a reply, as long as the last reply stays
// the same, both as expected and as printed. If keepPrevious is set, the reply before the last is kept too. It returns nil if
// no command can be dropped.
func (p *pass) withoutReplies(ctx context.Context, full *result.Counterexample, keepPrevious bool) (*result.Counterexample, error) {
	c, err := p.CounterexampleCase(full)
	if err != nil || full.Line != len(full.Expected) || full.Line > len(full.Actual) {
		return nil, err
	}
	wanted, printed := full.Expected[full.Line-1], full.Actual[full.Line-1]
	last := full.Line - 2 // the index, from 0, of the last reply that may be dropped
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
			example.Difference = run.DifferenceAt(n-1, n-1, example.Field)
		}
	}
	return example, nil
}

func lastReply(trace *cases.Trace) string {
	replies := slices.Concat(trace.Expected()...)
	return replies[len(replies)-1]
}
