package gen

import (
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// maxCompletionStates bounds the states that all searches for one suite visit together. It matters if the options
// restrict the random traces so much that they miss many mistakes.
const maxCompletionStates = 200_000

// completion searches for short traces that tell apart two programs which print the same on all the selected random traces.
type completion struct {
	generator
	programs   *programs
	statesLeft int
}

// complete adds a trace to s for each pair of programs that s does not separate, if the search finds
// one and Options.Count leaves room. It returns the ids of the pairs of mistakes that no trace of the
// stage separates.
func complete(ctx context.Context, pool *candidatePool, s *selection) (inseparable map[[2]string]bool, err error) {
	c := completion{pool.generator, pool.programs, maxCompletionStates}
	inseparable = map[[2]string]bool{}
	for a := range s.partition {
		for b := a + 1; b < len(s.partition); b++ {
			unexposed := a != correctProgram && s.partition[a] == s.partition[correctProgram]
			if c.options.RandomOnly || c.statesLeft <= 0 || s.partition[a] != s.partition[b] || unexposed {
				continue
			}
			full := c.options.Count > 0 && len(s.traces) >= c.options.Count
			if full && a == correctProgram { // the suite stays incomplete, whatever a search finds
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

// search returns a trace that suits the options and on which the programs a and b print different output, or nil. It sets
// exhausted if it searched every model completely and found no difference. That includes the models that Options.Followers excludes.
// The models are searched one after another, so that a large one does not use up c.statesLeft before a small one is finished.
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

// withExtremeDelays returns the models with only their shortest and longest delay. These have far
// fewer states, and suffice unless a mistake is about an exact time.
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
	const attempts, firstStream = 20, 1 << 62 // so high that no random candidate uses the same random sequence
	random := NewRand(c.options.Seed, firstStream+uint64(number))
	for range attempts {
		if varied := c.separating(scaled(trace, random), a, b); varied != nil {
			return varied
		}
	}
	return c.separating(trace, a, b)
}

// separating returns the trace as a candidate if it suits the options and separates the programs a and b.
func (c *completion) separating(trace *cases.Trace, a, b int) *candidate {
	if trace = c.exercise.Open.Adapt(trace); trace == nil || c.exercise.NewLedger().Begin(&trace.Config) != nil {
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
	return &candidate{description: "found by search, for what the random traces miss", config: draft.Config, commands: draft.commands, outputs: outputs}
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
	factors[reference.Count] = sizeFactor // set only now, because counts in the header are numbers of replicas, and must not be scaled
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
