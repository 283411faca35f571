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

// A lateTerm is the random term with a late rule. Students hand in again and get extensions, and the instructor edits
// the rule and excuses students. The model knows only what was done, and computes each grade by the manual.
type lateTerm struct {
	mirroredClass
	random       *rand.Rand
	earned       [3]result.Points // by version, modulo 3
	percent      int
	grace, until time.Duration
	students     []*lateStudent
}

type lateStudent struct {
	user, version int
	handedIn, due time.Time
	excused       int  // the version for which the instructor has given --late 0
	hadWork       bool // whether an earlier version was graded
	grade         string
}

func (m *lateTerm) drawRule() {
	m.percent = 5 + m.random.IntN(30)
	m.grace = time.Duration(m.random.IntN(3)) * time.Hour
	m.until = time.Duration(m.random.IntN(5)) * 24 * time.Hour
	m.plan.Late = &late.Rule{
		Deduct: result.Points(100 * m.percent), IsPercent: true, Per: late.Day,
		Grace: late.Duration(m.grace.Seconds()), Until: late.Duration(m.until.Seconds()),
	}
	m.t.Logf("the rule is %+v", *m.plan.Late)
}

// act lets a student hand in, or get an extension. Times are whole hours and a second, so they meet the boundaries.
func (m *lateTerm) act(s *lateStudent) {
	switch action := m.random.IntN(4); {
	case s.version == 0 || action == 0:
		s.hadWork = s.version > 0
		s.version++
		later := time.Duration(1+m.random.IntN(50))*time.Hour + time.Duration(m.random.IntN(2))*time.Second
		s.handedIn = s.handedIn.Add(later)
		files := fakemoodle.Files{"leader.sh": programOf(s.version)}
		m.site.HandIn(s.user, fakemoodle.Work{Files: files, At: s.handedIn})
	case action == 1:
		s.due = s.due.Add(time.Duration(m.random.IntN(60)) * time.Hour)
		m.site.ChangeStudent(s.user, func(student *fakemoodle.Student) { student.Extension = s.due })
	}
}

// want returns the student's final score, and whether the score must or may be held instead.
func (m *lateTerm) want(s *lateStudent) (score result.Points, mustBeHeld, mayBeHeld bool) {
	score = m.earned[s.version%3]
	delay := s.handedIn.Sub(s.due.Add(m.grace))
	switch {
	case s.excused > 0:
		return score, s.excused != s.version, false
	case delay > m.until:
		return 0, false, s.hadWork
	}
	days := max(0, int(math.Ceil(delay.Hours()/24)))
	return max(0, score-result.Points(100*m.percent*days)), false, false
}

func (m *lateTerm) sendAndCheck() {
	_, verified, err := m.trySend(m.t.Context(), gradeplan.Choices{})
	if err != nil {
		m.t.Fatal(err)
	}
	for at, s := range m.students {
		score, mustBeHeld, mayBeHeld := m.want(s)
		isHeld := verified.Plan.Items[at].Hold != nil
		if isHeld != mustBeHeld && !mayBeHeld {
			m.t.Fatalf("%+v: the hold is %q", *s, attention.Explain(verified.Plan.Items[at].Hold).Reason())
		}
		if !isHeld {
			s.grade = score.String()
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
			for i := range 4 {
				user := m.site.Enroll(fakemoodle.Student{First: fmt.Sprint("S", i)})
				m.students = append(m.students, &lateStudent{user: user, due: due, handedIn: due.Add(-12 * time.Hour)})
			}
			m.play()
		})
	}
}

func (m *lateTerm) play() {
	for step := range 4 {
		if step == 0 || m.random.IntN(3) == 0 {
			m.drawRule()
		}
		for _, s := range m.students[step%2:] { // If everybody hands in again, batch asks for the assignment.
			m.act(s)
		}
		m.mustBatch()
		if s := m.students[m.random.IntN(len(m.students))]; m.random.IntN(2) == 0 {
			request := decide.Request{IDs: []string{fmt.Sprint("u", s.user)}}
			request.Adjustment = decision.Adjustment{Late: new(late.Duration(0))}
			if _, _, err := decide.Record(m.plan.Out, request, findTrack); err != nil {
				m.t.Fatal(err)
			}
			s.excused = s.version
		}
		m.sendAndCheck()
	}
}
