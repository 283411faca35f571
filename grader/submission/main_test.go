package submission

import (
	"log"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/internal/testing/systempython"
)

func TestMain(m *testing.M) {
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
