package class

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/grader/class/platform/sheetroute"
)

// refusesAsOlder reports whether fill and verify refuse a sheet. They must agree, and have no other reason than its age.
func (term *moodleTerm) refusesAsOlder(text []byte) bool {
	_, err := term.book.FillSheet(term.read(text), sheetroute.Options{})
	_, verifyErr := term.book.FillSheet(term.read(text), sheetroute.Options{Verify: true})
	if (err == nil) != (verifyErr == nil) || err != nil && !strings.Contains(err.Error(), "is older than") {
		term.t.Fatalf("fill: %v; verify: %v", err, verifyErr)
	}
	return err != nil
}

// The name of a recording begins with the number of Moodle's state.
func TestExactlyTheOlderRecordedWorksheetsAreRefused(t *testing.T) {
	for _, folder := range []string{"plain", "twenty", "workflow", "penalty", "attempts"} {
		files, err := os.ReadDir(filepath.Join("testdata", "moodle", folder))
		if err != nil {
			t.Fatal(err)
		}
		read := func(file os.DirEntry) []byte { return recorded(t, folder+"/"+strings.TrimSuffix(file.Name(), ".csv")) }
		for _, first := range files {
			term := newMoodleTerm(t, nil)
			term.verify(read(first))
			for _, second := range files {
				hasSameDates := folder == "twenty" && first.Name()[0] == '3' && second.Name()[0] == '2'
				want := second.Name()[0] < first.Name()[0] && !hasSameDates
				translated := bytes.ReplaceAll(withUnknownTitles(read(second)), []byte("Participant "), []byte("Osallistuja"))
				for form, text := range [][]byte{read(second), translated, append(read(second), "Total\n"...)} {
					if term.refusesAsOlder(text) != want {
						t.Errorf("%s: form %d of %s after %s: want refused = %t", folder, form, second.Name(), first.Name(), want)
					}
				}
			}
		}
	}
}

func TestAWorksheetIsRefusedExactlyIfItLacksAKnownGrade(t *testing.T) {
	teachers := rapid.SampledFrom([]teacher{teacherInUTC, teacherInLosAngeles, germanTeacher, {offset: 825 * time.Minute}})
	ids := []string{"1", "2", "3"}
	rapid.Check(t, func(r *rapid.T) {
		m := &simulatedMoodle{records: map[string]moodleRecord{}, now: recordingTime}
		for i, id := range ids {
			m.records[id] = moodleRecord{submitted: recordingTime.Add(-time.Duration(i) * 431 * time.Minute)}
		}
		var downloads [][]byte
		for _, grade := range []string{"10", "20", "30", "40", "50"} {
			// Daylight saving time could explain up to two hours.
			m.now = m.now.Add(time.Duration(rapid.IntRange(121, 60000).Draw(r, "minutes")) * time.Minute)
			m.upload(worksheetRows{rapid.SampledFrom(ids).Draw(r, "student"): {"Grade": grade}}, true)
			downloads = append(downloads, m.download(teachers.Draw(r, "teacher")))
		}
		term, newest := newMoodleTerm(r, nil), 0
		for _, at := range rapid.SliceOfN(rapid.IntRange(0, 4), 2, 6).Draw(r, "order") {
			if got := term.refusesAsOlder(downloads[at]); got != (at < newest) {
				r.Fatalf("refused = %t for\n%s\nafter\n%s", got, downloads[at], downloads[newest])
			}
			if at >= newest {
				term.verify(downloads[at])
				newest = at
			}
		}
	})
}
