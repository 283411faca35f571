package pages

import (
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/class/store/journal"
	"isrgrade/grader/report"
)

// A Page is a student's page, as a platform gets it.
type Page struct {
	HTML []byte
	// Digest changes with what the page says, apart from the measurements of time and memory.
	Digest string
}

// ToSend returns the page of each submission that has a result, by id. They are those of [WriteFeedback].
func ToSend(class Input) (map[string]Page, error) {
	w := writer{Input: class, names: pageNames(class.Run.Submissions), page: report.NewPageWriter(class.Tracks)}
	unmeasured := w
	unmeasured.Run.PageShow = nil // Otherwise render would read the result again.
	all := map[string]Page{}
	for _, id := range class.IDs {
		full, err := class.Result(id)
		if err != nil {
			return nil, err
		}
		show, _ := feedbackShow(class.Run, id)
		var content strings.Builder
		if err := unmeasured.render(&content, withoutMeasurements(full.Conceal(show))); err != nil {
			return nil, err
		}
		page := Page{Digest: journal.HexDigest(content.String())}
		if page.HTML, err = w.feedbackPage(id, filepath.Join(w.Out, folder.PageFolder, w.names[id])); err != nil {
			return nil, err
		}
		all[id] = page
	}
	return all, nil
}

// withoutMeasurements removes what may differ when the same program is graded again in the same way.
func withoutMeasurements(a assessment.Assessment) assessment.Assessment {
	a.Grader, a.Confinement = "", ""
	a.Cases = slices.Clone(a.Cases)
	for i := range a.Cases {
		c := &a.Cases[i]
		c.WallMS, c.CPUMS, c.PeakRSSKB = 0, 0, 0
		c.Reason = "" // It has the value that has exceeded a limit; the verdict says which.
	}
	return a
}
