package diagnosis

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/result"
)

// withRuleExamples returns the rules, each broken one with a short trace. The traces on which rules are judged ask for a reply
// after every command, but a student needs to see only the replies that the wrong line depends on.
func (s *subject) withRuleExamples(ctx context.Context, rules []result.Rule) (_ []result.Rule, err error) {
	if !anyBroken(rules) || !s.begin(ctx, "examples of rules") {
		return rules, nil
	}
	rules = slices.Clone(rules)
	for i, rule := range rules {
		if rule.State == result.RuleBroken && err == nil {
			rules[i].Example, err = s.withoutReplies(ctx, rule.Counterexample, s.exercise.Judge.Rules[i].QuotesPrevious)
		}
	}
	return rules, err
}

// withoutReplies shortens the example of a broken rule by dropping commands that print a reply, as long as the last reply stays
// the same, both as expected and as printed. If keepPrevious is set, the reply before the last is kept too. It returns nil if
// no command can be dropped.
func (s *subject) withoutReplies(ctx context.Context, full *result.Counterexample, keepPrevious bool) (*result.Counterexample, error) {
	c, err := s.CounterexampleCase(full)
	if err != nil || full.Line != len(full.Expected) || full.Line > len(full.Actual) {
		return nil, err
	}
	wanted, printed := full.Expected[full.Line-1], full.Actual[full.Line-1]
	last := full.Line - 2 // the index, from 0, of the last reply that may be dropped
	if keepPrevious {
		last--
	}
	var example *result.Counterexample
	for trace, reply := c.Trace, last; reply >= 0 && s.timeouts == 0; reply-- {
		command := c.CommandOf(reply)
		smaller := reduce.WithoutCommands(trace, command, command+1)
		if smaller == nil || !s.exercise.Open.Fair(smaller) || lastReply(smaller) != wanted {
			continue
		}
		run, err := s.runCached(ctx, smaller)
		if err != nil {
			return nil, err
		}
		if n := len(run.Expected); len(run.Lines) == n && run.Lines[n-1] == printed {
			trace, example = smaller, exampleAt(&run, n-1, full.Field)
		}
	}
	return example, nil
}

func lastReply(trace *cases.Trace) string {
	replies := slices.Concat(trace.Expected()...)
	return replies[len(replies)-1]
}
