package kafka

import (
	_ "embed"
	"fmt"
	"strings"
)

// walksFile has a section for each model and a line for each state, in order of
// discovery. A line lists the walks that expose a wrong hidden state there. See
// SearchWalks.
//
//go:embed exam_walks.txt
var walksFile string

// A walk is written as one letter per move, with firstLetter for move 0. An empty walk is
// written as noMoves.
const (
	firstLetter = '0'
	noMoves     = "-"
)

// walk is a sequence of moves. Each is an index into the moves of the state at that
// point.
type walk []int

// walksOf returns the stored walks of each state. It fails if the file is out of date.
func (w *examModel) walksOf(g *graph) ([][]walk, error) {
	_, rest, _ := strings.Cut(walksFile, "world "+w.name+"\n")
	lines, _, _ := strings.Cut(rest, "world ")
	var all [][]walk
	for line := range strings.Lines(lines) {
		all = append(all, readWalks(line))
	}
	if len(all) != len(g.Nodes) {
		return nil, fmt.Errorf("the world %s has %d states and walks for %d; run `make generate-walks`",
			w.name, len(g.Nodes), len(all))
	}
	return all, nil
}

func readWalks(line string) []walk {
	var walks []walk
	for _, letters := range strings.Fields(line) {
		var moves walk
		for _, letter := range strings.TrimPrefix(letters, noMoves) {
			moves = append(moves, int(letter-firstLetter))
		}
		walks = append(walks, moves)
	}
	return walks
}
