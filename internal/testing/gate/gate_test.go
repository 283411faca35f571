package gate

import (
	"math"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"isrgrade/internal/testing/tier"
)

// recorded returns all lines of counts.txt by name.
func recorded(t *testing.T) map[string]count {
	all := map[string]count{}
	for _, name := range regexp.MustCompile(`(?m)^[^#\s]+`).FindAllString(counts, -1) {
		c, err := find(name)
		if _, repeated := all[name]; err != nil || repeated {
			t.Fatalf("%s is malformed or repeated: %v", name, err)
		}
		all[name] = c
	}
	return all
}

func readFile(t *testing.T, path string) string {
	text, err := os.ReadFile("../../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestSeedOneFailsOnAnyLoss(t *testing.T) {
	for line, c := range recorded(t) {
		name, _, _ := strings.Cut(line, ",")
		sample := Sample{Seed: 1, options: line[len(name):]}
		if err := sample.Check(name, c.good, c.all); err != nil {
			t.Errorf("the recorded count fails: %v", err)
		}
		for _, worse := range [][2]int{{c.good - 1, c.all}, {c.good, c.all + 1}, {c.good - 1, c.all - 1}} {
			if sample.Check(name, worse[0], worse[1]) == nil {
				t.Errorf("%s passes with %v", line, worse)
			}
		}
	}
}

func TestOtherSamplesHaveOnlyAFloor(t *testing.T) {
	const name = "failover/heldout/recall"
	c := recorded(t)[name]
	for _, sample := range []Sample{{Seed: 2}, Sample{Seed: 1}.With("runs", 1, 150)} {
		if err := sample.Check(name, c.good-1, c.all); err != nil {
			t.Errorf("%v leaves no room for chance: %v", sample, err)
		}
		if sample.Check(name, c.good/2, c.all) == nil {
			t.Errorf("%v passes with half of the recall", sample)
		}
	}
}

func TestFloor(t *testing.T) {
	const name = "locations/languages/found" // docs/development/contributing.md requires half of the programs
	if at, below := Floor(name, 21, 42), Floor(name, 20, 42); at != nil || below == nil {
		t.Errorf("at the floor: %v; below it: %v", at, below)
	}
}

func TestAnUnknownNameFails(t *testing.T) {
	if Floor("isr", 1, 1) == nil || (Sample{}).Check("isr", 1, 1) == nil {
		t.Error("a misspelled name would switch its gate off")
	}
}

// power returns the probability that a gate fails if failures are three times as frequent as its target allows.
func power(trials int, target float64) float64 {
	logFactorial := func(n int) float64 {
		value, _ := math.Lgamma(float64(n + 1))
		return value
	}
	rate, passes := min(3*(1-target), 0.999), 0.0
	for k := range tier.MaxFailures(trials, 1-target) + 1 {
		passes += math.Exp(logFactorial(trials) - logFactorial(k) - logFactorial(trials-k) + float64(k)*math.Log(rate) + float64(trials-k)*math.Log1p(-rate))
	}
	return 1 - passes
}

func TestTheWeeklyRunCatchesThreeTimesTheTargetRate(t *testing.T) {
	workflow := readFile(t, ".github/workflows/eval.yml")
	scaleOf := func(part string) int {
		scale, _ := strconv.Atoi(regexp.MustCompile(`parts: ` + part + `, scale: (\d+)`).FindStringSubmatch(workflow)[1])
		return scale
	}
	for name, c := range recorded(t) {
		family, _, _ := strings.Cut(name, "/")
		trials := c.all * scaleOf("eval-accuracy")
		switch {
		case c.target == 0 || strings.Contains(name, ",") || family == "locations" || family == "claims":
			continue
		case family == "mutants": // The small rounds of edits run out, so the sample grows more slowly than the scale.
			trials = c.all * scaleOf("eval-mutants") * 2 / 5
		case name == "exam/kafka": // Its test limits the scale, as does that of failover.
			trials = c.all * min(10, scaleOf("eval-cases"))
		case name == "exam/failover":
			trials = c.all * min(2, scaleOf("eval-cases"))
		case family == "exam":
			trials = c.all * scaleOf("eval-cases")
		}
		if p := power(trials, c.target); p < 0.9 {
			t.Errorf("%s: %d trials catch it with the probability %.2f", name, trials, p)
		}
	}
}
