package class

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"strings"
	"testing"
	"time"

	"isrgrade/grader/class/platform/sheetroute"
)

// checkOldDownloadIsRefused checks that a platform's sheet gives no file to upload once it is over an hour old.
func (m *termModel) checkOldDownloadIsRefused(term *moodleTerm, sheet []byte) {
	filled, err := term.plan(sheet, sheetroute.Options{Age: 61 * time.Minute, ZeroMissing: true})
	m.must(err)
	if filled.Text != nil {
		m.Fatalf("an old download is filled: %q", filled.Text)
	}
}

// sakaiPlatform has a gradebook that states the maximum in a heading, and writes decimal commas. Its submissions are
// named as Canvas's.
type sakaiPlatform struct{ *canvasPlatform }

func newSakaiPlatform(t *testing.T) termPlatform {
	return sakaiPlatform{newCanvasPlatform(t).(*canvasPlatform)}
}

func (p sakaiPlatform) export() []byte {
	sheet := fmt.Appendf(nil, "Student ID;Student Name;Quiz [10];Lab [%s]\n", p.maximum)
	for _, id := range enrolled {
		sheet = fmt.Appendf(sheet, "%s;Test, %s;7,5;%s\n", id, termNames[id],
			strings.Replace(p.grades[id], ".", ",", 1))
	}
	return sheet
}

func (p sakaiPlatform) upload(filled []byte) {
	reader := csv.NewReader(bytes.NewReader(filled))
	reader.Comma = ';'
	rows, err := reader.ReadAll()
	if err != nil {
		p.t.Fatal(err)
	}
	for _, row := range rows[1:] {
		if strings.Contains(row[3], ".") {
			p.t.Fatalf("Sakai would misread %q", row)
		}
		p.grades[row[0]] = strings.Replace(row[3], ",", ".", 1)
	}
}
