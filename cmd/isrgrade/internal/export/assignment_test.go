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
