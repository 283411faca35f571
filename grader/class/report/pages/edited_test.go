package pages

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"

	"isrgrade/grader/class/store/folder"
)

func TestWithoutADigestAnEditOfTheSameSizeIsKnownByItsTime(t *testing.T) {
	written := time.Unix(1_000_000, 0)
	for later, want := range map[time.Duration]bool{time.Hour: true, time.Second: false, -time.Hour: false} {
		out := t.TempDir()
		csv, page := filepath.Join(out, folder.CSVFile), filepath.Join(out, folder.IndexFile)
		err := errors.Join(os.WriteFile(csv, []byte("id"), 0o644), os.WriteFile(page, nil, 0o644),
			os.Chtimes(page, written, written), os.Chtimes(csv, written, written.Add(later)))
		if err != nil {
			t.Fatal(err)
		}
		record := ReportRecord{Files: map[string]int64{folder.CSVFile: 2}}
		if got := record.hasEditedCSV(out); got != want {
			t.Errorf("results.csv is %v younger than the class page; edited: %t", later, got)
		}
	}
}
