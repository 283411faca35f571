package submission

import (
	"log"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/internal/systempython"
	"isrgrade/runner"
)

func TestMain(m *testing.M) {
	runner.RunSupervisorIfAsked()
	dir, err := os.MkdirTemp("", "isrgrade-test")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	if err := systempython.Prefer(filepath.Join(dir, "python")); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
