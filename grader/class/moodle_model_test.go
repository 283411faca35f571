package class

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"html"
	"maps"
	"math"
	"math/big"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"
)

var recordingTime = time.Date(2026, 12, 30, 23, 30, 0, 0, time.UTC)

const moodleDateLayout = "Monday, 2 January 2006, 3:04 PM"

// A teacher has the preferences that change how Moodle writes dates.
type teacher struct {
	offset   time.Duration
	isGerman bool
}

var (
	teacherInUTC        = teacher{}
	teacherInLosAngeles = teacher{offset: -8 * time.Hour}
	germanTeacher       = teacher{isGerman: true}
)

func (who teacher) date(at time.Time) string {
	if at.IsZero() {
		return "-"
	}
	if who.isGerman {
		words := strings.NewReplacer("Monday", "Montag", "Wednesday", "Mittwoch", "December", "Dezember", "January", "Januar")
		return words.Replace(at.Add(who.offset).Format("Monday, 2. January 2006, 15:04"))
	}
	return at.Add(who.offset).Format(moodleDateLayout)
}

// A moodleRecord is what Moodle stores about one student.
type moodleRecord struct {
	grade, gradebook    string // the exact grade of the present attempt, and the last grade of any attempt
	comment             string // HTML
	submitted, modified time.Time
	attempt             int
	isReopened          bool
}

// simulatedMoodle is one assignment on a server in UTC.
type simulatedMoodle struct {
	records  map[string]moodleRecord // by participant
	decimals int
	maximum  string // "" for 100
	attempts int    // more than 1 if attempts are granted automatically
	now      time.Time
}

func (m *simulatedMoodle) download(who teacher) []byte {
	rows := [][]string{{"Identifier", "Status", "Grade", "Maximum grade", "Grade can be changed", "Last modified (submission)", "Last modified (grade)", "Feedback comments"}}
	for _, id := range slices.Sorted(maps.Keys(m.records)) {
		record, status := m.records[id], "Submitted for grading -  - "
		if record.submitted.IsZero() {
			status = "No submission - Assignment is overdue by: 1 day -  - "
		}
		if record.isReopened {
			status = "Reopened - 1 day late -  - "
		}
		comment := html.UnescapeString(regexp.MustCompile(`<.*?>`).ReplaceAllString(record.comment, ""))
		maximum := m.display(cmp.Or(m.maximum, "100"))
		rows = append(rows, []string{
			"Participant " + id, status, m.display(record.grade), maximum, "Yes",
			who.date(record.submitted), who.date(record.modified), comment,
		})
	}
	var text bytes.Buffer
	csv.NewWriter(&text).WriteAll(rows)
	return text.Bytes()
}

func (m *simulatedMoodle) display(grade string) string {
	if exact, ok := new(big.Rat).SetString(grade); ok {
		return exact.FloatString(m.decimals)
	}
	return ""
}

// exactGrade returns a grade with the two decimals that the gradebook shows.
func exactGrade(cell string) string {
	if value, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64); err == nil {
		return fmt.Sprint(math.Round(100*value) / 100)
	}
	return ""
}

// worksheetRows maps each participant to the cells of the row, by their titles.
type worksheetRows map[string]map[string]string

func parseWorksheet(t rapid.TB, text []byte) worksheetRows {
	lines, err := csv.NewReader(bytes.NewReader(bytes.TrimPrefix(text, []byte("\ufeff")))).ReadAll()
	if err != nil || !slices.Contains(lines[0], "Last modified (grade)") {
		t.Fatalf("Moodle would refuse %q: %v", text, err)
	}
	rows := worksheetRows{}
	for _, line := range lines[1:] {
		cells := map[string]string{}
		for at, title := range lines[0] {
			cells[title] = line[at]
		}
		rows[strings.TrimPrefix(cells["Identifier"], "Participant ")] = cells
	}
	return rows
}

// upload imports a worksheet. Moodle reads its dates as English ones in the server's time zone, whoever downloaded it.
func (m *simulatedMoodle) upload(rows worksheetRows, isTicked bool) {
	for id, cells := range rows {
		record := m.records[id]
		inSheet, _ := time.Parse(moodleDateLayout, cells["Last modified (grade)"])
		if !isTicked && record.modified.After(inSheet.Add(time.Minute)) {
			continue
		}
		if comment, found := cells["Feedback comments"]; found {
			record.comment = html.EscapeString(comment)
		}
		isFalse := strings.Trim(cells["Grade"], "0.,") == "" // Moodle 5.3 skips a zero like an empty cell.
		if grade := exactGrade(cells["Grade"]); !isFalse && grade != record.grade {
			record.grade, record.gradebook, record.modified = grade, grade, m.now
			if record.attempt+1 < m.attempts {
				record = moodleRecord{gradebook: grade, submitted: m.now, attempt: record.attempt + 1, isReopened: true}
			}
		}
		m.records[id] = record
	}
}

func recorded(t *testing.T, name string) []byte {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("testdata", "moodle", name+".csv"))
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestTheSimulatedMoodleReproducesTheRecordedUploads(t *testing.T) {
	var m *simulatedMoodle
	load := func(name string) {
		m = &simulatedMoodle{records: map[string]moodleRecord{}, decimals: 2, now: recordingTime}
		for id, cells := range parseWorksheet(t, recorded(t, name)) {
			record := moodleRecord{grade: exactGrade(cells["Grade"])}
			record.submitted, _ = time.Parse(moodleDateLayout, cells["Last modified (submission)"])
			record.modified, _ = time.Parse(moodleDateLayout, cells["Last modified (grade)"])
			m.records[id] = record
		}
	}
	replay := func(before, after string, who teacher, grades map[string]string) {
		rows := parseWorksheet(t, recorded(t, before))
		for id, grade := range grades {
			rows[id]["Grade"] = grade
		}
		m.upload(rows, false)
		visible := func(cells map[string]string) []any {
			return []any{exactGrade(cells["Grade"]), cells["Feedback comments"], cells["Last modified (submission)"], strings.HasPrefix(cells["Status"], "Reopened"), cells["Last modified (grade)"] == "-"}
		}
		got := parseWorksheet(t, m.download(who))
		for id, want := range parseWorksheet(t, recorded(t, after)) {
			if !slices.Equal(visible(got[id]), visible(want)) {
				t.Errorf("%s, participant %s: got %v, want %v", after, id, visible(got[id]), visible(want))
			}
		}
	}

	load("plain/3-changed")
	commented := m.records["9"]
	commented.comment = `<p>Well done.</p><p>Read <a href="notes">the notes</a> on a &lt; b.</p>`
	m.records["9"] = commented
	replay("plain/3-changed-los-angeles", "plain/4-skipped-los-angeles", teacherInLosAngeles, map[string]string{"7": "85", "8": "62.92", "3": "92.86", "2": "100"})
	replay("plain/3-changed", "plain/5-corrected", teacherInUTC, map[string]string{"7": "85", "8": "62.92", "2": "100"})
	if comment := m.records["9"].comment; strings.Contains(comment, "<") {
		t.Errorf("the comment keeps its markup: %s", comment)
	}

	load("twenty/2-uploaded")
	m.decimals = 0
	replay("twenty/3-no-decimals", "twenty/4-corrected", teacherInUTC, map[string]string{"14": "18"})
	if grade := m.records["18"].grade; grade != "16" {
		t.Errorf("15.82 becomes %s, want 16", grade)
	}

	load("workflow/3-released")
	replay("workflow/3-released-german-dates", "workflow/3-released-german-dates", germanTeacher, map[string]string{"41": "85"})

	load("attempts/1-empty")
	m.attempts = 3
	names := []string{"1-empty", "2-uploaded", "3-uploaded-twice", "4-uploaded-three-times"}
	for i, minute := range []int{57, 66, 69} {
		m.now = time.Date(2026, 12, 30, 22, minute, 0, 0, time.UTC)
		replay("attempts/"+names[i], "attempts/"+names[i+1], teacherInUTC, map[string]string{"57": "100", "61": "79.09", "59": "79.09"})
	}
}
