package class

import (
	"bytes"
	"iter"
	"os"
	"path/filepath"
	"testing"

	"isrgrade/grader/class/folder"
	"isrgrade/grader/result"
)

func readResults(t testing.TB, out string) iter.Seq2[result.Result, error] {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(out, folder.JSONFile))
	if err != nil {
		t.Fatal(err)
	}
	return result.ReadClass(bytes.NewReader(text))
}
