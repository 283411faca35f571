package class

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/late"
	"isrgrade/grader/class/report/attention"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/fakemoodle"
	"isrgrade/internal/testing/tier"
)

// A lateTerm is the random term with a late rule, on Moodle's web service. Students hand in again, get extensions and
// change section, and the instructor edits the rule and excuses students. The model knows only what was done, and
// computes each grade by the manual.
type lateTerm struct {
	mirroredClass
	lateRule
	random   *rand.Rand
	earned   [3]result.Points // by version, modulo 3
	students []*lateStudent
}

type lateStudent struct {
	user, version int
	grade         string

	// The true grade follows from these times. Moodle has shownDue and shownTime, which differ after a change of
	// section, or if the student has saved the same files again.
	due, handedIn       time.Time
	shownDue, shownTime time.Time

	excused int  // the version for which the instructor has given --late 0
	hasLast bool // whether a score has ever been free to go out
}

// A lateRule is the rule as the manual describes it.
type lateRule struct {
	percent      int
	grace, until time.Duration
}

func drawRule(random *rand.Rand) lateRule {
	grace, until := time.Duration(random.IntN(3))*time.Hour, time.Duration(random.IntN(5))*24*time.Hour
	return lateRule{5 + random.IntN(30), grace, until}
}

func (r lateRule) setting() *late.Rule {
	return &late.Rule{
		Deduct: result.Points(100 * r.percent), IsPercent: true, Per: late.Day,
		Grace: late.Duration(r.grace.Seconds()), Until: late.Duration(r.until.Seconds()),
	}
}

// apply returns the final score of work that is late by delay.
func (r lateRule) apply(earned result.Points, delay time.Duration) result.Points {
	if delay-r.grace > r.until {
		return 0
	}
	days := max(0, int(math.Ceil((delay-r.grace).Hours()/24)))
	return max(0, earned-result.Points(100*r.percent*days))
}

// act lets a student do something. Times are whole hours and a second, so they meet the boundaries.
func (m *lateTerm) act(s *lateStudent) {
	later := time.Duration(1+m.random.IntN(50))*time.Hour + time.Duration(m.random.IntN(2))*time.Second
	switch action := m.random.IntN(5); {
	case s.version == 0 || action == 0:
		s.version++
		s.shownTime = s.shownTime.Add(later)
		s.handedIn = s.shownTime
	case action == 1:
		s.shownDue = s.shownDue.Add(later)
		if s.shownDue.After(s.due) {
			s.due = s.shownDue
		}
	case action == 2 && s.hasLast: // a change of section
		s.shownDue = s.shownDue.Add(-later)
	case action == 3 && s.hasLast: // the same files again
		s.shownTime = s.shownTime.Add(later)
	}
	files := fakemoodle.Files{"leader.sh": programOf(s.version)}
	m.site.HandIn(s.user, fakemoodle.Work{Files: files, At: s.shownTime})
	m.site.ChangeStudent(s.user, func(student *fakemoodle.Student) { student.Due = s.shownDue })
}

// want returns the student's true score, and whether nothing calls for a hold.
func (m *lateTerm) want(s *lateStudent) (score result.Points, isPlain bool) {
	score = m.earned[s.version%3]
	if s.excused == s.version {
		return score, false
	}
	score = m.apply(score, s.handedIn.Sub(s.due))
	return score, s.excused == 0 && score > 0 && s.shownDue.Equal(s.due) && s.shownTime.Equal(s.handedIn)
}

func (m *lateTerm) sendAndCheck() {
	_, verified, err := m.trySend(m.t.Context(), gradeplan.Choices{})
	if err != nil {
		m.t.Fatal(err)
	}
	for at, s := range m.students {
		score, isPlain := m.want(s)
		hold := attention.Explain(verified.Plan.Items[at].Hold)
		if isPlain && hold != nil {
			m.t.Fatalf("%+v is held: %s", *s, hold.Reason())
		}
		if hold == nil { // What Moodle shows has cost nothing, and counts from now on.
			s.grade = score.String()
			s.hasLast = true
			s.due = s.shownDue
			s.handedIn = s.shownTime
		}
		if got := m.site.Record(s.user).Grade; got != s.grade {
			m.t.Fatalf("%+v: Moodle has %q", *s, got)
		}
	}
}

func TestSampledTheLateRuleFollowsTheFacts(t *testing.T) {
	earned := earnedByVersions(t)
	for round := range tier.Rounds(t, 1, 8) {
		t.Run(fmt.Sprint(round), func(t *testing.T) {
			t.Parallel()
			due := time.Now().Add(-1000 * time.Hour).Truncate(time.Second)
			m := &lateTerm{mirroredClass: newMirroredClass(t, fakemoodle.Settings{Due: due}), earned: earned}
			m.plan.Grading.Options.ScoreOnly = true
			m.random = rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
			start := due.Add(-30 * time.Hour)
			for i := range 4 {
				s := &lateStudent{user: m.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i)})}
				s.due, s.shownDue = due, due
				s.handedIn, s.shownTime = start, start
				m.students = append(m.students, s)
			}
			m.play()
		})
	}
}

func (m *lateTerm) play() {
	for step := range 4 {
		if step == 0 || m.random.IntN(3) == 0 {
			m.lateRule = drawRule(m.random)
			m.plan.Late = m.setting()
			m.t.Logf("the rule is %+v", m.lateRule)
		}
		for _, s := range m.students {
			m.act(s)
		}
		m.mustBatch()
		if s := m.students[m.random.IntN(len(m.students))]; m.random.IntN(3) == 0 {
			request := decide.Request{IDs: []string{fmt.Sprint("u", s.user)}}
			request.Adjustment = decision.Adjustment{Late: new(late.Duration(0))}
			if _, _, err := decide.Record(m.plan.Out, request, findTrack); err != nil {
				m.t.Fatal(err)
			}
			s.excused = s.version
		}
		m.sendAndCheck()
	}
	checkPrintedCommands(m.t, m.plan.Out)
}

func TestSampledAScoreDoesNotFollowAStudentIntoAnotherGroup(t *testing.T) {
	earned := earnedByVersions(t)
	for round := range tier.Rounds(t, 1, 3) {
		random := rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
		c := newMirroredClass(t, fakemoodle.Settings{Teams: true})
		c.plan.Grading.Options.ScoreOnly = true
		groups := []string{"Red", "Blue"}
		var users []int
		for i := range 4 {
			users = append(users, c.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i), Group: groups[i%2]}))
			c.site.HandIn(users[i], fakemoodle.Work{Files: fakemoodle.Files{"leader.sh": programOf(1 + i%2)}})
		}
		c.mustBatch()
		if random.IntN(2) == 0 {
			c.send(true)
		}
		moved := random.IntN(len(users))
		c.site.ChangeStudent(users[moved], func(s *fakemoodle.Student) { s.Group = groups[1-moved%2] })
		c.mustBatch()
		c.send(false)
		for i, user := range users {
			if got := c.site.Record(user).Grade; got != "" && got != earned[1+i%2].String() {
				t.Errorf("student %d has moved, and student %d has %s", moved, i, got)
			}
		}
		checkPrintedCommands(t, c.plan.Out)
	}
}

func TestAPunctualStudentWhoHandsInTwiceIsNeverHeld(t *testing.T) {
	t.Parallel()
	due := time.Now().Add(-time.Hour).Truncate(time.Second)
	c := newMirroredClass(t, fakemoodle.Settings{Due: due})
	c.plan.Grading.Options.ScoreOnly = true
	c.plan.Late = lateRule{percent: 10}.setting()
	ada := c.site.Enroll(fakemoodle.Student{First: "Ada"})
	for hour, version := range []int{1, 1, 2, 3} {
		at := due.Add(time.Duration(hour-3) * time.Hour)
		c.site.HandIn(ada, fakemoodle.Work{Files: fakemoodle.Files{"leader.sh": programOf(version)}, At: at})
		c.mustBatch()
		c.send(true)
	}
}
