package class

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/folder"
	"isrgrade/grader/result"
)

func readResults(t testing.TB, out string) []result.Result {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(out, folder.JSONFile))
	if err != nil {
		t.Fatal(err)
	}
	results, _, err := result.ReadClass(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return results
}
