package main

import (
	"os"
	"path/filepath"
	"testing"

	"isrgrade/internal/tier"
)

func TestIntegrationTextWithoutAFileIsToldAndGetsNoPoints(t *testing.T) {
	tier.Integration(t)
	dir, out := folderOf(t, "lovelaceada_123_1_leader.c", "turingalan_45_text.html", "hoppergrace_7_2_leader.c"), filepath.Join(t.TempDir(), "out")
	roster := writeFile(t, t.TempDir(), "class.csv", "id,name\n123,Ada Lovelace\n45,Alan Turing\n7,Grace Hopper\n")
	for _, test := range []struct {
		flags []string
		told  string
	}{
		{nil, "turingalan (45): handed in text, no file"},
		{[]string{"--roster", roster}, "Alan Turing (45): handed in text, no file"},
	} {
		done := call(t, append([]string{"batch", dir, "-o", out}, test.flags...)...)
		says(t, done.out, "without a submission: 1\n  "+test.told+"\n", "2 submissions\n")
		page, err := os.ReadFile(filepath.Join(out, "index.html"))
		if err != nil {
			t.Fatal(err)
		}
		says(t, string(page), test.told)
	}
	sheet := writeFile(t, t.TempDir(), "grades.csv", "ID,Grade\n123,\n45,\n7,\n")
	filled := filepath.Join(t.TempDir(), "filled.csv")
	call(t, "grades", "fill", "--results", out, "--sheet", sheet, "--write", filled)
	if text, err := os.ReadFile(filled); err != nil || string(text) != "ID,Grade\n123,0\n45,\n7,0\n" {
		t.Errorf("the filled sheet is %q (%v); want no points for text alone", text, err)
	}
}

func TestAClassOfTextsAloneIsOneClearError(t *testing.T) {
	done := call(t, "batch", folderOf(t, "turingalan_45_text.html"), "-o", filepath.Join(t.TempDir(), "out"))
	if done.status != statusUsage {
		t.Errorf("the status is %d; want %d", done.status, statusUsage)
	}
	says(t, done.errOut, "handed in text, no file")
}
