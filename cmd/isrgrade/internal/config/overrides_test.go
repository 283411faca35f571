package config

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"isrgrade/grader/class"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
	"isrgrade/internal/yamlfile"
)

func parseConfig(text string) (Config, error) {
	cfg := Default(&defaultTrack().Track)
	err := cfg.parse(yamlfile.File{Name: "g.yaml", Text: []byte(text)})
	if err == nil {
		_, err = cfg.Validate()
	}
	return cfg, err
}

func TestWrongSettingsAreErrorsWithTheirLine(t *testing.T) {
	for text, want := range map[string]string{
		"overrides:\n  a: {points: 1, deduct: 2}":         "g.yaml:2: the override of \"a\" has both",
		"overrides:\n  a.b@c.edu:\n    points: -1":        "g.yaml:3: the override of \"a.b@c.edu\" has points \"-1\"",
		"overrides:\n  a: {deduct: 10%%}":                 "g.yaml:2: the override of \"a\" has deduct \"10%%\"",
		"overrides:\n  a: {points: 1.234}":                "has points \"1.234\"",
		"overrides:\n  a: {points: 85,5}":                 "unknown key \"5\"",
		"overrides:\n  a:\n    points:\n    note: x":      "g.yaml:3: the override of \"a\" has points \"\"",
		"overrides:\n  a: {deduct: 1, note: late, twice}": "unknown key \"twice\"",
		"overrides:\n  a: {program: [x]}":                 "no text after program",
		"overrides:\n  a:\n  b: {points: 1}":              "g.yaml:2: the override of \"a\" has no points",
		"overrides:\n  a: 85":                             "g.yaml:2: the override of \"a\" has no points",
		"overrides:\n  - a: {points: 1}":                  "g.yaml:1: overrides is not a table",
		"overrides:\n  a: {points: 1}\n  a: {points: 2}":  "g.yaml:3: ",
		"suites:\n  hidden:\n    count: 30":               "g.yaml:3: suites.hidden.count: there is no seed",
		"suites:\n  hidden:\n    dir: d\n    count: 30":   "g.yaml:4: suites.hidden.count: ",
		"suites:\n  random:\n    seed: 7":                 "g.yaml:3: suites.random.seed: there is no count",
		"weights:\n  hidden:\n  1-log: 3":                 "g.yaml:2: weights.hidden: ",
	} {
		if _, err := parseConfig(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v; want %s", text, err, want)
		}
	}
}

func TestSettingsWithoutEffectGetANote(t *testing.T) {
	var defaults bytes.Buffer
	printed := Default(&defaultTrack().Track)
	if err := printed.Print(&defaults); err != nil {
		t.Fatal(err)
	}
	for text, want := range map[string]string{
		defaults.String():                       "",
		"weights: {hidden: 80}":                 "g.yaml:1: weights.hidden has no effect",
		"suites: {random: {count: 0, seed: 7}}": "g.yaml:1: suites.random.seed has no effect",
		"suites:\n  hidden:\n    seed:":         "g.yaml:3: suites.hidden.seed has no value",
		"show: none":                            "g.yaml:1: show has no effect",
		"limits: {cpu: 1h}":                     "g.yaml:1: limits.cpu has no effect",
	} {
		cfg, _ := parseConfig(text)
		settings, err := cfg.Settings(t.Context())
		if got := strings.Join(settings.Notes, "\n"); err != nil || !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%q: got %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestAnOverrideIsOfTheTotalUnlessItIsAPercentage(t *testing.T) {
	for override, want := range map[string]result.Points{
		"points: 10": 2000, "points: 10%": result.Hundred, "deduct: 10": 2000, "deduct: 10%": result.Hundred,
	} {
		cfg, err := parseConfig("points: 20\noverrides:\n  ada: {" + override + "}")
		if err != nil || cfg.Overrides[0].OutOf.Max() != want {
			t.Errorf("%s: got %+v and %v, want points of %s", override, cfg.Overrides, err, want)
		}
	}
}

func TestKeysOfOverridesKeepTheirText(t *testing.T) {
	for _, key := range []string{"102", "007", "1.10", "0x1F", "1e3", "1_000", "true", "null", "12345678901234567890123", "a.b@c.edu", "Ada Lovelace"} {
		cfg, err := parseConfig(fmt.Sprintf("overrides:\n  %s: {points: 085}\n  7: {deduct: 1}", key))
		if err != nil || cfg.Overrides[0].Name != key || *cfg.Overrides[0].Points != 8500 {
			t.Errorf("%s: got %+v, %v", key, cfg.Overrides, err)
		}
	}
}

func TestSampledPrintedOverridesReadBackTheSame(t *testing.T) {
	random := rand.New(rand.NewPCG(tier.SeedFrom(1), 2))
	word := func() string {
		letters := []rune(`07aé:#,{}"'\-&*`)
		text := make([]rune, 1+random.IntN(6))
		for i := range text {
			text[i] = letters[random.IntN(len(letters))]
		}
		return string(text)
	}
	for range tier.Rounds(t, 20, 200) {
		points := result.Points(random.IntN(20000))
		want := class.NamedOverride{
			Name: word(), Deduct: &points, Program: word(), Note: word(),
		}
		cfg := Default(&defaultTrack().Track)
		cfg.Overrides = Overrides{want}
		var text bytes.Buffer
		if err := cfg.Print(&text); err != nil {
			t.Fatal(err)
		}
		got, err := parseConfig(text.String())
		if err != nil || got.Overrides[0].Name != want.Name ||
			!reflect.DeepEqual(got.Overrides[0].Adjustment, want.Adjustment) {
			t.Fatalf("%s\nreads back as %+v, %v; want %+v", &text, got.Overrides, err, want)
		}
	}
}
