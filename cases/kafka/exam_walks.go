package kafka

import (
	"context"
	_ "embed"
	"fmt"
	"runtime"
	"strings"
	"sync"
)

// A walk is a short sequence of commands whose replies reveal whether a program is really in the
// state that it should be in. In the terms of conformance testing, it is a separating sequence. Each
// element is a move: an index into the list that [examModel.moves] returns for the state reached so
// far.
type walk []int

// walksFile stores the exam's walks, because the search for them (exam_plan.go) takes minutes. It has
// a section for each [examModel]. A section has one line for each state, in the order of the state
// graph, which lists that state's walks separated by spaces.
//
//go:embed exam_walks.txt
var walksFile string

// The syntax of walksFile.
const (
	sectionPrefix = "world " // followed by the model's name
	// The move with index i is written as the single character firstMoveChar+i.
	firstMoveChar = '0'
	emptyWalk     = "-"
)

// loadWalks returns the stored walks of each state of the model's graph. It fails if the file is out
// of date.
func (m *examModel) loadWalks(g *graph) ([][]walk, error) {
	_, rest, _ := strings.Cut(walksFile, sectionPrefix+m.name+"\n")
	section, _, _ := strings.Cut(rest, sectionPrefix)
	var walks [][]walk
	for line := range strings.Lines(section) {
		walks = append(walks, parseWalks(line))
	}
	if len(walks) != len(g.Nodes) {
		return nil, fmt.Errorf("the world %s has %d states and walks for %d; run `make generate-walks`",
			m.name, len(g.Nodes), len(walks))
	}
	return walks, nil
}

// SearchWalks computes the contents of exam_walks.txt. For each state of the exam's models, that
// file lists walks: short sequences of commands whose replies reveal whether a program is really in
// that state. The search takes minutes.
func SearchWalks(ctx context.Context) (string, error) {
	var file strings.Builder
	for _, m := range examModels() {
		g, err := m.explore(ctx)
		if err != nil {
			return "", err
		}
		file.WriteString(sectionPrefix + m.name + "\n" + strings.Join(m.searchWalks(g.Nodes), ""))
	}
	return file.String(), nil
}

// searchWalks returns the line of walksFile for each of the states. It searches them in parallel.
func (m *examModel) searchWalks(states []timedState) []string {
	lines := make([]string, len(states))
	indices := make(chan int)
	var workers sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for i := range indices {
				lines[i] = formatWalks(m.planWalks(states[i]))
			}
		})
	}
	for i := range states {
		indices <- i
	}
	close(indices)
	workers.Wait()
	return lines
}

func parseWalks(line string) []walk {
	var walks []walk
	for word := range strings.FieldsSeq(line) {
		var w walk
		for _, char := range strings.TrimPrefix(word, emptyWalk) {
			w = append(w, int(char-firstMoveChar))
		}
		walks = append(walks, w)
	}
	return walks
}

func formatWalks(walks []walk) string {
	var words []string
	for _, w := range walks {
		var word []byte
		for _, move := range w {
			word = append(word, firstMoveChar+byte(move))
		}
		if len(w) == 0 {
			word = []byte(emptyWalk)
		}
		words = append(words, string(word))
	}
	return strings.Join(words, " ") + "\n"
}
