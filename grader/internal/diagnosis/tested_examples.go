package diagnosis

import (
	"context"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
)

// exampleOfTested returns an example of a mistake that a test has confirmed, or nil. That is the catalogue's example if
// the program's field is as the mistake predicts there, and otherwise the trigger.
func (s *subject) exampleOfTested(
	ctx context.Context, mistake mistakesearch.Mutation, trigger *cases.Trace, field string,
) (*result.Counterexample, error) {
	usual, err := s.Engine().Example(ctx, mistake)
	if err != nil {
		return nil, err
	}
	if usual.Trace != nil && s.exercise.Open.Fair(usual.Trace) {
		run, err := s.runCached(ctx, usual.Trace)
		if err != nil {
			return nil, err
		}
		values := s.simulatedValues(mistake, usual.Trace, field)
		if values.wrong != values.right && lastPrinted(run, field) == values.wrong {
			return s.exampleOfLastReply(run, field), nil
		}
	}
	return s.exampleOfTrigger(ctx, mistake, trigger, field)
}

// fieldValues holds one field of a trace's last reply: that of the reference, and that of the reference with a mistake.
type fieldValues struct{ right, wrong string }

func (s *subject) simulatedValues(mistake mistakesearch.Mutation, trace *cases.Trace, field string) fieldValues {
	right := lastValue(s.Engine().Lines(nil, trace), field)
	return fieldValues{right, lastValue(s.Engine().Lines(mistakesearch.Hypothesis{mistake}, trace), field)}
}

func (s *subject) exampleOfLastReply(run trial.Run, field string) *result.Counterexample {
	return exampleAt(new(run.AsRead()), len(run.Expected)-1, s.exercise.Word(field))
}

// exampleOfTrigger shortens the trigger of a mistake. It drops each command without which the field of the last reply
// stays the same in the program, in the reference, and in the reference with that mistake. It returns nil if another
// fault makes the field right again.
func (s *subject) exampleOfTrigger(
	ctx context.Context, mistake mistakesearch.Mutation, trigger *cases.Trace, field string,
) (*result.Counterexample, error) {
	best, err := s.runCached(ctx, trigger)
	wanted, printed := s.simulatedValues(mistake, trigger, field), lastPrinted(best, field)
	if err != nil || printed == "" || printed == wanted.right {
		return nil, err
	}
	// If the mistake alone does not show on the trigger, no simulation can tell which of the commands it needs.
	for i := len(trigger.Steps) - 2; i >= 0 && wanted.right != wanted.wrong && s.timeouts == 0; i-- {
		smaller := reduce.WithoutCommands(best.Trace, i, i+1)
		if smaller == nil || s.simulatedValues(mistake, smaller, field) != wanted || !s.exercise.Open.Fair(smaller) {
			continue
		}
		run, err := s.runCached(ctx, smaller)
		if err != nil {
			return nil, err
		}
		if lastPrinted(run, field) == printed {
			best = run
		}
	}
	return s.exampleOfLastReply(best, field), nil
}

func lastValue(replies []string, field string) string {
	return trial.FieldValues(replies[len(replies)-1])[field]
}

// lastPrinted returns a field of the reply to the last command, or "" if it cannot be read.
func lastPrinted(run trial.Run, field string) string {
	replies := run.ReadReplies()
	if len(replies) == 0 || len(replies) != len(run.Expected) {
		return ""
	}
	return lastValue(replies, field)
}
