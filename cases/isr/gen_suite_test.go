package isr

import (
	"crypto/sha256"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"isrgrade/cases"
	"isrgrade/cases/gen"
	"isrgrade/reference/isr/mistakes"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func suite(t testing.TB, options gen.Options) gen.Result {
	t.Helper()
	exercise := Exercise()
	result, err := gen.Suite(t.Context(), &exercise, options)
	if err != nil {
		t.Fatal(err)
	}
	return result
}

// The golden file covers the programs' input but not the comments, which quote the catalogue's
// titles.
func TestSameSeedGivesTheSameBytesEverywhere(t *testing.T) {
	var got strings.Builder
	for _, options := range []gen.Options{{Seed: 1}, {Seed: 7}, {Seed: 1<<64 - 1}, {Seed: 7, Stage: "4-caught-up"}, {Seed: 7, Followers: 2, Commands: 25, Count: 12}} {
		hash, generated := sha256.New(), suite(t, options).Cases
		for _, tc := range generated {
			hash.Write([]byte(tc.Name + "\n"))
			hash.Write(tc.Trace.Input())
		}
		recipe, _, _ := strings.Cut(generated[0].Trace.Title(), ", trace 1 of")
		fmt.Fprintf(&got, "%s %x\n", recipe, hash.Sum(nil))
	}
	name := filepath.Join("testdata", "suites.golden")
	if *update {
		if err := os.WriteFile(name, []byte(got.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	if got.String() != string(want) {
		t.Errorf("the bytes of some seeds changed. If that is intended, change gen.Version and run with -update.\ngot\n%swant\n%s", got.String(), want)
	}
}

func TestBytesDoNotDependOnTheNumberOfCPUs(t *testing.T) {
	texts := map[int]string{}
	for _, cpus := range []int{1, 4} {
		before := runtime.GOMAXPROCS(cpus)
		for _, tc := range suite(t, gen.Options{Seed: 5}).Cases {
			texts[cpus] += tc.Trace.String()
		}
		runtime.GOMAXPROCS(before)
	}
	if texts[1] != texts[4] {
		t.Error("seed 5 gives other bytes with 4 CPUs than with 1")
	}
}

func TestFirstCommentSaysHowToRepeatAndWhatIsExposed(t *testing.T) {
	result := suite(t, gen.Options{Seed: 7, Commands: 60})
	named := map[string]bool{}
	for i, tc := range result.Cases {
		start := fmt.Sprintf("isrgrade %s seed 7, commands 60, trace %d of %d: ", gen.Version, i+1, len(result.Cases))
		if !strings.HasPrefix(tc.Trace.Title(), start) {
			t.Errorf("the title of %s is %q; it must start with %q", tc.Name, tc.Trace.Title(), start)
		}
		intro := strings.Join(tc.Trace.Intro, " ")
		table := gen.Matrix(mistakes.Model(), []cases.Case{tc})
		for m, mistake := range table.Mistakes {
			if mentioned := slices.Contains(strings.FieldsFunc(intro, isSeparator), mistake.ID); mentioned != table.Exposed[m][0] {
				t.Errorf("%s: exposing %s is %v, but its comment says %v", tc.Name, mistake.ID, table.Exposed[m][0], mentioned)
			}
			named[mistake.ID] = named[mistake.ID] || table.Exposed[m][0]
		}
	}
	if len(named) != len(mistakes.All()) {
		t.Errorf("the comments of the suite name %d mistakes, want %d", len(named), len(mistakes.All()))
	}
}

func isSeparator(r rune) bool { return r == ' ' || r == ',' || r == '.' }

func BenchmarkSuite(b *testing.B) {
	for seed := uint64(1); b.Loop(); seed = seed%200 + 1 {
		suite(b, gen.Options{Seed: seed})
	}
}
