package class

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

// A webTerm is the random term on Moodle's web service. Nobody downloads anything by hand, so the disorder comes from
// elsewhere: a colleague and the students act between any two requests, connections fail, and commands are killed.
type webTerm struct {
	mirroredClass
	random   *rand.Rand
	settings fakemoodle.Settings
	earned   [3]string // by version, modulo 3
	users    []int

	mutex    sync.Mutex
	versions map[int]int // the newest one of each user
	manual   map[int]int // the attempt for which the colleague has typed a grade that still counts
	opened   map[int]int // how many attempts the colleague may have opened
}

// membersOf returns the users who hand in with one. In a group's assignment, the first two are a group.
func (m *webTerm) membersOf(user int) []int {
	if m.settings.Teams && slices.Contains(m.users[:2], user) {
		return m.users[:2]
	}
	return []int{user}
}

func (m *webTerm) handInAgain(user int) {
	m.site.Advance(time.Minute)
	version, attempt := m.versions[user]+1, m.site.Record(user).Attempt
	m.t.Log(user, "hands in version", version)
	m.site.HandIn(user, fakemoodle.Work{Files: fakemoodle.Files{"leader.sh": programOf(version)}})
	for _, member := range m.membersOf(user) {
		m.versions[member] = version
		if typedFor, isTyped := m.manual[member]; isTyped && typedFor < attempt { // A new attempt gets a new grade.
			delete(m.manual, member)
		}
	}
}

func (m *webTerm) typeGrade(user int) {
	m.site.Advance(time.Minute)
	m.t.Log("the colleague types a grade for", user)
	m.manual[user] = m.site.Record(user).Attempt
	m.site.TypeGrade(user, "55")
	for _, member := range m.membersOf(user) {
		m.opened[member]++
	}
}

// disturb is the hook before each request. Moodle has no conditional write, so nobody can notice a grade that is typed
// between the last read and the write itself.
func (m *webTerm) disturb(kill func()) fakemoodle.Hook {
	return func(request fakemoodle.Request) fakemoodle.Action {
		m.mutex.Lock()
		defer m.mutex.Unlock()
		user := m.users[m.random.IntN(len(m.users))]
		switch event := m.random.IntN(60); {
		case event == 0:
			m.handInAgain(user)
		case event == 1 && !request.Is(saveForm):
			m.typeGrade(user)
		case event == 2:
			kill()
		case event < 6:
			return fakemoodle.Drop
		}
		return fakemoodle.Proceed
	}
}

// sendInDisorder runs a command that is disturbed, and then the same command in peace.
func (m *webTerm) sendInDisorder() moodleroute.Result {
	before := map[int]int{}
	for _, user := range m.users {
		before[user] = m.site.Record(user).Attempt - m.opened[user]
	}
	ctx, kill := context.WithCancel(m.t.Context())
	defer kill()
	m.site.Before(m.disturb(kill))
	m.site.After(once(saveForm, func() fakemoodle.Action { return fakemoodle.Drop }))
	_, _, err := m.trySend(ctx, gradeplan.Choices{ZeroMissing: true})
	m.t.Log("the disturbed send ends with", err)
	m.site.Before(nil)
	m.site.After(nil)
	m.mutex.Lock()
	defer m.mutex.Unlock()
	_, verified, err := m.trySend(m.t.Context(), gradeplan.Choices{ZeroMissing: true})
	if err != nil {
		m.t.Fatal(err)
	}
	for _, user := range m.users {
		if used := m.site.Record(user).Attempt - m.opened[user] - before[user]; used > 1 {
			m.t.Fatalf("one score has used %d attempts of user %d", used, user)
		}
	}
	return verified
}

// check looks only at Moodle and at what was done there, and never at what isrgrade has graded.
func (m *webTerm) check(verified moodleroute.Result) {
	for at, user := range m.users {
		record := m.site.Record(user)
		if _, isTyped := m.manual[user]; isTyped && record.Grade != "55" {
			m.t.Fatalf("the colleague's grade for user %d has become %q", user, record.Grade)
		}
		want := "0"
		if version := m.versions[user]; version > 0 {
			want = m.earned[version%3]
		}
		key := verified.Plan.Items[at].Key()
		isNamed := verified.HasDifference(func(d planreport.Difference) bool { return d.Key == key })
		lacksGrade := record.Grade != want || record.Gradebook != want && !m.settings.Blind
		if lacksGrade && (verified.HasArrived() || !isNamed && m.versions[user] > 0) {
			m.t.Fatalf("user %d has %q, and %q in the gradebook; want %s", user, record.Grade, record.Gradebook, want)
		}
	}
}

func TestSampledAGradeThatWasSentBelongsToTheNewestSubmission(t *testing.T) {
	earned := earnedByVersions(t)
	for name, settings := range map[string]fakemoodle.Settings{
		"plain": {}, "attempts": {Attempts: -1}, "groups": {Teams: true}, "blind": {Blind: true},
		"groups with attempts": {Teams: true, Attempts: -1},
	} {
		for round := range tier.Rounds(t, 1, 3) {
			t.Run(fmt.Sprint(name, "/", round), func(t *testing.T) {
				t.Parallel()
				settings := settings
				settings.Due = time.Now().Add(-time.Hour)
				m := &webTerm{mirroredClass: newMirroredClass(t, settings), settings: settings}
				m.plan.Grading.Options.ScoreOnly = true
				m.random = rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
				m.versions, m.manual, m.opened = map[int]int{}, map[int]int{}, map[int]int{}
				for i, group := range []string{"Red", "Red", "Blue"} {
					m.users = append(m.users,
						m.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i), Group: group}))
					m.earned[i] = earned[i].String()
				}
				m.play()
			})
		}
	}
}

func (m *webTerm) play() {
	m.handInAgain(m.users[0])
	m.mustBatch()
	for range 4 {
		m.check(m.sendInDisorder())
		m.handInAgain(m.users[m.random.IntN(len(m.users))])
		if m.random.IntN(4) > 0 { // Otherwise batch is forgotten.
			m.mustBatch()
		}
	}
	for _, user := range m.users {
		m.handInAgain(user)
	}
	m.mustBatch()
	m.send(true, gradeplan.WholeClass)
	clear(m.manual)
	_, verified, _ := m.trySend(m.t.Context(), gradeplan.Choices{})
	m.check(verified)
}
