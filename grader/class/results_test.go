package class

import (
	"bytes"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/store/folder"
)

func readResults(t testing.TB, out string) []assessment.Assessment {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(out, folder.JSONFile))
	if err != nil {
		t.Fatal(err)
	}
	results, _, err := assessment.ReadClass(bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return results
}
