package vary

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/cases/tracks"
)

// longCase returns a user's case in which the leader appends 5 to 89 records in each round, and a follower fetches them.
func longCase(t testing.TB, id string, rounds int) (*cases.Track, []cases.Case) {
	t.Helper()
	// The arguments of a round are its time, its number of records and the LEO after it.
	format := map[string][2]string{
		"isr":      {"LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n", "t=%[1]d APPEND %[2]d\nt=%[1]d FETCH 6 offset %[3]d\nt=%[1]d STATUS\n"},
		"produce":  {"LAG_MAX 500\nMIN_ISR 1\nREPLICAS 5 6\n", "t=%[1]d PRODUCE %[1]d acks all records %[2]d timeout %[2]d0\nt=%[1]d FETCH 6 offset %[3]d\nt=%[1]d STATUS\n"},
		"kafka":    {"LAG_MAX 500\nMIN_ISR 1\nBROKERS 6@50 7@60\nLOG 0 HW 0\nt=900 LEADER epoch 1 version 1 replicas 6,7 isr 6,7\n", "t=%[1]d APPEND %[2]d acks all\nt=%[1]d FETCH 7@60 offset %[3]d epoch 1\nt=%[1]d STATUS\n"},
		"failover": {"MIN_ISR 1\nREPLICAS 1 2\nELR off\n", "t=%[1]d PRODUCE r%[3]d\nt=%[1]d FETCH 2\nt=%[1]d FETCH 2\n"},
	}[id]
	var text strings.Builder
	text.WriteString(format[0])
	random, now, leo := rand.New(rand.NewPCG(1, 1)), 1000, 0
	for range rounds {
		records := 5 + random.IntN(85)
		now, leo = now+20+random.IntN(3000), leo+records
		fmt.Fprintf(&text, format[1], now, records, leo)
	}
	exercise, _ := tracks.Find(id)
	trace, err := exercise.Parse(id, []byte(text.String()))
	if err != nil {
		t.Fatal(err)
	}
	return &exercise.Track, []cases.Case{{Name: "long", Trace: trace, IsLoaded: true}}
}

func TestALongCaseGetsOtherTimesAndOffsets(t *testing.T) {
	t.Parallel()
	for id, rounds := range map[string]int{"isr": 100, "produce": 100, "kafka": 100, "failover": maxPoints} {
		track, originals := longCase(t, id, rounds)
		variations := varied(t, track, originals, 1)
		before, after := originals[0].Trace, variations[0].Trace
		if QuantityUnchanged(track, before, after, limits.Time) || QuantityUnchanged(track, before, after, limits.Offset) || !QuantityUnchanged(track, before, before, limits.Time) {
			t.Errorf("%s: the times or offsets are kept", id)
		}
		if outline(id, before) != outline(id, after) {
			t.Errorf("%s: the words, or the sizes of the numbers, differ", id)
		}
	}
}

// The reference prints the same words, and numbers of the same size, only if all its comparisons have the same outcome.
func TestMovedPositionsKeepWhatARightProgramCompares(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		rapid.Check(t, func(t *rapid.T) {
			seed := rapid.Uint64().Draw(t, "seed")
			trace, err := gen.Candidate(exercise, gen.Options{Seed: seed, Commands: 30}, 0)
			if err != nil {
				t.Fatal(err)
			}
			quantity := rapid.SampledFrom([]limits.Quantity{limits.Time, limits.Offset}).Draw(t, "quantity")
			limit, limited := limits.Of(exercise.ID)[quantity]
			if !limited {
				return
			}
			v := varier{track: &exercise.Track}
			before := limits.Numbers(exercise.ID, trace, quantity)
			moved := v.shifted(trace, quantity, newPositions(before, limit).walk(gen.NewRand(seed, 0)))
			if moved == nil {
				return
			}
			if _, err := exercise.Parse("moved", moved.Input()); err != nil || outline(exercise.ID, moved) != outline(exercise.ID, trace) {
				t.Fatalf("%v:\n%s\nbecame\n%s", err, trace.WithReplies(), moved)
			}
			if after := limits.Numbers(exercise.ID, moved, quantity); !slices.Equal(distances(before), distances(after)) {
				t.Fatalf("the order of the positions differs:\n%s\nbecame\n%s", trace, moved)
			}
		})
	})
}

// distances returns the difference of each two ends, cut to the range from -2 to 2.
func distances(numbers []limits.Number) []int64 {
	var all []int64
	for i, a := range numbers {
		for _, b := range numbers[:i] {
			all = append(all, max(-2, min(2, a.Base+a.Value-b.Base-b.Value)))
		}
	}
	return all
}

// BenchmarkVaryALongCase reports how many times longer a case takes to vary than to read. The ratio must not grow with the size.
func BenchmarkVaryALongCase(b *testing.B) {
	for _, track := range tracks.All() {
		for _, commands := range []int{30_000, 300_000} {
			b.Run(fmt.Sprint(track.ID, "/", commands), func(b *testing.B) {
				track, originals := longCase(b, track.ID, commands/3)
				input := originals[0].Trace.Input()
				var reading, varying time.Duration
				for b.Loop() {
					start := time.Now()
					trace, _ := track.Parse("long", input)
					trace.Expected()
					read := time.Now()
					varied(b, track, originals, 1)
					reading, varying = reading+read.Sub(start), varying+time.Since(read)
				}
				b.ReportMetric(float64(varying)/float64(reading), "vary/read")
			})
		}
	}
}
