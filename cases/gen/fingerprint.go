package gen

import (
	"math/bits"

	"isrgrade/reference"
)

// fingerprint is a hash of a program's output. Equal hashes are treated as equal output. A
// collision would hide a real difference, so it can make a suite look weaker than it is, but never
// stronger.
type fingerprint uint64

// programs holds the simulated programs to compare: first the correct one, then one for each
// mistake.
type programs struct {
	players []reference.Simulator
	reply   reference.Reply // reused by every step
}

func newPrograms(model *reference.Model, entries []int) *programs {
	p := &programs{players: []reference.Simulator{model.NewPlayer()}}
	for _, entry := range entries {
		p.players = append(p.players, model.NewPlayer(reference.Mutation{Entry: entry}))
	}
	return p
}

// The constant right is the index of the correct program in programs.players and in lists of
// fingerprints.
const right = 0

// prints runs every program on one trace and returns the fingerprints of their outputs.
func (p *programs) prints(c *reference.Config, commands []reference.Command) []fingerprint {
	prints := make([]fingerprint, len(p.players))
	for i := range p.players {
		prints[i] = p.printsOf(p.players[i], c, commands)
	}
	return prints
}

func (p *programs) printsOf(player reference.Simulator, c *reference.Config, commands []reference.Command) fingerprint {
	hash := fingerprint(len(commands))
	player.Begin(c)
	for i := range commands {
		player.Step(&commands[i], &p.reply)
		for k := range p.reply.Lines {
			hash = hash.withLine(&p.reply.Lines[k])
		}
	}
	return hash
}

func (f fingerprint) withLine(line *reference.Line) fingerprint {
	f = f.with(uint64(line.Time)).with(uint64(line.Shape)<<32 | uint64(len(line.Values)))
	for _, value := range line.Values {
		f = f.with(uint64(value))
	}
	return f
}

// with returns the hash extended by one word. Like wyhash, it computes a 128-bit product and XORs
// the two halves.
func (f fingerprint) with(word uint64) fingerprint {
	high, low := bits.Mul64(uint64(f)*0x9e3779b97f4a7c15^word, 0xbf58476d1ce4e5b9)
	return fingerprint(high ^ low)
}
