package kafka

import (
	_ "embed"
	"fmt"
	"strings"
)

// walksFile holds the precomputed walks of the exam. A walk is a short sequence of commands whose
// replies reveal whether a program is really in the state that it should be in. The file has a
// section for each [examModel]. A section has one line for each state, in the order of the state
// graph, which lists the walks for that state. [SearchWalks] generates the file.
//
//go:embed exam_walks.txt
var walksFile string

// In the file, each command of a walk is one character: firstLetter plus the command's index. An
// empty walk is written as the string noMoves.
const (
	firstLetter = '0'
	noMoves     = "-"
)

// walk is a sequence of commands. Each element is an index into the list that examModel.moves
// returns for the state reached so far.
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
