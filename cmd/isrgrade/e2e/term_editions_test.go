package e2e

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"testing"

	"isrgrade/cases"
	"isrgrade/cmd/isrgrade/internal/exit"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// This is the part of the random test of a term that needs the command line; grader/class/term_test.go has the rest.

// neverShrinks is a leader that never removes a follower. It earns other points in each edition.
const neverShrinks = `#!/bin/sh
read -r _ && read -r _ && read -r _ leader followers
isr=$leader leo=0
for id in $followers; do isr=$isr,$id; done
while read -r now verb id _ offset; do
  case $verb in
    APPEND) leo=$((leo + id)) ;;
    FETCH) eval "leo_$id=$offset" ;;
    STATUS)
      hw=$leo
      for id in $followers; do hw=$((leo_$id < hw ? leo_$id : hw)); done
      echo "$now LEO=$leo HW=$hw ISR=$isr WRITES=OK" ;;
  esac
done
`

// An editionTerm is an instructor's folder, in which the settings file may appear late, and change at any time.
type editionTerm struct {
	*testing.T
	random *rand.Rand
	dir    string
	out    string // the output folder in use
	told   string // what the commands have printed since the settings last changed
}

func (m *editionTerm) path(name string) string { return filepath.Join(m.dir, name) }

func (m *editionTerm) exists(name string) bool {
	_, err := os.Stat(m.path(name))
	return err == nil
}

// writeSettings writes grading.yaml, without the key if the edition is 0.
func (m *editionTerm) writeSettings(edition int) {
	text := "track: isr\n"
	if edition != 0 {
		text += fmt.Sprintf("suites: {edition: %d}\n", edition)
	}
	m.Logf("grading.yaml: %q", text)
	writeFile(m, m.dir, "grading.yaml", text)
	m.told = ""
}

// run runs a command with the settings file, if there is one.
func (m *editionTerm) run(args ...string) {
	m.Log(args)
	settings := noSettings
	if m.exists("grading.yaml") {
		settings = "--config=" + m.path("grading.yaml")
	}
	got := call(m, append(args, settings)...)
	if got.status == exit.JudgeError {
		m.Fatal(got.errOut)
	}
	m.told += got.out + got.errOut
}

// routes returns the exports of a term.
func routes() []string { return []string{"student", "github", "gradescope", "classroom50"} }

// runAll grades the class and updates every export, in a random order.
func (m *editionTerm) runAll() {
	steps := append(routes(), "batch")
	m.random.Shuffle(len(steps), func(i, k int) { steps[i], steps[k] = steps[k], steps[i] })
	for _, step := range steps {
		if step == "batch" {
			m.run("batch", m.path("class"), "-o", m.path(m.out))
		} else {
			m.run("export", step, "--update", m.path(step))
		}
	}
}

// points returns what the student gets from batch, and from each export.
func (m *editionTerm) points() []result.Points {
	class, err := os.ReadFile(filepath.Join(m.path(m.out), "results.json"))
	if err != nil {
		m.Fatal(err)
	}
	all := []result.Points{decoded[struct{ Results []result.Result }](m, class).Results[0].Score}
	settings := map[string]string{"gradescope": "grading.yaml", "classroom50": "autograder/grading.yaml"}
	for _, route := range routes() {
		args := []string{"check", "--diff", "--all", writeFile(m, m.path(route), "leader.sh", neverShrinks)}
		if name, isAutograder := settings[route]; isAutograder {
			args = append(args, "--config", filepath.Join(m.path(route), name))
		}
		score := regexp.MustCompile(`(?m)^(\S+) of 100 points$`).FindStringSubmatch(call(m, args...).out)
		all = append(all, decoded[result.Points](m, []byte(score[1])))
	}
	return all
}

func agree(points []result.Points) bool { return slices.Min(points) == slices.Max(points) }

// adviceOnEdition matches the line that batch or a refused update tells the instructor to write.
var adviceOnEdition = regexp.MustCompile(`(?:to make them agree|to keep their cases), [^"]*"[^"]*edition: (\d+)`)

func TestSampledEveryRouteGivesTheSamePointsOrTheInstructorIsTold(t *testing.T) {
	needAutograder(t)
	t.Parallel()
	for round := range tier.Rounds(t, 1, 9) {
		t.Run(strconv.Itoa(round), func(t *testing.T) {
			t.Parallel()
			m := &editionTerm{T: t, random: rand.New(rand.NewPCG(tier.SeedFrom(round), 0)), dir: t.TempDir(),
				out: "graded"}
			if err := os.Mkdir(m.path("class"), 0o755); err != nil {
				t.Fatal(err)
			}
			writeFile(t, m.path("class"), "ada.sh", neverShrinks)
			if round%3 == 2 { // the other terms begin without a settings file
				m.writeSettings(m.random.IntN(cases.NewestEdition + 1))
			}
			m.runAll()
			if points := m.points(); !agree(points) {
				t.Fatalf("a new assignment gives %v", points)
			}
			m.writeSettings(0)
			m.checkAgreement()
			for step := range min(round, 2) {
				if m.random.IntN(3) == 0 {
					m.out = fmt.Sprint("graded", step)
				}
				m.writeSettings(m.random.IntN(cases.NewestEdition + 1))
				m.checkAgreement()
			}
		})
	}
}

// checkAgreement checks the property, and that the advice ends a disagreement.
func (m *editionTerm) checkAgreement() {
	m.runAll()
	// An update and batch may each name another edition. The instructor then needs both pieces of advice in turn.
	for attempt := 0; ; attempt++ {
		points, advice := m.points(), adviceOnEdition.FindStringSubmatch(m.told)
		if advice == nil && !agree(points) || advice != nil && attempt == 2 {
			m.Fatalf("batch and %v give %v after %d edits, and have printed:\n%s", routes(), points, attempt, m.told)
		}
		if advice == nil {
			return
		}
		edition, _ := strconv.Atoi(advice[1])
		m.writeSettings(edition)
		m.runAll()
	}
}
