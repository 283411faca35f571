package osfile

import (
	"io"
	"os"
	"path/filepath"
	"testing"
)

func TestATemporaryFileIsBesideItsDestinationAndIsFoundAgain(t *testing.T) {
	dir := t.TempDir()
	var during []os.DirEntry
	err := Replace(filepath.Join(dir, "results.csv"), 0o644, func(io.Writer) (err error) {
		during, err = os.ReadDir(dir)
		return err
	})
	if err != nil || len(during) != 1 {
		t.Fatalf("the folder had %v (%v); want the temporary file", during, err)
	}
	if err := os.WriteFile(filepath.Join(dir, during[0].Name()), nil, 0o600); err != nil { // as if the process had been killed
		t.Fatal(err)
	}
	RemoveLeftovers(dir, func(name string) bool { return name == "results.csv" })
	if after, _ := os.ReadDir(dir); len(after) != 1 || after[0].Name() != "results.csv" {
		t.Errorf("the folder has %v", after)
	}
}
