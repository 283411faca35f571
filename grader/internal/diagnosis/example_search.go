package diagnosis

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/grader/internal/analysis/reduce"
	"isrgrade/grader/internal/trial"
	"isrgrade/grader/mistakesearch"
	"isrgrade/grader/result"
	"isrgrade/internal/lists"
)

// checkExamples makes sure that the example of each named mistake shows it; see [exampleCheck]. If one does not, it
// looks for another, and otherwise the report leaves the mistake out. Its runs are outside the budget, so that check
// and batch agree.
func (s *subject) checkExamples(ctx context.Context, d *Diagnosis) error {
	if !slices.ContainsFunc(d.Mistakes, hasExample) || !s.begin(ctx, "check of examples") {
		return nil
	}
	defer s.leaveBudget()()
	for i, claim := range d.Mistakes {
		if !hasExample(claim) {
			continue
		}
		search, err := s.newExampleSearch(ctx, d, claim)
		if err != nil {
			return err
		}
		example, err := search.checked(ctx, claim.Counterexample)
		if err != nil {
			return err
		}
		if example != claim.Counterexample {
			setTrace(&d.Mistakes[i], example)
		}
	}
	d.dropUnshownEffects()
	return nil
}

func hasExample(claim result.Claim) bool { return claim.Counterexample != nil }

// dropUnshownEffects removes the mistakes whose only evidence was an example that has failed the check.
func (d *Diagnosis) dropUnshownEffects() {
	isUnshown := func(claim result.Claim) bool { return claim.ByEffect && !claim.IsShown() }
	for _, claim := range lists.Filter(d.Mistakes, isUnshown) {
		for i, rule := range d.Rules {
			if slices.Contains(rule.Faults, claim.ID) {
				d.Rules[i].Faults = nil
			}
		}
		for i, behavior := range d.Behavior {
			if behavior.Mistake == claim.ID {
				d.Behavior[i].Mistake = ""
			}
		}
	}
	d.Mistakes = slices.DeleteFunc(d.Mistakes, isUnshown)
}

// maxExampleRuns limits the runs for finding a better example of one mistake, and again those for shortening it.
const maxExampleRuns = 60

// An exampleSearch looks for the run that shows one mistake most clearly.
type exampleSearch struct {
	exampleCheck
	others mistakesearch.Hypothesis // the program's other mistakes
	seeds  []*cases.Trace           // traces on which the mistake often shows
}

// A sighting is a reply that shows a mistake. In the zero value, none does.
type sighting struct {
	mark
	clarity clarity
	run     trial.Run
}

func (s *subject) newExampleSearch(ctx context.Context, d *Diagnosis, claim result.Claim) (exampleSearch, error) {
	search := exampleSearch{subject: s, others: s.shownMistakes(d)}
	if judge := s.exercise.Judge; judge != nil {
		for i, effect := range judge.Effects {
			if effect.ID == claim.ID {
				search.effect = &judge.Effects[i]
				search.seeds = effect.Traces(&s.exercise.Track)
			}
		}
	}
	if claim.ByEffect {
		return search, nil
	}
	own := s.mutationOf(claim)
	search.forms = []mistakesearch.Mutation{own}
	search.others = search.others.Except(search.forms)
	if !d.coverage.isExact() && !claim.Proven {
		search.withheld = s.withheldByAnotherFault(d.named)
	}
	plain := mistakesearch.Mutation{Entry: own.Entry}
	usual, err := s.Engine().Example(ctx, plain)
	if err != nil || usual.Trace == nil {
		return search, err
	}
	search.seeds = append(search.seeds, usual.Trace)
	// A variant may add a side effect that the description of the mistake does not mention. The example must then show
	// what is described.
	metadata := s.exercise.Metadata(own.Entry)
	sharesText := own != plain && metadata.DescribeVariant(own.Variant) == metadata.Does
	ownProgram, plainProgram := s.Engine().Program(search.forms), s.Engine().Program(mistakesearch.Hypothesis{plain})
	if sharesText && !mistakesearch.Differ(ownProgram, plainProgram, usual.Trace) {
		search.forms = append(search.forms, plain)
	}
	return search, nil
}

// checked returns the example itself if none is known to be clearer, or a clearer one, or nil if none shows the
// mistake.
func (e exampleSearch) checked(ctx context.Context, example *result.Counterexample) (*result.Counterexample, error) {
	c, err := e.CounterexampleCase(example)
	if err != nil {
		return nil, err
	}
	run, err := e.runCached(ctx, c.Trace)
	if err != nil {
		return nil, err
	}
	o := e.outputsOf(run)
	given := e.clarityAt(o, e.markOf(example, o))
	if given == firstWrongReply {
		return example, nil
	}
	best, err := e.clearest(ctx, c.Trace)
	switch {
	case err != nil || max(given, best.clarity) < afterOtherField:
		return nil, err
	case best.clarity > given:
		o = e.outputsOf(best.run)
		if !slices.Equal(o.printed, best.run.Replies) {
			best.run = best.run.AsRead()
		}
		example = exampleAt(&best.run, best.reply, e.exercise.Word(best.label))
	}
	if first := o.firstWrong(""); first < example.Line-1 && example.Difference != nil {
		example.Difference.EarlierLine = first + 1
	}
	return example, nil
}

// clearest returns the best sighting on the trace of a rejected example, or on another one.
func (e exampleSearch) clearest(ctx context.Context, rejected *cases.Trace) (best sighting, err error) {
	traces := e.candidates(rejected)
	for _, trace := range traces[:min(len(traces), maxExampleRuns)] {
		found, err := e.try(ctx, trace)
		if err != nil {
			return best, err
		}
		if found.clarity > best.clarity {
			best = found
		}
		if best.clarity == firstWrongReply {
			return e.shortened(ctx, best)
		}
	}
	for _, run := range e.usableRuns {
		if !run.Hidden && run.Failed() && e.exercise.Open.Fair(run.Trace) {
			best = slices.MaxFunc([]sighting{best, e.sightingIn(run)}, compareSightings)
		}
	}
	if best.clarity == unrelated {
		return best, nil
	}
	return e.shortened(ctx, best)
}

// compareSightings returns a positive number if a is clearer than b, or as clear and earlier.
func compareSightings(a, b sighting) int { return cmp.Or(int(a.clarity-b.clarity), b.reply-a.reply) }

// candidates returns the traces to try, the most readable first.
func (e exampleSearch) candidates(rejected *cases.Trace) []*cases.Trace {
	traces := []*cases.Trace{rejected}
	for _, seed := range e.seeds {
		if seed = e.exercise.Open.Adapt(seed); seed == nil {
			continue
		}
		if e.forms != nil && e.Engine().Shows(e.forms[:1], seed) {
			traces = append(traces, mistakesearch.WithDistinctNumbers(e.exercise, e.forms[len(e.forms)-1], seed))
		}
		traces = append(traces, seed)
	}
	// Another fault that shifts a number often leaves its smallest value alone.
	for _, number := range reduce.Numbers(rejected) {
		traces = append(traces, number.With(rejected, number.Min))
	}
	traces = append(traces, reduce.Variations(rejected)...)
	return lists.Filter(traces, func(trace *cases.Trace) bool { return trace != nil && e.exercise.Open.Fair(trace) })
}

// try runs the program on a trace, unless the mistake cannot show there or the program is too slow.
func (e exampleSearch) try(ctx context.Context, trace *cases.Trace) (sighting, error) {
	if e.timeouts >= maxTimeouts || e.effect == nil && !e.Engine().Shows(e.forms[:1], trace) {
		return sighting{}, nil
	}
	run, err := e.runCached(ctx, trace)
	if err != nil {
		return sighting{}, err
	}
	return e.sightingIn(run), nil
}

// sightingIn returns the reply of a run that shows the mistake most clearly, and that the other mistakes do not
// explain.
func (e exampleSearch) sightingIn(run trial.Run) (best sighting) {
	if run.Verdict != result.WrongAnswer {
		return best
	}
	o, byOthers := e.outputsOf(run), e.Engine().Lines(e.others, run.Trace)
	first := o.firstWrong("")
	for reply := first; reply <= len(o.right) && best.clarity < afterOtherField; reply++ {
		labels := o.wrongFields(reply)
		if labels == nil && reply == first {
			labels = []string{""}
		}
		for _, label := range labels {
			m := mark{reply, label}
			if found := e.clarityAt(o, m); found > best.clarity && m.valueIn(byOthers) != m.valueIn(o.printed) {
				best = sighting{m, found, run}
			}
		}
	}
	return best
}

// shortened drops ever smaller groups of commands from the trace of a sighting, as long as it becomes no less clear.
// That often removes the commands at which another fault shows.
func (e exampleSearch) shortened(ctx context.Context, best sighting) (sighting, error) {
	runsLeft := maxExampleRuns
	drop := func(from, to int) error {
		smaller := reduce.WithoutCommands(best.run.Trace, from, to)
		if smaller == nil || runsLeft == 0 || !e.exercise.Open.Fair(smaller) {
			return nil
		}
		runsLeft--
		found, err := e.try(ctx, smaller)
		if found.clarity >= best.clarity {
			best = found
		}
		return err
	}
	err := drop(best.run.CommandOf(best.reply)+1, len(best.run.Trace.Steps))
	for size := len(best.run.Trace.Steps) / 2; size > 0 && err == nil; size /= 2 {
		for end := len(best.run.Trace.Steps) - 1; end > 0 && err == nil; end -= size {
			end = min(end, len(best.run.Trace.Steps)-1)
			err = drop(max(0, end-size), end)
		}
	}
	return best, err
}
