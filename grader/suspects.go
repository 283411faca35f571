package grader

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/diagnosis"
)

// What a suspect is tested by.
const (
	experiments = 24 // for each
	confirmed   = 4  // of them at least must speak for it
	rounds      = 4  // of suspicion
	// A suspect is named if no run is what it would be without it, at most one for so
	// many that speak for it is something else still (disturbed), and no more speak for a
	// rival than for it. One for very many may be what it would be without it (seldom) if
	// none is something else and each rival was told from it: a fault that nobody knows
	// can hide the mistake. Stricter numbers lose true names and no fewer false ones.
	disturbed = 6
	seldom    = 40
	// A suspect may only make up for an unlisted rule that is wrong. So many runs must speak for
	// it for each that contradicts the rule.
	outweighs = 3
)

// suspect looks for mistakes in a program that a hasty search did not explain. Rules that nobody
// is known to write compete with the mistakes here, so that what only resembles one is not named.
// What explains most is a suspicion: the program is asked about each new member, and the search
// goes on with the answers. Nothing is named before all are in.
func (q *inquiry) suspect(ctx context.Context) (findings, error) {
	if found, explained, err := q.explainOtherwise(ctx); explained || err != nil {
		return found, err
	}
	var tested []diagnosis.Made
	for range rounds {
		suspects := slices.DeleteFunc(q.nameable(q.nearest), func(m diagnosis.Made) bool { return slices.Contains(tested, m) && !q.undecided(m) })
		if len(suspects) == 0 || q.experimenter.spent() {
			break
		}
		if err := q.test(ctx, q.nearest, suspects); err != nil {
			return findings{}, err
		}
		tested = append(tested, suspects...)
		if found, explained, err := q.explain(ctx); explained || err != nil {
			return found, err
		}
	}
	named := slices.DeleteFunc(q.nameable(q.nearest), func(m diagnosis.Made) bool { return !q.confirms(q.nearest, m) })
	return findings{named: q.spelledAs(q.nearest, named), likeness: q.nearest}, nil
}

// undecided says of a suspect that one run speaks against it and many for it, but too few so far to
// know whether that is seldom.
func (q *inquiry) undecided(suspect diagnosis.Made) bool {
	e := q.search.Shown(q.nearest, slices.Index(q.nearest, suspect), q.search.Runs)
	return e.Against == 1 && e.Neither == 0 && e.For >= seldom/2 && e.For < seldom
}

// explainOtherwise tries an unlisted rule, which most such programs need, before the dear search
// for mistakes that hide each other, and then once more beside what that found.
func (q *inquiry) explainOtherwise(ctx context.Context) (what findings, found bool, err error) {
	for _, q.search.Reach = range []diagnosis.Reach{diagnosis.WithUnlisted, diagnosis.Thorough, diagnosis.WithUnlisted} {
		if what, found, err = q.explain(ctx); found || err != nil {
			break
		}
	}
	return what, found, err
}

// test asks the program about the suspects of a set.
func (q *inquiry) test(ctx context.Context, set diagnosis.Set, suspects []diagnosis.Made) error {
	var all []*cases.Trace
	traces := q.nextWindow()
	for i, made := range set {
		if slices.Contains(suspects, made) {
			all = append(all, q.search.Experiments(set, i, traces, experiments)...)
		}
	}
	_, err := q.ask(ctx, all)
	return err
}

// confirms says that enough of the runs that were made since speak for a member of a set, and
// little of all runs against it.
func (q *inquiry) confirms(set diagnosis.Set, suspect diagnosis.Made) bool {
	i := slices.Index(set, suspect)
	if q.search.Shown(set, i, q.search.Runs[q.began:]).For < confirmed {
		return false
	}
	evidence := q.search.Weigh(set, i, q.search.Runs)
	return convinces(evidence) && evidence[0].For >= outweighs*q.againstUnlisted(set)
}

// againstUnlisted counts the runs that contradict the unlisted rule of a set; 0 where it has none.
func (q *inquiry) againstUnlisted(set diagnosis.Set) int {
	if !q.search.HasUnlisted(set) {
		return 0
	}
	rule := set.Beyond(q.search.Listed(set))
	return q.search.Shown(set, slices.Index(set, rule), q.search.Runs).Against
}

// convinces says whether a suspect may be named, see disturbed. The evidence is first that
// against a program without it.
func convinces(evidence []diagnosis.Evidence) bool {
	alone, rivals := evidence[0], evidence[1:]
	asLikely := func(rival diagnosis.Evidence) bool {
		return rival.Against > rival.For || rival.For == 0 && rival.Neither > 0
	}
	untold := func(rival diagnosis.Evidence) bool { return rival.For == 0 && !rival.SameMistake }
	switch {
	case slices.ContainsFunc(rivals, asLikely):
		return false
	case alone.Against == 0:
		return alone.Neither*disturbed <= alone.For
	default:
		return alone.Against*seldom <= alone.For && alone.Neither == 0 && !slices.ContainsFunc(rivals, untold)
	}
}
