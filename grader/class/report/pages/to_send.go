package pages

import (
	"bytes"
	"cmp"
	"path/filepath"
	"slices"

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

// ToSend returns the page of each submission that has a result, by id. They are those of [WriteFeedback], except
// that the students in names, by id, get those names.
func ToSend(class Input, names map[string]string) (map[string]Page, error) {
	w := writer{Input: class, names: pageNames(class.Run.Submissions), page: report.NewPageWriter(class.Tracks)}
	fresh := w
	fresh.Run.PageShow = nil // Otherwise render would read the result again.
	all := map[string]Page{}
	for _, id := range class.IDs {
		full, err := class.Result(id)
		if err != nil {
			return nil, err
		}
		isRenamed := names[id] != "" && names[id] != full.Name
		full.Name = cmp.Or(names[id], full.Name)
		show, _ := feedbackShow(class.Run, id)
		var content, renamed bytes.Buffer
		if err := fresh.render(&content, withoutMeasurements(full.Conceal(show))); err != nil {
			return nil, err
		}
		page := Page{Digest: journal.HexDigest(string(Body(content.Bytes())))}
		if isRenamed {
			err = fresh.render(&renamed, full.Conceal(show))
			page.HTML = renamed.Bytes()
		} else {
			page.HTML, err = w.feedbackPage(id, filepath.Join(w.Out, folder.PageFolder, w.names[id]))
		}
		if err != nil {
			return nil, err
		}
		all[id] = page
	}
	return all, nil
}

// Body returns the part of a page that a student reads. A new style alone is no reason to send a page again, which
// would notify the student.
func Body(page []byte) []byte {
	_, body, _ := bytes.Cut(page, []byte("</head>"))
	body, _, _ = bytes.Cut(body, []byte(checksumStart))
	return body
}

// withoutMeasurements removes what may differ when the same program is graded again in the same way.
func withoutMeasurements(a assessment.Assessment) assessment.Assessment {
	a.Grader, a.Confinement = "", ""
	a.Cases = slices.Clone(a.Cases)
	for i := range a.Cases {
		c := &a.Cases[i]
		c.WallMS = 0
		c.CPUMS = 0
		c.PeakRSSKB = 0
		c.Reason = "" // It has the value that has exceeded a limit; the verdict says which.
	}
	return a
}
