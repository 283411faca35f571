package diagnosis

import (
	"strings"

	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// withholds reports whether some output lacks the right reply with the given index: at the time of that reply, it has
// too few of its kind. The reply may come later, or never.
func (s *subject) withholds(output, right []string, reply int) bool {
	time, _, _ := strings.Cut(right[reply], " ")
	kind := trial.KindOfReply(s.exercise.Model, right[reply])
	isAlike := func(line string) bool {
		return strings.HasPrefix(line, time+" ") && trial.KindOfReply(s.exercise.Model, line) == kind
	}
	return len(lists.Filter(output, isAlike)) < len(lists.Filter(right, isAlike))
}

// withheldByAnotherFault returns the kinds of replies that the program withholds mostly where the named mistakes do not
// predict it. A program that wakes no request at all also looks like each mistake that fails to wake a few, and
// even answers at the same deadline, so such a reply is no evidence of those mistakes.
func (s *subject) withheldByAnotherFault(named mistakesearch.Hypothesis) map[string]bool {
	surplus := map[string]int{} // the runs in which it is not predicted, minus those in which it is
	kinds := map[string]bool{}
	for _, run := range s.runs {
		if run.Verdict != result.WrongAnswer || len(run.Replies) < len(run.NormalizedLines) {
			continue
		}
		o := outputs{right: s.Engine().Lines(nil, run.Trace), printed: run.Replies}
		first := o.firstWrong("")
		if first >= len(o.right) || !s.withholds(o.printed, o.right, first) {
			continue
		}
		kind := trial.KindOfReply(s.exercise.Model, o.right[first])
		if s.withholds(s.Engine().Lines(named, run.Trace), o.right, first) {
			surplus[kind]--
		} else {
			surplus[kind]++
		}
		kinds[kind] = surplus[kind] > 0
	}
	return kinds
}
