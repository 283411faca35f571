package class

import (
	"testing"

	"pgregory.net/rapid"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/internal/testing/tier"
)

func TestSampledVerifyAgreesExactlyWhenThePlatformHasTheFinalScores(t *testing.T) {
	programs := []string{scriptWith(), scriptWith("shrink-at-limit"), script(faultDirective)}
	checkSeeded(t, tier.Rounds(t, 1, 12), func(r *rapid.T) {
		m := &platformModel{
			t: t, class: newClassroom(t, nil), isMoodle: rapid.Bool().Draw(r, "Moodle"),
			cells: map[string]string{}, locked: map[string]bool{},
			gradedAt: map[string]int{}, handedAt: map[string]int{}, waiting: map[string]string{},
			isUnseen: map[string]bool{}, remembered: map[string]string{},
			isLate: rapid.Bool().Draw(r, "late policy"), inGroup: rapid.Bool().Draw(r, "group"),
			ours: map[string][]string{}, accepted: map[string][2]string{},
			words:      rapid.SampledFrom(platformLanguages).Draw(r, "language"),
			isReopened: rapid.Bool().Draw(r, "reopened"), lastAccepted: map[string][2]string{},
		}
		m.class.plan.Grading.Options.ScoreOnly = true
		section := func() int { return rapid.IntRange(0, 1).Draw(r, "section") }
		options := func() sheetroute.Options {
			return sheetroute.Options{
				Keep: rapid.Bool().Draw(r, "--keep"), ZeroMissing: rapid.Bool().Draw(r, "--zero-missing"),
			}
		}
		m.handIn("101", programs[0])
		m.handIn("102", programs[1])
		m.batch(r)
		m.fill(r, m.download(0), options())
		steps := []func(){
			func() { m.decide(r) },
			func() { m.upload(m.fill(r, m.download(section()), options())) },
			func() { m.fillOld(r, rapid.SampledFrom(m.downloads).Draw(r, "download"), options()) },
			func() { m.upload(rapid.SampledFrom(m.filled).Draw(r, "file")) },
			func() { m.verify(r, section()) },
			func() { m.handIn(m.student(r), rapid.SampledFrom(programs).Draw(r, "program")) },
			func() { m.batch(r) },
			func() { m.batch(r, "101") },
			func() { m.merge(r) },
			func() { m.locked[m.student(r)] = m.isMoodle },
			func() { m.setGrade(m.student(r), rapid.SampledFrom([]string{"EX", "55", "N/A"}).Draw(r, "by hand")) },
			func() { m.followAdvice(r) },
			func() { m.deductAndAccept(r) },
		}
		for range 20 {
			steps[rapid.IntRange(0, len(steps)-1).Draw(r, "step")]()
		}
		m.followAdvice(r)
	})
}
