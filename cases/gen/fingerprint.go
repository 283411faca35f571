package gen

import (
	"math"
	"math/bits"
	"slices"

	"isrgrade/reference"
)

// programs holds the simulated programs to compare: first the correct one, then one for each
// mistake in a list.
type programs struct {
	simulators []reference.Simulator
	reply      reference.Reply // reused by every step
}

// correctProgram is the index of the correct program.
const correctProgram = 0

// programWith returns the index of the program that has the given mistake of the list.
func programWith(mistake int) int { return 1 + mistake }

// newPrograms returns the programs for a list of mistakes, given as indices into the catalogue.
func newPrograms(model *reference.Model, entries []int) *programs {
	p := &programs{simulators: []reference.Simulator{model.NewSimulator()}}
	for _, entry := range entries {
		p.simulators = append(p.simulators, model.NewSimulator(reference.Mutation{Entry: entry}))
	}
	return p
}

// firstComparison is the number of lines after which the outputs are first compared. A short trace has fewer.
const firstComparison = 64

// run runs every program on one trace. A program whose first lines already differ from those of all others is not run
// to the end, because the rest cannot change which outputs are equal. That saves most of the time on a long trace.
func (p *programs) run(config *reference.Config, commands []reference.Command) fingerprints {
	all := make([]progress, len(p.simulators))
	running := make([]*progress, len(all))
	for program := range p.simulators {
		all[program] = p.begin(program, config, commands)
		running[program] = &all[program]
	}
	for lines := firstComparison; len(running) > 0; {
		for _, r := range running {
			r.advance(lines, &p.reply)
		}
		for _, r := range running {
			lines = max(lines, 2*r.lines)
		}
		running = stillAlike(running)
	}
	outputs := make(fingerprints, len(all))
	for program := range all {
		outputs[program] = all[program].hash
	}
	return outputs
}

// runOne runs one program to the end of a trace. The result can be compared only with others of runOne.
func (p *programs) runOne(program int, config *reference.Config, commands []reference.Command) fingerprint {
	r := p.begin(program, config, commands)
	r.advance(math.MaxInt, &p.reply)
	return r.hash
}

func (p *programs) begin(program int, config *reference.Config, commands []reference.Command) progress {
	p.simulators[program].Begin(config)
	return progress{simulator: p.simulators[program], rest: commands, hash: fingerprint(len(commands))}
}

// progress is the state of one program on a trace.
type progress struct {
	simulator reference.Simulator
	rest      []reference.Command
	lines     int         // how many it has printed
	hash      fingerprint // of those lines
	prefix    fingerprint // of only as many as [progress.advance] was asked for, since a command may print several
}

// advance runs commands until the program has printed the given number of lines, or the trace ends.
func (r *progress) advance(lines int, reply *reference.Reply) {
	for ; len(r.rest) > 0 && r.lines < lines; r.rest = r.rest[1:] {
		r.simulator.Step(&r.rest[0], reply)
		wanted := min(len(reply.Lines), lines-r.lines)
		r.prefix = r.hash.withLines(reply.Lines[:wanted])
		r.hash = r.prefix.withLines(reply.Lines[wanted:])
		r.lines += len(reply.Lines)
	}
}

// stillAlike returns the programs that have commands left, and have so far printed the same as another one.
func stillAlike(running []*progress) []*progress {
	if !slices.ContainsFunc(running, func(r *progress) bool { return len(r.rest) > 0 }) {
		return nil
	}
	count := map[fingerprint]int{}
	for _, r := range running {
		count[r.prefix]++
	}
	return slices.DeleteFunc(running, func(r *progress) bool { return len(r.rest) == 0 || count[r.prefix] == 1 })
}

// fingerprints holds the fingerprint of each program's output on one trace. They can be compared only with each other.
type fingerprints []fingerprint

// exposes reports whether the program with the given mistake prints wrong output on the trace.
func (f fingerprints) exposes(mistake int) bool { return f[programWith(mistake)] != f[correctProgram] }

// fingerprint is a hash of a program's output. Equal hashes are treated as equal output. A
// collision would hide a real difference, so it can make a suite look weaker than it is, but never
// stronger.
type fingerprint uint64

// withLines returns the hash extended by lines of output.
func (f fingerprint) withLines(lines []reference.Line) fingerprint {
	for i := range lines {
		line := &lines[i]
		f = f.with(uint64(line.Time)).with(uint64(line.Shape)<<32 | uint64(len(line.Values))) // Shape is the kind of line
		for _, value := range line.Values {
			f = f.with(uint64(value))
		}
	}
	return f
}

// with returns the hash extended by one word. Like wyhash, it computes a 128-bit product and XORs
// the two halves. The constants are those of SplitMix64.
func (f fingerprint) with(word uint64) fingerprint {
	high, low := bits.Mul64(uint64(f)*0x9e3779b97f4a7c15^word, 0xbf58476d1ce4e5b9)
	return fingerprint(high ^ low)
}
