package kafka

import (
	"context"
	"runtime"
	"strings"
	"sync"
)

// SearchWalks computes the contents of exam_walks.txt. For each state of the exam's models, that
// file lists walks: short sequences of commands whose replies reveal whether a program is really in
// that state. The search takes minutes.
func SearchWalks(ctx context.Context) (string, error) {
	var file strings.Builder
	for _, w := range examModels() {
		g, err := w.explore(ctx)
		if err != nil {
			return "", err
		}
		file.WriteString("world " + w.name + "\n" + strings.Join(g.searchWalks(1), ""))
	}
	return file.String(), nil
}

// searchWalks returns one line of exam_walks.txt for each state of the graph. So that tests can
// check a sample, it searches only the states whose index is a multiple of the argument, and leaves
// the other lines empty.
func (g *graph) searchWalks(every int) []string {
	lines := make([]string, len(g.Nodes))
	numbers := make(chan int)
	var searches sync.WaitGroup
	for range runtime.GOMAXPROCS(0) {
		searches.Go(func() {
			for number := range numbers {
				lines[number] = writeWalks(g.world.planWalks(g.Nodes[number]))
			}
		})
	}
	for number := 0; number < len(lines); number += every {
		numbers <- number
	}
	close(numbers)
	searches.Wait()
	return lines
}

func writeWalks(walks []walk) string {
	var words []string
	for _, moves := range walks {
		var letters []byte
		for _, move := range moves {
			letters = append(letters, firstLetter+byte(move))
		}
		if len(moves) == 0 {
			letters = []byte(noMoves)
		}
		words = append(words, string(letters))
	}
	return strings.Join(words, " ") + "\n"
}
