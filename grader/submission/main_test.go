package submission

import (
	"log"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/internal/testing/pythonpath"
)

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp("", "isrgrade-test")
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)
	if err := pythonpath.Prefer(filepath.Join(dir, "python")); err != nil {
		log.Fatal(err)
	}
	m.Run()
}
