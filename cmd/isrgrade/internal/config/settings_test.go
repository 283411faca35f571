package config

import (
	"bytes"
	"strings"
	"testing"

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
		"overrides:\n  a: {points: 1}\n  a: {points: 2}": "g.yaml:3: ",
		"suites:\n  hidden:\n    count: 30":              "g.yaml:3: suites.hidden.count: there is no seed",
		"suites:\n  hidden:\n    dir: d\n    count: 30":  "g.yaml:4: suites.hidden.count: ",
		"suites:\n  random:\n    seed: 7":                "g.yaml:3: suites.random.seed: there is no count",
		"weights:\n  hidden:\n  1-log: 3":                "g.yaml:2: weights.hidden: ",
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
