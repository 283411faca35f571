package e2e

import (
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	gocmp "github.com/google/go-cmp/cmp"

	"isrgrade/cmd/isrgrade/internal/config"
	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/testing/tier"
)

// everyKey gives each key another value than its default. A seed has either count or vary, so there are two files.
// The counts suffice to expose every mistake; with fewer traces, each export would search for seconds.
const everyKey = `track: TRACK
points: 12.5
weights: {random: 7}
suites:
  edition: 1
  cases: cases
  extra: extra
  random: {count: 30, seed: 5}
  hidden: {dir: hidden, seed: 987654321, HIDDEN}
strict: true
output-penalty: .5
late: {deduct: 2.5%, per: hour, grace: 1d 2h, until: 0}
limits: {wall: 9s, cpu: 3s, memory: 300MiB, stdout: 2MiB, stderr: 3MiB, scratch: 5MiB, processes: 33}
show: none
confine: limits
jobs: 3
allow-read: [cases]
locate: true
site: https://example.org/
moodle: https://moodle.example.edu/mod/assign/view.php?id=42
title: Spring
roster: roster.csv
overrides: {ada: {points: 1, note: for Ada alone}}
`

// loadRelative loads a settings file, with the paths of its cases relative to it.
func loadRelative(t *testing.T, name string) config.Config {
	t.Helper()
	cfg, err := config.Load(name, "")
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range cfg.CaseFolders() {
		if entries, _ := os.ReadDir(*path); len(entries) != 1 {
			t.Errorf("%s has %d cases, want 1", *path, len(entries))
		}
		*path, _ = filepath.Rel(filepath.Dir(name), *path)
	}
	return cfg
}

func TestIntegrationEveryKeySurvivesEveryExportThatMayHaveIt(t *testing.T) {
	tier.IntegrationAndEval(t)
	needAutograder(t)
	t.Parallel()
	const public = "track dialect weights suites.edition suites.cases suites.extra suites.random.count suites.random.seed " +
		"strict limits output-penalty points"
	exports := []struct{ kind, file, keys string }{
		{"student", "isrgrade.yaml", public},
		{"github", "isrgrade.yaml", public},
		{"classroom50", "autograder/grading.yaml", public + " confine jobs"},
		{"gradescope", "grading.yaml", public + " confine jobs show late suites.hidden.dir " +
			"suites.hidden.seed suites.hidden.count suites.hidden.vary"},
	}
	defaults, _ := config.Load("", "")
	isSet := map[string]bool{}
	for track, values := range map[string][2]string{"isr": {"course", "vary: true"}, "produce": {"handout", "count: 40"}} {
		dir := t.TempDir()
		exercise, _ := config.FindTrack(track)
		builtIn, _ := exercise.BuiltIn()
		for i, folder := range []string{"cases", "extra", "hidden"} {
			trace := call(t, "cases", "--track", track, "--dialect", values[0], builtIn[i/2].Name).out
			if err := os.Mkdir(filepath.Join(dir, folder), 0o755); err != nil {
				t.Fatal(err)
			}
			writeFile(t, filepath.Join(dir, folder), folder+".trace", "# From the folder "+folder+".\n"+trace)
		}
		source := writeFile(t, dir, "grading.yaml", strings.NewReplacer("TRACK", track+"\ndialect: "+values[0], "HIDDEN", values[1]).Replace(everyKey))
		given := loadRelative(t, source)
		for _, e := range exports {
			checkContains(t, call(t, "export", e.kind, "--config", source, filepath.Join(dir, e.kind)).errOut,
				"Written to", "the 12.5 points: ")
			if found := secretsIn(t, filepath.Join(dir, e.kind)); (found != nil) != (e.kind == "gradescope") {
				t.Errorf("%s has the secrets %q, but only Gradescope keeps files from students", e.kind, found)
			}
			got := loadRelative(t, filepath.Join(dir, e.kind, e.file))
			for _, key := range config.Keys() {
				want := defaults.Field(key)
				isSet[key.Name] = isSet[key.Name] || !reflect.DeepEqual(want, given.Field(key))
				if slices.Contains(strings.Fields(e.keys), key.Name) {
					want = given.Field(key)
				}
				if diff := gocmp.Diff(want, got.Field(key)); diff != "" {
					t.Errorf("%s, %s: %s", e.kind, key.Name, diff)
				}
			}
		}
		for _, name := range []string{"grading.yaml", "hidden/hidden.trace", export.RecordName} {
			if info, err := os.Stat(filepath.Join(dir, "gradescope", name)); err != nil || info.Mode()&0o007 != 0 {
				t.Errorf("%s is missing or open to other users: %v", name, err)
			}
		}
	}
	for name, is := range isSet {
		if !is {
			t.Errorf("%s has its default in both files", name)
		}
	}
}

// secretsIn returns those secrets of everyKey that the text files of an export contain.
func secretsIn(t *testing.T, dir string) (found []string) {
	secret := regexp.MustCompile(`987654321|From the folder hidden|for Ada alone|moodle\.example\.edu`)
	err := filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(name)
		if utf8.Valid(text) {
			found = append(found, secret.FindAllString(string(text), -1)...)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}
