package class

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// A termPlatform is where the students of a [termModel] hand in, and where their grades are.
type termPlatform interface {
	handIn(id string, version int)
	unpack(into *classroom, id string, version int)
	export() []byte
	upload(filled []byte)
	typeGrade(id, grade string)
	gradeOf(id string) string
	setMaximum(points string)
	// noteRead and isException implement the platform's row of the exceptions in docs/reference/grade-sheets.md.
	noteRead(snapshot)
	isException(id string, newest int) bool
}

type termPlatforms map[string]func(*testing.T) termPlatform

// orderlyPlatforms are those on which a fresh download always has the newest work.
func orderlyPlatforms() termPlatforms {
	return termPlatforms{"Moodle": newMoodlePlatform, "Canvas": newCanvasPlatform, "clones": newClonesPlatform}
}

type studentVersion struct {
	id      string
	version int
}

type moodlePlatform struct {
	t *testing.T
	simulatedMoodle
	unpacked, newestShown map[string]int
	folders               map[string]string       // what each student's folder holds
	wasShown              map[studentVersion]bool // by any worksheet that was read
	wasStale              map[string]bool         // when a folder was first graded, a worksheet had shown a later version
}

func newMoodlePlatform(t *testing.T) termPlatform {
	return &moodlePlatform{
		t:       t,
		records: map[string]moodleRecord{"3": {}}, decimals: 2, now: recordingTime,
		unpacked: map[string]int{}, newestShown: map[string]int{},
		wasShown: map[studentVersion]bool{}, wasStale: map[string]bool{}, folders: map[string]string{},
	}
}

func (p *moodlePlatform) handIn(id string, _ int) {
	record := p.records[id]
	record.submitted = p.now
	p.records[id] = record
}

func (p *moodlePlatform) unpack(into *classroom, id string, version int) {
	folder := "Participant_" + id + "_assignsubmission_file"
	into.write(folder+"/"+fileOf(version), programOf(version))
	p.unpacked[id] = version
	p.folders[id] = id
	for _, name := range []string{fileOf(1), fileOf(3)} {
		text, _ := os.ReadFile(filepath.Join(into.dir, folder, name))
		p.folders[id] += string(text)
	}
	if _, found := p.wasStale[p.folders[id]]; !found {
		p.wasStale[p.folders[id]] = version < p.newestShown[id]
	}
}

// Changes are days apart, so that no time zone can explain one.
func (p *moodlePlatform) export() []byte {
	sheet := p.download(teacherInUTC)
	p.now = p.now.Add(49*time.Hour + 7*time.Minute)
	return sheet
}

func (p *moodlePlatform) upload(filled []byte) {
	p.simulatedMoodle.upload(parseWorksheet(p.t, filled), true)
}

func (p *moodlePlatform) typeGrade(id, grade string) {
	record := p.records[id]
	record.grade = grade
	record.modified = p.now
	p.records[id] = record
}

func (p *moodlePlatform) gradeOf(id string) string { return p.records[id].grade }

func (p *moodlePlatform) noteRead(d snapshot) {
	for id, version := range d.versions {
		if version >= p.newestShown[id] {
			p.newestShown[id] = version
			p.wasShown[studentVersion{id, version}] = true
		}
	}
}

func (p *moodlePlatform) isException(id string, newest int) bool {
	used := studentVersion{id, p.unpacked[id]}
	return used.version > 0 && used.version != newest && (p.wasStale[p.folders[id]] || !p.wasShown[used])
}

type canvasPlatform struct {
	t          *testing.T
	grades     map[string]string
	downloaded map[string]int // the newest version in any download that was graded
	maximum    string
}

func newCanvasPlatform(t *testing.T) termPlatform {
	return &canvasPlatform{t, map[string]string{}, map[string]int{}, "100.00"}
}

var termNames = map[string]string{"1": "Ada", "2": "Bo", "3": "Cy"}

func (p *canvasPlatform) unpack(into *classroom, id string, version int) {
	name := fmt.Sprintf("test%s_%s_%d%[2]s_%[4]s", strings.ToLower(termNames[id]), id, 900+version, fileOf(version))
	into.write(name, programOf(version))
	p.downloaded[id] = max(p.downloaded[id], version)
}

func (p *canvasPlatform) export() []byte {
	sheet := []byte("Student,ID,SIS Login ID,Section,Replication (1234)\n    Points Possible,,,," + p.maximum + "\n")
	for _, id := range enrolled {
		sheet = fmt.Appendf(sheet, "\"Test, %s\",%s,user%[2]s,A,%s\n", termNames[id], id, p.grades[id])
	}
	return sheet
}

func (p *canvasPlatform) upload(filled []byte) {
	rows, err := csv.NewReader(bytes.NewReader(filled)).ReadAll()
	if err != nil {
		p.t.Fatal(err)
	}
	for _, row := range rows[2:] {
		p.grades[row[1]] = row[len(row)-1]
	}
}

func (p *canvasPlatform) handIn(string, int)                     {}
func (p *canvasPlatform) noteRead(snapshot)                      {}
func (p *canvasPlatform) typeGrade(id, grade string)             { p.grades[id] = grade }
func (p *canvasPlatform) gradeOf(id string) string               { return p.grades[id] }
func (p *canvasPlatform) isException(id string, newest int) bool { return p.downloaded[id] < newest }
