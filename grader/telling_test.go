package grader

import (
	"bytes"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference"
)

// Of the traces among which the telling ones are chosen, and of those that they are held
// against.
const (
	examSlices    = 20
	sliceCommands = 2_000
	chanceTraces  = 60
	longCommands  = 1_000
	mostTelling   = 8
)

// possiblyTelling gives beginnings of the exam's traces, and some of chance.
func possiblyTelling(t *testing.T, k *knowledge) []*cases.Trace {
	t.Helper()
	exam, err := gen.NewExam(t.Context(), k.exercise)
	if err != nil {
		t.Fatal(err)
	}
	var all []*cases.Trace
	for i := 0; i < len(exam.Cases); i += 1 + len(exam.Cases)/examSlices {
		all = append(all, beginningOf(exam.Cases[i].Trace))
	}
	return append(all, k.invent(nil, freshSeed+4, chanceTraces, longCommands)...)
}

func beginningOf(trace *cases.Trace) *cases.Trace {
	var commands []reference.Command
	for i := range trace.Steps[:min(sliceCommands, len(trace.Steps))] {
		commands = append(commands, trace.Steps[i].Command)
	}
	return cases.NewTrace(trace.Model, trace.Config, commands)
}

// tells says for each of the traces whether two sets print otherwise on it.
type tells []bool

// neighboursTold gives, for sets of one to four mistakes, which of the traces tell each of
// their neighbours from them that the cases and probes do not; those that none does are
// left out.
func neighboursTold(t *testing.T, suite *Suite, seed uint64, sets int, traces []*cases.Trace) []tells {
	t.Helper()
	var all []tells
	random := rand.New(rand.NewPCG(seed, 19))
	for n := range sets {
		set := randomSet(random, suite.known.track(), 1+n%4, func(int) bool { return true })
		q := inquiryInto(t, suite, set)
		lines := make([][]string, len(traces))
		for i, trace := range traces {
			lines[i] = q.search.Lines(set, trace)
		}
		for _, neighbour := range q.search.Neighbours(set, every) {
			program, told := q.search.Program(neighbour), make(tells, len(traces))
			for i, trace := range traces {
				told[i] = !prints(program, trace, lines[i])
			}
			if slices.Contains(told, true) {
				all = append(all, told)
			}
		}
	}
	return all
}

// mostTold chooses one trace after the other, each time the one that tells the most of the
// neighbours that are left.
func mostTold(all []tells, traces []*cases.Trace) []*cases.Trace {
	var chosen []*cases.Trace
	for len(chosen) < mostTelling && len(all) > 0 {
		best, most := 0, 0
		for i := range traces {
			told := 0
			for _, one := range all {
				if one[i] {
					told++
				}
			}
			if told > most {
				best, most = i, told
			}
		}
		chosen = append(chosen, traces[best])
		all = slices.DeleteFunc(all, func(one tells) bool { return one[best] })
	}
	return chosen
}

// The few traces that every program is asked about tell at least as many sets from their
// neighbours as four times as many traces of chance do: sets that they were not chosen for.
func TestTheTellingTracesTellSetsFromTheirNeighbours(t *testing.T) {
	if testing.Short() {
		t.Skip("each set is held against its neighbours on many long traces")
	}
	forEachTrack(t, func(t *testing.T, suite *Suite) {
		if *update {
			possible := possiblyTelling(t, suite.known)
			chosen := mostTold(neighboursTold(t, suite, 1, 40, possible), possible)
			writeTraces(t, filepath.FromSlash(tellingFile(suite.exercise)), chosen)
			return
		}
		telling, err := suite.known.telling()
		if err != nil {
			t.Fatal(err)
		}
		chance := suite.known.invent(nil, freshSeed+3, 4*len(telling), rareCommands)
		told, byChance := 0, 0
		for _, one := range neighboursTold(t, suite, 2, 24, slices.Concat(telling, chance)) {
			if slices.Contains(one[:len(telling)], true) {
				told++
			}
			if slices.Contains(one[len(telling):], true) {
				byChance++
			}
		}
		t.Logf("%d traces tell %d, %d of chance %d", len(telling), told, len(chance), byChance)
		if told < byChance {
			t.Errorf("%d traces tell %d neighbours, %d of chance %d. Run this test with -update", len(telling), told, len(chance), byChance)
		}
	})
}

// writeTraces writes traces into one file, an empty line between two.
func writeTraces(t *testing.T, file string, traces []*cases.Trace) {
	t.Helper()
	texts := make([][]byte, len(traces))
	for i, trace := range traces {
		texts[i] = trace.Input()
	}
	if err := os.WriteFile(file, bytes.Join(texts, []byte("\n")), 0o644); err != nil {
		t.Fatal(err)
	}
}
