package export

import (
	"os"
	"path/filepath"
	"testing"
)

func TestASingleCaseFileIsExportedUnderItsName(t *testing.T) {
	path := filepath.Join(t.TempDir(), "one.trace")
	if err := os.WriteFile(path, []byte("t=0 STATUS\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	files, err := traceFiles(path, "cases")
	if err != nil || len(files) != 1 || files[0].Name != "cases/one.trace" {
		t.Errorf("got %v, %v; want the file cases/one.trace", files, err)
	}
}
