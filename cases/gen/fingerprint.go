package gen

import (
	"math/bits"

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

// run runs every program on one trace.
func (p *programs) run(config *reference.Config, commands []reference.Command) fingerprints {
	outputs := make(fingerprints, len(p.simulators))
	for program, simulator := range p.simulators {
		hash := fingerprint(len(commands))
		simulator.Begin(config)
		for i := range commands {
			simulator.Step(&commands[i], &p.reply)
			hash = hash.withLines(p.reply.Lines)
		}
		outputs[program] = hash
	}
	return outputs
}

// fingerprints holds the fingerprint of each program's output on one trace.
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
