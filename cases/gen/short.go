package gen

import (
	"cmp"
	"context"
	"slices"

	"isrgrade/cases"
	"isrgrade/reference"
)

// This file finds short traces: it takes long random ones, and removes the commands that the mistakes do not need. That
// serves Options.Focused, and a limit on commands under which no random trace exposes a mistake.

// focusedCount is the number of traces of a focused suite without a count. Many more would move the points of the
// other mistakes that show in the same stage.
const focusedCount = 5

func focusedSuite(ctx context.Context, pool *candidatePool) (Result, error) {
	searched := &selection{numMistakes: len(pool.generator.options.Mistakes)}
	searched.reset()
	if _, err := complete(ctx, pool, searched, len(pool.generator.options.Mistakes)); err != nil {
		return Result{}, err
	}
	selected := &selection{numMistakes: searched.numMistakes}
	selected.reset()
	err := addShort(ctx, pool, selected, searched.traces, cmp.Or(pool.generator.options.Count, focusedCount))
	result := resultOf(pool, selected, nil)
	result.Unseparated = nil
	return result, err
}

// addShort adds short traces to s until it has count of them, or no further one is found. Where random traces fail, it
// takes the traces in searched with other numbers.
func addShort(ctx context.Context, pool *candidatePool, s *selection, searched []*candidate, count int) error {
	c := completion{generator: pool.generator, programs: pool.programs}
	missing := count - len(s.traces)
	if missing <= 0 || c.options.RandomOnly {
		return nil
	}
	found, err := c.shortTraces(ctx, s.traces, searched, missing)
	if err != nil {
		return err
	}
	chosen, err := c.balanced(found, missing)
	for _, short := range chosen {
		s.add(short)
	}
	return err
}

// shortTraces returns more than the wanted number of traces, so that there is a choice. All differ from each other, and
// from the selected ones.
func (c *completion) shortTraces(
	ctx context.Context, selected, searched []*candidate, wanted int,
) (found []*candidate, err error) {
	const spare = 200
	long := c.generator
	long.options.Commands = max(MaxCommands, c.options.Commands)
	inputs := map[string]bool{}
	for _, old := range selected {
		inputs[string(c.traceOf(old).Input())] = true
	}
	for number := 0; number < maxPoolSize+4*wanted && len(found) < wanted+spare && ctx.Err() == nil; number++ {
		short := c.shortened(long.generate(number))
		if short == nil && len(searched) > 0 {
			short = c.withOtherNumbers(searched[number%len(searched)], number)
		}
		if short != nil && c.hasReply(short) && !inputs[string(c.traceOf(short).Input())] {
			inputs[string(c.traceOf(short).Input())] = true
			found = append(found, short)
		}
	}
	return found, ctx.Err()
}

func (c *completion) withOtherNumbers(original *candidate, number int) *candidate {
	exposed := c.exposedBy(original.outputs)
	if len(exposed) == 0 {
		return nil
	}
	return c.vary(c.traceOf(original), correctProgram, exposed[0], maxCountOption+number)
}

func (c *completion) traceOf(of *candidate) *cases.Trace {
	return cases.NewTrace(c.exercise.Model, of.config, of.commands)
}

// hasReply reports whether a program must print something to pass the trace.
func (c *completion) hasReply(trace *candidate) bool {
	return len(c.traceOf(trace).WithReplies().Output()) > 0
}

// exposedBy returns the programs whose output differs from the right one.
func (c *completion) exposedBy(outputs fingerprints) (programs []int) {
	for mistake := range c.options.Mistakes {
		if outputs.exposes(mistake) {
			programs = append(programs, programWith(mistake))
		}
	}
	return programs
}

// shortened removes commands from a random trace for as long as it exposes the same mistakes. It returns nil if the
// trace exposes none, or is still too long.
func (c *completion) shortened(long candidate) *candidate {
	exposed := c.exposedBy(c.programs.run(&long.config, long.commands))
	if len(exposed) == 0 {
		return nil
	}
	keepsExposing := func(commands []reference.Command) bool {
		draft := &Draft{model: c.exercise.Model, limits: c.limits}
		draft.Begin(long.config, len(commands))
		draft.ReleaseLastSlot()
		isRefused := func(command reference.Command) bool { return !draft.Add(command) }
		if len(commands) == 0 || slices.ContainsFunc(commands, isRefused) {
			return false
		}
		right := c.programs.runOne(correctProgram, &long.config, commands)
		isMissed := func(program int) bool { return c.programs.runOne(program, &long.config, commands) == right }
		return !slices.ContainsFunc(exposed, isMissed) &&
			c.hasReply(&candidate{config: long.config, commands: commands})
	}
	// A command often depends on an earlier one, so the later ones go first.
	for before := 0; before != len(long.commands); {
		before = len(long.commands)
		for at := before - 1; at >= 0; at-- {
			if fewer := slices.Concat(long.commands[:at], long.commands[at+1:]); keepsExposing(fewer) {
				long.commands = fewer
			}
		}
	}
	short := c.separating(c.traceOf(&long), correctProgram, exposed[0])
	if short != nil {
		short.description = "a random trace without the commands that its mistakes do not need"
	}
	return short
}
