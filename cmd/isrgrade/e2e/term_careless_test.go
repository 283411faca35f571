//go:build unix

package e2e

import (
	"encoding/csv"
	"fmt"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/internal/testing/tier"
)

// This is the random test of a term for an instructor who leaves out flags, reuses the output folder for the second
// assignment, and reads no note.

// The programs answer the two cases of a careless term: all of both, only the visible one, or both with a debug print.
const (
	answersBoth    = "#!/bin/sh\necho t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK\n"
	answersVisible = "#!/bin/sh\nread -r _ lag\n[ $lag != 1000 ] || echo t=0 LEO=0 HW=0 ISR=1,2 WRITES=OK\n"
	printsDebug    = answersBoth + "echo DEBUG: all done\n"
)

// A carelessAssignment is what its grading.yaml and the instructor's decisions say.
type carelessAssignment struct {
	number          int
	track           string
	hidden, penalty float64 // The penalty is 0 if the file lacks the key.
	programs        map[string]string
	deducted        map[string]float64
	out             string // the output folder in use
}

// score follows grading.md: the visible case weighs 100, and a fault of output costs 10 points by default.
func (a *carelessAssignment) score(student string) float64 {
	score := 100.0
	switch {
	case a.programs[student] == answersVisible:
		score = 100 * 100 / (100 + a.hidden)
	case a.programs[student] == printsDebug && a.penalty == 0:
		score -= 10
	case a.programs[student] == printsDebug:
		score -= a.penalty
	}
	return max(0, score-a.deducted[student])
}

type carelessTerm struct {
	*testing.T
	random *rand.Rand
	dir    string
	now    *carelessAssignment
	// hasFile is false while the folder still has the grading.yaml of the first assignment, or none.
	hasFile bool
	// isOverruled is set once a flag has asked for other scores than the file. hasFlagsOnly is set while the output
	// folder has the scores that flags asked for before there was a file.
	isOverruled, hasFlagsOnly bool
}

func (m *carelessTerm) run(line string) (status int, output string) {
	command := exec.CommandContext(m.Context(), "/bin/sh", "-c", line)
	command.Dir = m.dir
	command.Env = append(os.Environ(), "PATH="+filepath.Dir(binary)) // batch would ask every compiler for its version
	text, _ := command.CombinedOutput()
	status = command.ProcessState.ExitCode()
	m.Logf("%s: status %d", line, status)
	if status > exit.Usage {
		m.Fatalf("%s", text)
	}
	return status, string(text)
}

func (m *carelessTerm) write(name, text string) {
	if err := os.MkdirAll(filepath.Join(m.dir, filepath.Dir(name)), 0o755); err != nil {
		m.Fatal(err)
	}
	writeFile(m, m.dir, name, text)
}

// begin replaces the submissions with those of a new assignment.
func (m *carelessTerm) begin(number int, track string) {
	m.now = &carelessAssignment{number: number, track: track, hidden: 100, out: "graded"}
	m.now.programs, m.now.deducted = map[string]string{}, map[string]float64{}
	m.hasFile, m.isOverruled = false, false
	programs := []string{answersBoth, answersVisible, printsDebug}
	for i, student := range []string{"ada", "ben", "cy"} {
		m.now.programs[student] = programs[(i+number)%len(programs)]
		m.write("class/"+student+"/leader.sh", m.now.programs[student])
		m.write("class/"+student+"/isrgrade.yaml", "track: "+track+"\n")
	}
}

func (m *carelessTerm) editSettings() {
	m.now.hidden = []float64{25, 100, 300}[m.random.IntN(3)]
	m.now.penalty = []float64{0, 5, 100}[m.random.IntN(3)]
	const form = "track: %s\nsuites: {cases: cases, hidden: {dir: private}}\nweights: {hidden: %v}\n"
	text := fmt.Sprintf(form, m.now.track, m.now.hidden)
	if m.now.penalty != 0 {
		text += fmt.Sprintln("output-penalty:", m.now.penalty)
	}
	m.Logf("grading.yaml: %q", text)
	m.write("grading.yaml", text)
	m.hasFile = true
}

var offeredCommand = regexp.MustCompile(`(?m): (isrgrade batch .* -o (\S+))$`)

// batch grades with some flags that change no score. After a refusal, the instructor gives up, takes a new folder, or
// pastes one of the commands.
func (m *carelessTerm) batch() {
	flags := []string{"", "", "--timeout 9s", "--config grading.yaml", "--show full"}[m.random.IntN(5)]
	if !m.hasFile {
		flags = "--cases cases"
	}
	status, output := m.grade("isrgrade batch " + flags + " class -o " + m.now.out)
	if status != exit.Usage || m.random.IntN(4) == 0 {
		return
	}
	offered := offeredCommand.FindAllStringSubmatch(output, -1)
	if offered == nil {
		m.now.out += "-new"
		m.grade("isrgrade batch " + flags + " class -o " + m.now.out)
		return
	}
	chosen := offered[m.random.IntN(len(offered))]
	m.isOverruled = m.isOverruled || strings.Contains(chosen[1], "--track") || strings.Contains(chosen[1], "''")
	m.now.out = chosen[2]
	m.grade(chosen[1])
}

func (m *carelessTerm) grade(line string) (status int, output string) {
	if status, output = m.run(line); status != exit.Usage {
		m.hasFlagsOnly = !m.hasFile
	}
	return status, output
}

// decide deducts points, but only in a folder of the present assignment, where the instructor has seen the work.
func (m *carelessTerm) decide() {
	results, _ := os.ReadFile(filepath.Join(m.dir, m.now.out, "results.json")) // There may be no folder yet.
	if !strings.Contains(string(results), `"track": "`+m.now.track+`"`) {
		return
	}
	if status, _ := m.run("isrgrade decide " + m.now.out + " ada --deduct 5"); status == exit.Passed {
		m.now.deducted["ada"] = 5
	}
}

// fill checks the property: each score that is written is that of the assignment's file and the decisions.
func (m *carelessTerm) fill() (hasWritten bool) {
	sheet := fmt.Sprintf("sheet%d", m.random.Uint32())
	const form = "Student,ID,SIS User ID,SIS Login ID,Section,Lab %d (70%[1]d)\n    Points Possible,,,,,100\n" +
		"Ada,101,,ada,,\nBen,102,,ben,,\nCy,103,,cy,,\n"
	m.write(sheet+".csv", fmt.Sprintf(form, m.now.number))
	m.run("isrgrade grades fill --results " + m.now.out + " --sheet " + sheet + ".csv --write-changes")
	written, err := os.ReadFile(filepath.Join(m.dir, sheet+"-changes.csv"))
	if err != nil || m.isOverruled || m.hasFlagsOnly {
		return err == nil
	}
	rows, err := csv.NewReader(strings.NewReader(string(written))).ReadAll()
	if err != nil {
		m.Fatal(err)
	}
	for _, row := range rows {
		student := row[3]
		got, err := strconv.ParseFloat(row[len(row)-1], 64)
		if m.now.programs[student] != "" && (err != nil || math.Abs(got-m.now.score(student)) > 0.011) {
			m.Fatalf("%s gets %s, want %.2f", student, row[len(row)-1], m.now.score(student))
		}
	}
	return true
}

// assignment takes random steps, and then grades and fills until the scores are in a sheet.
func (m *carelessTerm) assignment(number int, track string) {
	m.begin(number, track)
	if m.random.IntN(2) == 0 { // The instructor has forgotten the settings.
		m.batch()
	}
	m.editSettings()
	steps := []func(){m.batch, m.batch, m.editSettings, m.decide, func() { m.fill() }}
	for range 4 {
		steps[m.random.IntN(len(steps))]()
	}
	for attempt := 0; !m.fill(); attempt++ {
		if attempt == 20 {
			m.Fatal("the instructor never gets the scores into a sheet")
		}
		m.batch()
	}
}

func TestSampledACarelessInstructorGivesTheRightGrades(t *testing.T) {
	t.Parallel()
	for round := range tier.Rounds(t, 1, 18) {
		t.Run(strconv.Itoa(round), func(t *testing.T) {
			t.Parallel()
			m := &carelessTerm{T: t, random: rand.New(rand.NewPCG(tier.SeedFrom(round), 0)), dir: t.TempDir()}
			m.write("cases/one.trace", "LAG_MAX 1000\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")
			m.write("private/two.trace", "LAG_MAX 500\nMIN_ISR 1\nREPLICAS 1 2\nt=0 STATUS\n")
			m.assignment(1, "isr")
			m.assignment(2, "produce")
		})
	}
}
