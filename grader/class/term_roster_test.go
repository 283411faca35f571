package class

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/report/attention"
	"isrgrade/internal/testing/tier"
)

// A rosterTerm is the random term in which the instructor's own roster tells how late each upload is. The truth is
// hidden from isrgrade in the usual ways: the column is renamed, or the roster is missing or has not been updated.
type rosterTerm struct {
	*termModel
	lateRule
	isCanvas bool
	delays   map[string]time.Duration // of each student's newest version
	lastRead string                   // the last roster whose column could be read
}

// handInAgain lets a student hand in. Work that follows late work is later still.
func (m *rosterTerm) handInAgain(id string) {
	m.handIn(id)
	if m.delays[id] > 0 || m.random.IntN(2) == 0 {
		m.delays[id] += time.Duration(1+m.random.IntN(40)) * time.Hour
	}
}

func (m *rosterTerm) roster(heading string) string {
	text := "id,name," + heading + "\n"
	for _, id := range enrolled {
		cell := ""
		if m.delays[id] > 0 {
			cell = fmt.Sprintf("%.0fh", m.delays[id].Hours())
		}
		text += fmt.Sprintf("%s,%s,%s\n", id, termNames[id], cell)
	}
	return text
}

// anyRoster returns the text of a roster, or "" for none, and reports whether it has all facts.
func (m *rosterTerm) anyRoster() (text string, isComplete bool) {
	switch m.random.IntN(5) {
	case 0:
		return m.roster("when"), false
	case 1:
		return "", false
	case 2:
		return m.lastRead, false
	}
	m.lastRead = m.roster("late")
	return m.lastRead, true
}

func (m *rosterTerm) batchWith(roster string) {
	m.Logf("batch of %v, which is late by %v, with the roster\n%s", m.fresh().versions, m.delays, roster)
	m.must(os.RemoveAll(m.class.dir))
	for id, version := range m.fresh().versions {
		name := id + ".sh"
		if mark := map[bool]string{true: "LATE_"}[m.delays[id] > 0]; m.isCanvas {
			name = fmt.Sprintf("test%s_%s%s_%d%[3]s_leader.sh", strings.ToLower(termNames[id]), mark, id, 900+version)
		}
		m.class.write(name, programOf(version))
	}
	found, err := collect.Find(m.class.dir, nil)
	m.must(err)
	plan := m.class.plan
	plan.Submissions = found.Submissions
	plan.Folder = found.Folder
	if roster != "" {
		plan.Roster, err = collect.ParseRoster("class.csv", []byte(roster))
		m.must(err)
		plan.Gaps = plan.Roster.Join(found.Submissions)
	}
	_, err = batch.Run(m.Context(), plan)
	m.must(err)
}

// sayOnTime gives "--late 0" without an id, if that is true of all whom the list offers it for.
func (m *rosterTerm) sayOnTime() {
	for _, r := range m.open().book.Index().Records() {
		if r.IsUnmentioned() && m.delays[r.ID] > 0 {
			return
		}
	}
	m.Log("decide --late 0")
	_, _, err := decide.RecordOnTime(m.class.plan.Out, findTrack)
	m.must(err)
}

// check wants each score that is not held to be the true one. With all facts, only a zero may be held, or a second
// punctual upload about which the roster's cell has stayed empty.
func (m *rosterTerm) check(isComplete bool) {
	book := m.open().book
	holds := attention.Holds(book.Index())
	for _, graded := range book.Results {
		version, delay := m.fresh().versions[graded.ID], m.delays[graded.ID]
		want := m.apply(m.earned[version%3], delay)
		isKnown := m.isCanvas && delay == 0 || isComplete && delay > 0 && want > 0
		switch hold := holds[graded.ID]; {
		case hold == nil && graded.Score() != want:
			m.Fatalf("%s goes out with %s, and has earned %s", graded.ID, graded.Score(), want)
		case hold != nil && isKnown:
			m.Fatalf("%s is held: %s", graded.ID, hold.Reason())
		}
	}
}

func TestSampledEachGradeThatGoesOutIsTheTrueOne(t *testing.T) {
	earned := earnedByVersions(t)
	for round := range tier.Rounds(t, 2, 10) {
		t.Run(fmt.Sprint(round), func(t *testing.T) {
			t.Parallel()
			m := &rosterTerm{termModel: newTerm(t, newCanvasPlatform(t)), isCanvas: round%2 == 0}
			m.earned = earned
			m.random = rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
			m.delays = map[string]time.Duration{}
			m.lateRule = drawRule(m.random)
			m.class.plan.Late = m.setting()
			m.handInAgain("1")
			for range 6 {
				m.handInAgain(enrolled[m.random.IntN(len(enrolled))])
				roster, isComplete := m.anyRoster()
				m.batchWith(roster)
				m.check(isComplete)
				if m.random.IntN(2) == 0 {
					m.sayOnTime()
					m.check(isComplete)
				}
			}
			checkPrintedCommands(t, m.class.plan.Out)
		})
	}
}
