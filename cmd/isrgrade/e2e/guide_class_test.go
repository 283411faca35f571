package e2e

import (
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"isrgrade/cmd/isrgrade/internal/export"
	"isrgrade/internal/testing/fakemoodle"
)

// examplePrograms returns the C programs of the guides' class.
func examplePrograms(t *testing.T) (right, wrongRule, debugPrint string) {
	right = textOf(t, root, "submissions/isr/accepted/leader.c")
	return right, strings.Replace(right, "> lag_max", ">= lag_max", 1),
		strings.Replace(right, "int f = 1;", `int f = 1; printf("debug: fetch %lld\n", id);`, 1)
}

// An exampleStudent is what Moodle or Canvas stores about a student of the guides.
type exampleStudent struct {
	id                     int
	firstName              string
	program, submittedTime string // empty without a submission
	lateBy                 string // empty if on time
	grade                  string
}

// An exampleCourse simulates Moodle or Canvas while a test follows a guide.
type exampleCourse struct {
	students    []*exampleStudent
	format      downloadFormat
	latePenalty float64 // what the platform takes from the uploaded grade of a late student
}

// A downloadFormat describes a platform's grade sheet and the paths in its zip file of submissions.
type downloadFormat struct {
	header    string
	row, path func(*exampleStudent) string
}

// exampleGradeColumn is the index of the grade in both formats.
const exampleGradeColumn = 3

var moodleDownloads = downloadFormat{
	header: "Identifier,Full name,Status,Grade,Maximum grade,Grade can be changed," +
		"Last modified (submission),Last modified (grade),Feedback comments\n",
	row: func(s *exampleStudent) string {
		status, date := "Submitted for grading", "Sunday, 1 March 2026, "+s.submittedTime
		if s.program == "" {
			status, date = "No submission - Assignment is overdue by: 1 day", "-"
		} else if s.lateBy != "" {
			status += " - " + s.lateBy + " late"
		}
		const row = "Participant %d,%s Example,%s,%s,100.00,Yes,%q,-,\n"
		return fmt.Sprintf(row, s.id, s.firstName, status, s.grade, date)
	},
	path: func(s *exampleStudent) string {
		return fmt.Sprintf("%s Example_%d_assignsubmission_file/leader.c", s.firstName, s.id)
	},
}

var canvasDownloads = downloadFormat{
	header: "Student,ID,SIS Login ID,Replication (123)\n    Points Possible,,,100.00\n",
	row: func(s *exampleStudent) string {
		return fmt.Sprintf("\"Example, %s\",%d,%s,%s\n", s.firstName, s.id, strings.ToLower(s.firstName), s.grade)
	},
	path: func(s *exampleStudent) string {
		name := "example" + strings.ToLower(s.firstName)
		if s.lateBy != "" {
			name += "_LATE"
		}
		return fmt.Sprintf("%s_%d_4%d_leader.c", name, s.id, s.id)
	},
}

// exchangeFiles does the uploads and downloads that a guide asks for before a command.
func (c *exampleCourse) exchangeFiles(t *testing.T, dir, command string) {
	if strings.Contains(command, " verify ") {
		c.uploadGrades(t, dir)
	}
	sheet := c.format.header
	var files []export.File
	for _, s := range c.students {
		sheet += c.format.row(s)
		if s.program != "" {
			files = append(files, export.File{Name: c.format.path(s), Data: []byte(s.program), Mode: 0o644})
		}
	}
	writeFile(t, dir, "grades.csv", sheet)
	archive := filepath.Join(dir, "submissions.zip")
	os.Remove(archive)
	if err := export.Write(archive, files); err != nil {
		t.Fatal(err)
	}
}

func (c *exampleCourse) uploadGrades(t *testing.T, dir string) {
	rows, err := csv.NewReader(strings.NewReader(textOf(t, dir, "grades-changes.csv"))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, row := range rows {
		for _, s := range c.students {
			if !strings.Contains(row[0]+row[1], strconv.Itoa(s.id)) {
				continue
			}
			points, err := strconv.ParseFloat(row[exampleGradeColumn], 64)
			if err != nil {
				t.Fatal(err)
			}
			if s.lateBy != "" {
				points -= c.latePenalty
			}
			s.grade = fmt.Sprintf("%.2f", points)
		}
	}
}

// wantGrades checks the grades on the platform, by first name.
func (c *exampleCourse) wantGrades(t *testing.T, want map[string]string) {
	t.Helper()
	got := map[string]string{}
	for _, s := range c.students {
		got[s.firstName] = s.grade
	}
	if !maps.Equal(got, want) {
		t.Errorf("the platform has the grades %v, want %v", got, want)
	}
}

// startExampleMoodle starts a site with an assignment of 20 points. Ada hands in on time, Ben an hour late, and Cy not
// at all.
func startExampleMoodle(t *testing.T, ofAda, ofBen string) (site *fakemoodle.Site, users []int) {
	due := time.Now().Add(-24 * time.Hour)
	site = fakemoodle.Start(fakemoodle.Settings{Max: 20, Due: due})
	t.Cleanup(site.Close)
	for _, name := range []string{"Ada", "Ben", "Cy"} {
		users = append(users, site.Enroll(fakemoodle.Student{First: name}))
	}
	site.HandIn(users[0], fakemoodle.Work{Files: fakemoodle.Files{"leader.c": ofAda}, At: due.Add(-time.Hour)})
	site.HandIn(users[1], fakemoodle.Work{Files: fakemoodle.Files{"leader.c": ofBen}, At: due.Add(time.Hour)})
	return site, users
}

func wantGradebook(t *testing.T, site *fakemoodle.Site, users []int, want ...string) {
	t.Helper()
	for i, user := range users {
		if got := site.Record(user).Gradebook; got != want[i] {
			t.Errorf("the gradebook has %q for user %d, want %q", got, user, want[i])
		}
	}
}
