package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
)

// findings is what is known of a program that failed.
type findings struct {
	// named are the mistakes that it makes, with the spellings that show beside them.
	named diagnosis.Set
	// certain says that it prints exactly what a program with these mistakes prints;
	// same are other sets that print that as well, as far as anybody can tell.
	certain bool
	same    []diagnosis.Set
	// likeness is what it behaves most like where it was found to print otherwise.
	likeness diagnosis.Set
}

// inquiry looks for the mistakes behind a program's answers and asks it further
// questions.
type inquiry struct {
	*Suite
	experimenter *experimenter
	search       diagnosis.Search
	// doubtful says that something besides the rules goes wrong, so that nothing is
	// certain: the program ends badly, or prints what is no reply.
	doubtful bool
	// rounding says that it loses the last digits of large numbers, so that nothing is
	// learnt where there are some.
	rounding bool
	asked    int           // how many windows of short traces were looked at
	began    int           // with how many runs
	nearest  diagnosis.Set // what explained most, when it was looked for last
}

// How much a program is asked.
const (
	mostAsked = 24  // to tell rivals apart
	window    = 400 // short traces that experiments are chosen from at a time
)

// newInquiry begins with the runs of the short cases and of the probes.
func (s *Suite) newInquiry(experimenter *experimenter, runs []caseRun) *inquiry {
	q := &inquiry{Suite: s, experimenter: experimenter}
	q.search = diagnosis.Search{Track: s.known.track(), Reach: diagnosis.Hasty}
	if q.rounding = roundsNumbers(runs); q.rounding {
		q.doubtful, runs = true, withSmallNumbers(runs)
	}
	for i := range runs {
		q.keep(&runs[i])
	}
	q.began = len(runs)
	return q
}

// explain looks for a set that explains everything, and all that the program is asked about it;
// found says that it is known what to name, be it nothing. Each set that falls leaves a run
// behind that it does not explain.
func (q *inquiry) explain(ctx context.Context) (what findings, found bool, err error) {
	for {
		best := q.search.Best()
		if q.nearest = best[0].Set; !best[0].Exact() || q.search.HasUnlisted(q.nearest) && q.experimenter.spent() {
			return findings{}, false, nil
		}
		if len(q.nearest) == 0 {
			return findings{}, true, nil
		}
		sets, err := q.verify(ctx, q.contenders(best))
		switch {
		case err != nil:
			return findings{}, false, err
		case len(sets) == 0:
		case q.search.HasUnlisted(sets[0]):
			return q.readings(sets), true, nil
		default:
			return findings{named: sets[0], certain: !q.doubtful, same: q.otherwise(sets)}, true, nil
		}
	}
}

// contenders gives the sets of the explanations, first those of mistakes alone.
func (q *inquiry) contenders(exact []diagnosis.Explanation) []diagnosis.Set {
	var listed, others []diagnosis.Set
	for _, one := range exact {
		if q.search.HasUnlisted(one.Set) {
			others = append(others, one.Set)
		} else {
			listed = append(listed, one.Set)
		}
	}
	return append(listed, others...)
}

// answersSomething says that a wrong answer was given by a program that ended well.
func answersSomething(runs []caseRun) bool {
	return slices.ContainsFunc(runs, func(r caseRun) bool { return r.verdict == WrongAnswer && len(r.replies) > 0 })
}

// runOf gives a run as a search sees it.
func runOf(run *caseRun) diagnosis.Run {
	return diagnosis.Run{Trace: run.Trace, Printed: run.replies, Cut: endedBadly(*run)}
}

// keep takes a run as evidence.
func (q *inquiry) keep(run *caseRun) {
	q.search.Runs = append(q.search.Runs, runOf(run))
	q.doubtful = q.doubtful || endedBadly(*run) || len(run.replies) < len(run.canonical) || run.repeating != ""
}

// otherwise gives those of the sets of mistakes alone that do not have the first one's.
func (q *inquiry) otherwise(sets []diagnosis.Set) []diagnosis.Set {
	var others []diagnosis.Set
	for _, set := range sets[1:] {
		known := func(other diagnosis.Set) bool { return q.search.Faults(other).SameEntries(q.search.Faults(set)) }
		if !known(sets[0]) && !q.search.HasUnlisted(set) && !slices.ContainsFunc(others, known) {
			others = append(others, set)
		}
	}
	return others
}

// keepRight runs the program on the traces and keeps the sets that print the same.
func (q *inquiry) keepRight(ctx context.Context, sets []diagnosis.Set, traces []*cases.Trace) ([]diagnosis.Set, error) {
	runs, err := q.ask(ctx, traces)
	if err != nil {
		return nil, err
	}
	asked := diagnosis.Search{Track: q.search.Track, Runs: runs}
	return slices.DeleteFunc(slices.Clone(sets), func(set diagnosis.Set) bool { return !asked.ExplainsAll(set) }), nil
}

// ask runs the program on those of the traces that it was not asked yet, and takes what it
// prints as evidence.
func (q *inquiry) ask(ctx context.Context, traces []*cases.Trace) ([]diagnosis.Run, error) {
	var asked []suiteCase
	for _, trace := range traces {
		if !slices.ContainsFunc(q.search.Runs, func(run diagnosis.Run) bool { return run.Trace == trace }) {
			asked = append(asked, q.known.caseOf(trace))
		}
	}
	runs, err := q.experimenter.tryCases(ctx, asked)
	if err != nil {
		return nil, err
	}
	if q.rounding {
		runs = withSmallNumbers(runs)
	}
	from := len(q.search.Runs)
	for i := range runs {
		q.keep(&runs[i])
	}
	return q.search.Runs[from:], nil
}

// nextWindow gives some of the short traces to choose experiments from, others each
// time.
func (q *inquiry) nextWindow() []*cases.Trace {
	from := q.asked * window % shortTraces
	q.asked++
	return q.known.short(from, from+window)
}
