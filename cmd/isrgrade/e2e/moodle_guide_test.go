package e2e

import (
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/tier"
)

// A participant is what Moodle stores about a student of moodle.md.
type participant struct{ name, status, submitted, program, grade string }

func TestIntegrationTheMoodleGuideTakesNoNeedlessStep(t *testing.T) {
	tier.Integration(t)
	t.Parallel()
	const onTime, day = "Submitted for grading", "Sunday, 1 March 2026, "
	dir, right := t.TempDir(), textOf(t, root, "submissions/isr/accepted/leader.c")
	wrong := strings.ReplaceAll(right, "> lag_max", ">= lag_max")
	class := []participant{
		{"Ada Ash", onTime, day + "9:00 AM", right, ""},
		{"Ben Birch", onTime + " - 1 hour late", day + "11:00 AM", wrong, ""},
		{"Cy Cedar", onTime, day + "9:10 AM", wrong, ""},
		{"Eli Elm", "No submission", "-", "", ""},
	}
	commands := slices.Collect(commandsOf(textOf(t, root, "docs/instructors/moodle.md")))
	if len(commands) > 14 {
		t.Errorf("the guide has %d commands", len(commands))
	}
	for _, line := range commands {
		if strings.Contains(line, "--update") {
			writeFile(t, dir, "grading.yaml", textOf(t, dir, "grading.yaml")+"weights: {3-shrink: 25}\n")
			class[0].grade = "95"
			class[2].program, class[2].submitted = right, day+"11:37 PM"
		}
		verifies := strings.Contains(line, " verify ")
		if verifies {
			uploadGrades(t, dir, class)
		}
		downloadClass(t, dir, class)
		out := runCommand(t, dir, line)
		t.Logf("$ %s%s", line, out)
		if verifies && (!strings.Contains(out, "The sheet agrees") || strings.Contains(out, "attention")) {
			t.Error("the round leaves something open")
		}
	}
	if class[0].grade != "95" || class[2].grade != "100" || class[3].grade != "0" {
		t.Errorf("Ada has %q, Cy %q, and Eli %q", class[0].grade, class[2].grade, class[3].grade)
	}
}

func downloadClass(t *testing.T, dir string, class []participant) {
	sheet := "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed," +
		"Last modified (submission),Last modified (grade),Feedback comments\n"
	var files []export.File
	for i, p := range class {
		sheet += fmt.Sprintf("Participant %d,%s,%s,%s,100.00,Yes,%q,-,\n", i+1, p.name, p.status, p.grade, p.submitted)
		if p.program != "" {
			name := fmt.Sprintf("%s_%d_assignsubmission_file/leader.c", p.name, i+1)
			files = append(files, export.File{Name: name, Data: []byte(p.program), Mode: 0o644})
		}
	}
	writeFile(t, dir, "Grades-COURSE-ASSIGNMENT-2.csv", sheet)
	archive := filepath.Join(dir, "COURSE-ASSIGNMENT-2.zip")
	os.Remove(archive)
	if err := export.Write(archive, files); err != nil {
		t.Fatal(err)
	}
}

func uploadGrades(t *testing.T, dir string, class []participant) {
	rows, err := csv.NewReader(strings.NewReader(textOf(t, dir, "Grades-COURSE-ASSIGNMENT-2-changes.csv"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range rows[1:] {
		at := slices.IndexFunc(class, func(p participant) bool { return p.name == row[1] })
		class[at].grade = row[3]
	}
}

func textOf(t *testing.T, dir, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
