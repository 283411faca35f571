package vary

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/dialect"
	"isrgrade/cases/gen"
	"isrgrade/cases/limits"
	"isrgrade/cases/tracks"
	"isrgrade/cases/tracktest"
	"isrgrade/internal/testing/tier"
)

func forEachTrack(t *testing.T, check func(t *testing.T, exercise *gen.Exercise)) {
	t.Parallel()
	course, _ := tracks.Find("isr")
	var err error
	if course.Track, err = dialect.Open(course.Track, dialect.Course); err != nil {
		t.Fatal(err)
	}
	for _, exercise := range append(tracks.Exercises(), course) {
		t.Run(exercise.ID+"/"+exercise.DialectName(), func(t *testing.T) {
			t.Parallel()
			check(t, &exercise)
		})
	}
}

func varied(t testing.TB, track *cases.Track, originals []cases.Case, seed int) []cases.Case {
	t.Helper()
	all, err := Cases(t.Context(), track, originals, uint64(seed))
	if err != nil {
		t.Fatal(err)
	}
	return all
}

var digits, letters = regexp.MustCompile(`\b\d+\b`), regexp.MustCompile(`[A-Za-z1-9]`)

// outline returns the input and output of a trace, with the size of each number in place of the number.
func outline(track string, trace *cases.Trace) string {
	text := string(trace.Input()) + string(trace.Output())
	if track == "failover" { // its names change too, and may look like numbers
		return letters.ReplaceAllString(text, "0")
	}
	// The number of records that a consumer gets is a difference, whose digits are not kept.
	text = regexp.MustCompile(`RECORDS=([2-9]|\d\d+)\b|-\d+ OK`).ReplaceAllString(text, "")
	return digits.ReplaceAllStringFunc(text, func(word string) string {
		n, _ := strconv.ParseInt(word, 10, 64)
		return fmt.Sprint(len(word), n == 0, n > 127, n >= 1<<31, n > 1<<53)
	})
}

// checkVariations checks what must hold for any variation.
func checkVariations(t *testing.T, track *cases.Track, originals, variations []cases.Case) {
	t.Helper()
	for i, c := range variations {
		old := originals[i].Trace
		parsed, err := track.Parse(c.Name, []byte(c.Trace.String()))
		if err != nil || limits.Exceeded(track.ID, parsed) != nil || !track.Open.Fair(parsed) {
			t.Fatalf("%s is invalid, too large or unfair (%v):\n%s", c.Name, err, c.Trace)
		}
		if outline(track.ID, parsed) != outline(track.ID, old) {
			t.Errorf("the words, or the sizes of the numbers, differ:\n%s\n%s", old.WithReplies(), parsed)
		}
		for _, quantity := range []limits.Quantity{limits.BrokerID, limits.RequestID, limits.Time, limits.Offset} {
			checkOrder(t, c.Name, limits.Numbers(track.ID, old, quantity), limits.Numbers(track.ID, parsed, quantity))
		}
	}
	if !slices.EqualFunc(gen.Matrix(track.Model, originals).Exposed, gen.Matrix(track.Model, variations).Exposed, slices.Equal) {
		t.Error("the variations expose other mistakes than their originals")
	}
}

func checkOrder(t *testing.T, name string, before, after []limits.Number) {
	t.Helper()
	relation := func(a, b limits.Number) [2]int64 {
		if a.Quantity == limits.Time || a.Quantity == limits.Offset {
			return [2]int64{max(-2, min(2, a.Value-b.Value))}
		}
		return [2]int64{max(-2, min(2, a.Value-b.Value)), int64(cmp.Compare(strconv.FormatInt(a.Value, 10), strconv.FormatInt(b.Value, 10)))}
	}
	for i := range before {
		for k := range i {
			if relation(before[i], before[k]) != relation(after[i], after[k]) {
				t.Fatalf("%s: %v and %v became %d and %d", name, before[i], before[k], after[i].Value, after[k].Value)
			}
		}
	}
}

func TestSampledEveryBuiltInCaseGetsOtherRepliesAndTestsTheSame(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		var originals []cases.Case
		for _, c := range tracktest.BuiltIn(t, &exercise.Track) {
			if tier.Sample(t, c.Name) {
				originals = append(originals, c)
			}
		}
		for seed := range tier.Rounds(t, 1, 4) {
			variations := varied(t, &exercise.Track, originals, seed)
			checkVariations(t, &exercise.Track, originals, variations)
			for i, c := range variations {
				if string(c.Trace.Output()) == string(originals[i].Trace.Output()) {
					t.Errorf("seed %d: the replies have not changed:\n%s", seed, c.Trace)
				}
			}
		}
	})
}

func TestSampledVariationsOfRandomTraces(t *testing.T) {
	forEachTrack(t, func(t *testing.T, exercise *gen.Exercise) {
		var originals []cases.Case
		for i := range tier.Rounds(t, 3, 60) {
			trace, err := gen.Candidate(exercise, gen.Options{Seed: tier.SeedFrom(1), Commands: 30}, i)
			if err != nil {
				t.Fatal(err)
			}
			originals = append(originals, cases.Case{Name: strconv.Itoa(i), Trace: trace})
		}
		variations := varied(t, &exercise.Track, originals, 1)
		checkVariations(t, &exercise.Track, originals, variations)
		alone := func(seed int) string { return varied(t, &exercise.Track, originals[2:3], seed)[0].Trace.String() }
		if want := variations[2].Trace.String(); alone(1) != want || alone(2) == want {
			t.Error("a variation must depend on the seed, and not on the other cases")
		}
	})
}

func TestTheBoundaryOfLagMaxAndTheTrueCommentsStay(t *testing.T) {
	exercise, _ := tracks.Find("isr")
	trace, err := exercise.Parse("a", []byte("# The limit.\nLAG_MAX 345\nMIN_ISR 1\nREPLICAS 5 6\n"+
		"# It has all.\nt=155 FETCH 6 offset 0\n# It is\n# 345 behind.\nt=500 STATUS\n# Broker six leaves.\nt=501 STATUS\n"))
	if err != nil {
		t.Fatal(err)
	}
	lags := map[int64]bool{}
	for seed := range 10 {
		got := varied(t, &exercise.Track, []cases.Case{{Name: "3-shrink/a", Trace: trace}}, seed)[0].Trace
		lag, commands := got.Config.Numbers[0], got.Commands()
		lags[lag] = true
		comments := strings.Join(regexp.MustCompile(`#.*`).FindAllString(got.String(), -1), "")
		if commands[1].Time-commands[0].Time != lag || commands[2].Time-commands[0].Time != lag+1 || comments != "# The limit.# A variation of 3-shrink/a.# It has all." {
			t.Errorf("got\n%s", got)
		}
	}
	if len(lags) < 5 {
		t.Errorf("ten seeds give only the limits %v", lags)
	}
}

func BenchmarkVaryATrack(b *testing.B) {
	for _, track := range tracks.All() {
		originals, _ := track.BuiltIn()
		b.Run(track.ID, func(b *testing.B) {
			for b.Loop() {
				varied(b, &track, originals, 1)
			}
		})
	}
}
