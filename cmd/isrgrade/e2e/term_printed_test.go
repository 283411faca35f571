//go:build unix

package e2e

import (
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// This is the random test of a term for an instructor who types only batch and decide, and then runs each next step as
// it is printed.

type printedTerm struct {
	carelessTerm
	isMoodle bool
	maximum  int      // that of the assignment on the platform
	grades   []string // the platform's cells, for the students 100, 101 and so on
	handedIn int      // the first so many students have handed in
	sheet    string   // the name of the last download
}

var (
	printedStep   = regexp.MustCompile(`(?m)^  (isrgrade grades .*)$`)
	printedName   = regexp.MustCompile(`(?m)^Next, .* as ([^ ,]+)`)
	printedUpload = regexp.MustCompile(`(?m)^Written to (\S+)\.$`)
)

func (m *printedTerm) handIn() {
	name := fmt.Sprintf("examplepat_%d_9%[1]d_leader.sh", 100+m.handedIn)
	if m.isMoodle {
		name = fmt.Sprintf("Pat Example_%d_assignsubmission_file/leader.sh", 100+m.handedIn)
	}
	m.write("class/"+name, []string{answersBoth, printsDebug}[m.random.IntN(2)])
	m.handedIn++
}

// download saves the platform's sheet under the name m.sheet.
func (m *printedTerm) download() {
	text := fmt.Sprintf("ID,Student,SIS Login ID,Lab (7),Exam (8)\n,Points Possible,,%d.00,50.00\n", m.maximum)
	if m.isMoodle {
		text = "Identifier,Full name,Status,Grade,Maximum grade\n"
	}
	for i, grade := range m.grades {
		status := "No submission - Assignment is overdue by: 1 day"
		if i < m.handedIn {
			status = "Submitted for grading"
		}
		if m.isMoodle {
			text += fmt.Sprintf("Participant %d,Pat Example,%s,%s,%d.00\n", 100+i, status, grade, m.maximum)
		} else {
			text += fmt.Sprintf("%d,\"Example, Pat\",pat%[1]d,%s,41.00\n", 100+i, grade)
		}
	}
	m.write(m.sheet, text)
}

func (m *printedTerm) upload(file string) {
	rows, err := csv.NewReader(strings.NewReader(textOf(m.T, m.dir, file))).ReadAll()
	if err != nil {
		m.Fatal(err)
	}
	for _, row := range rows {
		if id, err := strconv.Atoi(strings.TrimPrefix(row[0], "Participant ")); err == nil {
			points, _ := strconv.ParseFloat(row[3], 64)
			m.grades[id-100] = fmt.Sprintf("%.2f", points)
		}
	}
}

// follow runs a command, and then the printed ones until verify passes. Among several, it takes any.
func (m *printedTerm) follow(line string) {
	for range 8 {
		status, output := m.run(line)
		if status == exit.Passed && strings.Contains(line, " verify ") {
			return
		}
		steps := printedStep.FindAllStringSubmatch(output, -1)
		if status == exit.Usage || steps == nil {
			m.Fatalf("%s is refused, or prints no next step:\n%s", line, output)
		}
		line = steps[m.random.IntN(len(steps))][1]
		if written := printedUpload.FindStringSubmatch(output); written != nil {
			m.upload(written[1])
			line = steps[len(steps)-1][1]
		}
		if named := printedName.FindStringSubmatch(output); named != nil {
			m.sheet = strings.Replace(named[1], "NEW_DOWNLOAD", "new.csv", 1)
			m.download()
		} else if strings.Contains(line, "NEW_DOWNLOAD") {
			m.download()
		}
		line = strings.NewReplacer("NEW_DOWNLOAD", m.sheet, "NAME", "Lab").Replace(line)
	}
	m.Fatal("the printed commands never lead to a sheet that agrees")
}

// nextWeek lets the last download age, and changes a grade on the platform or in the results.
func (m *printedTerm) nextWeek() {
	lastWeek := time.Now().AddDate(0, 0, -7)
	if err := os.Chtimes(filepath.Join(m.dir, m.sheet), lastWeek, lastWeek); err != nil {
		m.Fatal(err)
	}
	student := m.random.IntN(m.handedIn)
	if m.random.IntN(2) == 0 {
		m.grades[student] = fmt.Sprint(1+m.random.IntN(9), ".00")
	} else {
		m.run(fmt.Sprintf("isrgrade decide graded %d --points %d", 100+student, 30+m.random.IntN(60)))
	}
}

func TestSampledEachPrintedNextStepWorks(t *testing.T) {
	t.Parallel()
	for round := range tier.Rounds(t, 2, 8) {
		t.Run(strconv.Itoa(round), func(t *testing.T) {
			t.Parallel()
			m := &printedTerm{isMoodle: round%2 == 1, grades: make([]string, 4), sheet: "grades.csv"}
			random := rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
			m.carelessTerm = carelessTerm{T: t, random: random, dir: t.TempDir()}
			m.maximum = []int{20, 100}[m.random.IntN(2)]
			m.write("cases/one.trace", "LAG_MAX 1000\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")
			m.write("grading.yaml", "suites: {cases: cases}\n")
			m.handIn()
			for week := range 3 {
				m.handIn()
				roster := ""
				if week == 0 || m.random.IntN(2) == 0 {
					m.sheet = fmt.Sprintf("grades%d.csv", m.random.IntN(2))
					m.download()
					roster = "--roster " + m.sheet
				}
				m.follow("isrgrade batch " + roster + " class -o graded")
				m.nextWeek()
			}
		})
	}
}
