package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// maxCompletionStates limits the total number of states that a [completion] visits while it searches for traces to add to
// one suite. The limit is relevant when the options restrict the random traces so much that they miss many mistakes, because
// each missed mistake needs a search.
const maxCompletionStates = 200_000

// completion completes a suite of random traces. When two simulated programs, such as the correct one and one with a
// mistake, print the same on all of these traces, it searches for a short trace on which they differ.
type completion struct {
	generator
	programs   *programs
	statesLeft int
}

// complete looks at each pair of simulated programs that print the same on all the traces selected in s. It searches for a
// trace on which they differ, and adds it to s unless the suite already has count traces. It returns the ids of the
// pairs of mistakes for which an exhaustive search found no such trace within the limits of the stage.
func complete(ctx context.Context, pool *candidatePool, s *selection, count int) (map[[2]string]bool, error) {
	c := completion{pool.generator, pool.programs, maxCompletionStates}
	inseparable := map[[2]string]bool{}
	for a := range s.partition {
		for b := a + 1; b < len(s.partition); b++ {
			unexposed := a != correctProgram && s.partition[a] == s.partition[correctProgram]
			if c.options.RandomOnly || c.statesLeft <= 0 || s.partition[a] != s.partition[b] || unexposed {
				continue
			}
			full := count > 0 && len(s.traces) >= count
			// No trace can be added and a mistake is not exposed, so the suite is incomplete whatever further searches would
			// find.
			if full && a == correctProgram {
				return inseparable, nil
			}
			trace, exhausted, err := c.search(ctx, a, b)
			if err != nil {
				return nil, err
			}
			if exhausted && a != correctProgram {
				inseparable[[2]string{c.id(a), c.id(b)}] = true
			}
			if full && !exhausted {
				return inseparable, nil
			}
			if trace == nil {
				continue
			}
			if varied := c.vary(trace, a, b, len(s.traces)); varied != nil {
				s.add(varied)
			}
		}
	}
	return inseparable, nil
}

func (c *completion) mutations(program int) []reference.Mutation {
	if program == correctProgram {
		return nil
	}
	return []reference.Mutation{{Entry: c.options.Mistakes[program-programWith(0)]}}
}

func (c *completion) id(program int) string {
	return c.exercise.Catalogue[c.mutations(program)[0].Entry].ID
}

// search returns a trace that suits the options and on which the programs a and b print different output, or nil if it finds
// none. It tries the bounded models of Exercise.Search one after another, so that a large model does not use up c.statesLeft
// before a small one is finished. exhausted is true if every model was searched completely without finding a difference. To
// establish that, search also visits the models whose number of followers Options.Followers rules out.
func (c *completion) search(ctx context.Context, a, b int) (trace *cases.Trace, exhausted bool, err error) {
	exhausted = true
	for _, model := range slices.Concat(withExtremeDelays(c.exercise.Search), c.exercise.Search) {
		suitable := c.options.Followers == 0 || len(model.Config.Brokers) == 1+c.options.Followers
		if !suitable && !exhausted {
			continue
		}
		s := newSearch(c.exercise.Model, &model, c.mutations(a), c.mutations(b), c.limits)
		_, commands, err := runSearches(ctx, []*search{s}, c.statesLeft, c.options.Commands)
		c.statesLeft -= len(s.nodes)
		if err != nil {
			return nil, false, err
		}
		if commands != nil && suitable {
			return cases.NewTrace(c.exercise.Model, model.Config, commands), false, nil
		}
		exhausted = exhausted && s.frontierSize() == 0
	}
	return nil, exhausted, nil
}

// withExtremeDelays returns copies of the search models in which the delay between two commands is either 0 or the maximum.
// The copies have far fewer states, and are enough to expose any mistake that does not depend on an exact time.
func withExtremeDelays(models []SearchModel) []SearchModel {
	coarse := slices.Clone(models)
	for i, model := range models {
		coarse[i].Commands = func(validator reference.Validator, commands []reference.Command) []reference.Command {
			return slices.DeleteFunc(model.Commands(validator, commands), func(command reference.Command) bool {
				return command.Time != 0 && command.Time != model.Oldest
			})
		}
	}
	return coarse
}

// vary returns a copy of the trace with random ids and numbers, so that students cannot know it in advance. The copy must
// still separate the programs a and b. If no attempt does, vary uses the original trace. It returns nil if that cannot be
// used either, for example because the dialect does not allow it.
func (c *completion) vary(trace *cases.Trace, a, b, number int) *candidate {
	// Random candidates use low stream numbers (see [NewRand]). firstStream is far above them, so that vary gets different
	// random numbers.
	const attempts, firstStream = 20, 1 << 62
	random := NewRand(c.options.Seed, firstStream+uint64(number))
	for range attempts {
		if varied := c.separating(scaled(trace, random), a, b); varied != nil {
			return varied
		}
	}
	return c.separating(trace, a, b)
}

// separating converts the trace to a candidate for the suite. It returns nil if the dialect, the stage or the limit on
// commands does not allow the trace, or if the programs a and b print the same on it.
func (c *completion) separating(trace *cases.Trace, a, b int) *candidate {
	if trace = c.exercise.Open.Adapt(trace); trace == nil || c.exercise.NewValidator().Begin(&trace.Config) != nil {
		return nil
	}
	draft := &Draft{model: c.exercise.Model, limits: c.limits}
	draft.Begin(trace.Config, c.options.Commands)
	draft.ReleaseLastSlot()
	for _, command := range trace.Commands() {
		if !draft.Add(command) {
			return nil
		}
	}
	outputs := c.programs.run(&draft.Config, draft.commands)
	if outputs[a] == outputs[b] {
		return nil
	}
	return &candidate{
		description: "found by search, for what the random traces miss", isFromSearch: true,
		config: draft.Config, commands: draft.commands, outputs: outputs,
	}
}

// scaled returns the trace with other broker ids, and with its times and its offsets each multiplied
// by a random factor.
func scaled(trace *cases.Trace, random Rand) *cases.Trace {
	timeFactor, sizeFactor := int64(random.Between(2, 500)), int64(random.Between(1, 9))
	factors := map[reference.Kind]int64{reference.Millis: timeFactor, reference.Offset: sizeFactor}
	config := trace.Config
	config.Brokers, config.Numbers = slices.Clone(config.Brokers), slices.Clone(config.Numbers)
	id := int64(0)
	for i := range config.Brokers {
		id += int64(random.Between(1, 9))
		config.Brokers[i] = id
	}
	next := 0
	for _, line := range trace.Model.Grammar.Header {
		if line.Args[0].Kind == reference.Brokers {
			continue
		}
		for _, arg := range line.Args {
			config.Numbers[next] *= max(1, factors[arg.Kind])
			next++
		}
	}
	// In a command, a count is a number of records and is scaled like an offset. Its factor is set only after the header has
	// been scaled, because a count there is a number of replicas and must not change.
	factors[reference.Count] = sizeFactor
	commands := trace.Commands()
	for i := range commands {
		commands[i].Time *= timeFactor
		for k, arg := range trace.Model.Grammar.Verbs[commands[i].Verb].Args {
			if commands[i].Args[k] > 0 {
				commands[i].Args[k] *= max(1, factors[arg.Kind])
			}
		}
	}
	return cases.NewTrace(trace.Model, config, commands)
}
