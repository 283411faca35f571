package export

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"isrgrade/cmd/isrgrade/internal/config"
)

func TestAnExportHasNothingAboutTheClass(t *testing.T) {
	file := filepath.Join(t.TempDir(), "grading.yaml")
	if err := os.WriteFile(file, []byte("title: Spring\nroster: class.csv\noverrides:\n  lovelace: {deduct: 10, note: copied}\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	cfg, err := config.Load(file, "")
	if err != nil {
		t.Fatal(err)
	}
	assignment, err := NewAssignment(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	files, err := assignment.GradingFiles()
	if err != nil || len(files) != 1 {
		t.Fatalf("got %d files, %v; want grading.yaml alone", len(files), err)
	}
	if found := regexp.MustCompile(`Spring|roster|class|overrides|lovelace|copied`).Find(files[0].Data); found != nil {
		t.Errorf("the exported configuration has %q:\n%s", found, files[0].Data)
	}
}

func TestAnAutogradersFileFixesOnlyTheDependentDefaultsThatWereChosen(t *testing.T) {
	for text, want := range map[string]int{"strict: false": 0, "weights: {own: 100}\noutput-penalty: 10": 2} {
		file := config.LoadExported([]byte(text))
		assignment, err := NewAssignment(t.Context(), config.Resolve(config.Inputs{File: file}))
		if err != nil {
			t.Fatal(err)
		}
		files, err := assignment.GradingFiles()
		if err != nil {
			t.Fatal(err)
		}
		written := files[0].Data
		if got := regexp.MustCompile(`(?m)^ *(own|output-penalty):`).FindAll(written, -1); len(got) != want {
			t.Errorf("%q is exported as:\n%s", text, written)
		}
		if keys := config.DifferentKeys(*file, *config.LoadExported(written), config.AffectsGrades); len(keys) > 0 {
			t.Errorf("%q is exported with other settings: %s", text, config.KeyNames(keys))
		}
	}
}
