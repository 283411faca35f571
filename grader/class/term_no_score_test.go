package class

import (
	"encoding/csv"
	"maps"
	"slices"
	"strings"
	"testing"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// These versions of a student's work cannot be graded. The other terms never count that far.
const (
	cannotBeOpened = 98
	failsGrader    = 99
)

func (m *termModel) handInVersion(id string, version int) {
	versions := maps.Clone(m.fresh().versions)
	versions[id] = version
	m.Log(id, "hands in version", version)
	m.platform.handIn(id, version)
	m.changed(versions)
}

// scoreInCSV returns a student's cell in the column "score" of results.csv.
func (m *termModel) scoreInCSV(id string) string {
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(m.class.file(folder.CSVFile), "\ufeff"))).ReadAll()
	m.must(err)
	at := slices.IndexFunc(rows, func(row []string) bool { return strings.HasSuffix(row[0], id) })
	return rows[at][slices.Index(rows[0], "score")]
}

// fillAndFindNamed grades and fills fresh downloads, and returns the students whom verify then names.
func (m *termModel) fillAndFindNamed() []string {
	m.batch(m.fresh(), m.fresh(), false)
	m.fillAndUpload(m.fresh())
	term := m.open()
	verified, err := term.book.FillSheet(term.read(m.fresh().sheet), sheetroute.Options{Verify: true})
	m.must(err)
	return namedIn(verified)
}

func TestSampledWorkThatNobodyHasSeenGetsNoGradeWithoutADecision(t *testing.T) {
	forEachTerm(t, orderlyPlatforms(), tier.Rounds(t, 1, 4), func(m *termModel) {
		m.drawTotal()
		if m.random.IntN(2) == 0 {
			m.fillAndUpload(m.fresh())
		}
		order := m.random.Perm(2)
		unopened, failed := enrolled[order[0]], enrolled[order[1]]
		before := map[string]string{unopened: m.platform.gradeOf(unopened), failed: m.platform.gradeOf(failed)}
		m.handInVersion(unopened, cannotBeOpened)
		m.handInVersion(failed, failsGrader)
		check := func(when string, wantNamed []string, want map[string]string) {
			named := m.fillAndFindNamed()
			got := map[string]string{unopened: m.platform.gradeOf(unopened), failed: m.platform.gradeOf(failed)}
			if !maps.Equal(got, want) || len(named) != len(wantNamed) {
				m.Fatalf("%s, the grades are %q and verify names %q; want %q and %q", when, got, named, want, wantNamed)
			}
		}
		check("without a decision", []string{unopened, failed}, before)
		if score := m.scoreInCSV(failed); score != "" {
			m.Errorf("the grader has failed, but results.csv has the score %s", score)
		}

		m.decide(unopened, decision.Adjustment{Note: "asked for a zip file"})
		check("after a note", []string{unopened, failed}, before)

		m.decide(unopened, decision.Adjustment{Reviewed: true})
		m.decide(failed, decision.Adjustment{Points: new(result.Points(100))}.Of(m.class.plan.Total))
		check("after the decisions", nil, map[string]string{unopened: "0", failed: "1"})
	})
}
