package class

import (
	"encoding/csv"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/result"
)

// drawTotal gives the assignment random points, in its settings and on the platform. The class is graded already.
func (m *termModel) drawTotal() {
	usual := []int{100, 2000, 10000, 15000}
	total := result.NewTotal(result.Points(append(usual, 100+m.random.IntN(30000))[m.random.IntN(len(usual)+1)]))
	m.Log("the assignment has", total, "points")
	m.class.plan.Total = total
	m.platform.setMaximum(total.String())
	for i, percent := range m.earned {
		m.earned[i] = (percent*total.Max() + 5000) / 10000
	}
	m.changed(m.fresh().versions)
	m.downloads = []snapshot{m.fresh()}
	m.batch(m.fresh(), m.fresh(), false)
}

func (p *moodlePlatform) setMaximum(points string) { p.maximum = points }
func (p *canvasPlatform) setMaximum(points string) { p.maximum = points }

var scoreOnPage = regexp.MustCompile(`class="score"><strong>([\d.]+)</strong> <span>of ([\d.]+) points`)

// checkSameNumbers checks that each written cell has the number of the student's row in results.csv, and that each row
// has the numbers of its page.
func (m *termModel) checkSameNumbers(written []sheetroute.Change) {
	out := m.class.plan.Out
	text, err := os.ReadFile(filepath.Join(out, folder.CSVFile))
	m.must(err)
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(string(text), "\ufeff"))).ReadAll()
	m.must(err)
	score, maximum := slices.Index(rows[0], "score"), slices.Index(rows[0], "max_score")
	for _, row := range rows[1:] {
		page, err := os.ReadFile(filepath.Join(out, folder.PageFolder, row[0]+".html"))
		m.must(err)
		want := []string{row[score], m.class.plan.Total.String()}
		got := scoreOnPage.FindStringSubmatch(string(page))
		if got == nil && row[score] == "" {
			continue // neither has a score
		}
		if got == nil || !slices.Equal(got[1:], want) || row[maximum] != want[1] {
			m.Fatalf("the page has %q, and results.csv %q; want %q", got, row, want)
		}
	}
	for _, cell := range written {
		// Every id of a student ends in the same digit.
		hasNumber := func(row []string) bool {
			return strings.HasSuffix(row[0], cell.Student[len(cell.Student)-1:]) && row[score] == exactGrade(cell.New)
		}
		if isZeroForMissing := exactGrade(cell.New) == "0"; !isZeroForMissing && !slices.ContainsFunc(rows, hasNumber) {
			m.Fatalf("the sheet gets %+v, but results.csv has %q", cell, rows)
		}
	}
}
