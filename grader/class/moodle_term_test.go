package class

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/grader/gradebook"
	"isrgrade/grader/result"
	"isrgrade/internal/tier"
)

// A moodleState is what Moodle offered at one moment: the worksheet, and the version of each student's files, from 1.
type moodleState struct {
	sheet    []byte
	versions map[string]int
}

type studentVersion struct {
	id      string
	version int
}

// termModel is a term in which the instructor may take any earlier download for any command.
type termModel struct {
	class     *classroom
	moodle    *simulatedMoodle
	downloads []moodleState // the last one is fresh

	graded, decided map[string]int          // the version in the last run, and the newest one at the last decision
	newestShown     map[string]int          // by any worksheet that was read
	wasShown        map[studentVersion]bool // by any worksheet that was read
	wasStale        map[studentVersion]bool // when it was first graded, a worksheet had shown a later one
}

func (m *termModel) fresh() moodleState { return m.downloads[len(m.downloads)-1] }

func (m *termModel) anyDownload(r *rapid.T) moodleState {
	return m.downloads[len(m.downloads)-1-rapid.IntRange(0, len(m.downloads)-1).Draw(r, "age")]
}

// changed makes a new download. Changes are days apart, so that no time zone can explain one.
func (m *termModel) changed(versions map[string]int) {
	m.downloads = append(m.downloads, moodleState{m.moodle.download(teacherInUTC), versions})
	m.moodle.now = m.moodle.now.Add(49*time.Hour + 7*time.Minute)
}

func (m *termModel) handIn(id string) {
	record, versions := m.moodle.records[id], maps.Clone(m.fresh().versions)
	record.submitted = m.moodle.now
	m.moodle.records[id] = record
	versions[id]++
	m.changed(versions)
}

func (m *termModel) typeGrade(id string) {
	record := m.moodle.records[id]
	record.grade, record.modified = "55", m.moodle.now
	m.moodle.records[id] = record
	m.changed(m.fresh().versions)
}

func (m *termModel) noteRead(d moodleState) {
	for id, version := range d.versions {
		if version >= m.newestShown[id] {
			m.newestShown[id], m.wasShown[studentVersion{id, version}] = version, true
		}
	}
}

func (m *termModel) batch(r *rapid.T, sheet, files moodleState) {
	m.noteRead(sheet)
	for id, version := range files.versions {
		program := []string{scriptWith(), scriptWith("late-alarm"), scriptWith("no-top")}[version%3]
		m.class.write("Participant_"+id+"_assignsubmission_file/leader.sh", fmt.Sprintln(program+"#", version))
		if _, found := m.wasStale[studentVersion{id, version}]; !found {
			m.wasStale[studentVersion{id, version}] = version < m.newestShown[id]
		}
	}
	found, err := Find(m.class.dir, nil)
	roster, rosterErr := parseRoster("sheet.csv", sheet.sheet)
	if err := errors.Join(err, rosterErr); err != nil {
		r.Fatal(err)
	}
	plan := m.class.plan
	plan.Entries, plan.Folder, plan.Students, plan.Roster = found.Entries, found.Folder, roster, roster.Join(found.Entries)
	if _, err := Run(r.Context(), plan); err != nil {
		r.Fatal(err)
	}
	m.graded = files.versions
}

func (m *termModel) open(r *rapid.T) *moodleTerm {
	book, err := ReadGradebook(m.class.plan.Out)
	if err != nil {
		r.Fatal(err)
	}
	return &moodleTerm{r, book}
}

func (m *termModel) fillAndUpload(r *rapid.T, d moodleState) {
	term := m.open(r)
	if _, err := term.read(d.sheet).Verify(term.book.Results, term.book.SheetOptions(gradebook.Options{})); err != nil {
		return // it is an older one; verify shows that a fresh one is never refused
	}
	m.noteRead(d)
	if text := term.fill(d.sheet, gradebook.Options{}).Text; text != nil {
		m.moodle.upload(parseWorksheet(r, text), true)
		m.changed(m.fresh().versions)
	}
}

func (m *termModel) decide(r *rapid.T, id string) {
	choices := []Override{{Reviewed: true}, {Deduct: new(result.Points(500))}, {Points: new(result.Points(5500))}}
	request := Request{IDs: []string{id}, Override: rapid.SampledFrom(choices).Draw(r, "decision")}
	if _, err := Decide(m.class.plan.Out, request, m.class.plan.Tracks); err != nil {
		r.Fatal(err)
	}
	m.decided[id] = m.fresh().versions[id]
}

// verify checks each student of whom verify says nothing, and returns the number of the others.
func (m *termModel) verify(r *rapid.T) int {
	m.noteRead(m.fresh())
	term := m.open(r)
	differences := term.verify(m.fresh().sheet).Differences
	for _, graded := range term.book.Results {
		id := graded.ID
		if slices.ContainsFunc(differences, func(d gradebook.Difference) bool { return d.ID == id }) {
			continue
		}
		newest, used := m.fresh().versions[id], studentVersion{id, m.graded[id]}
		isException := m.wasStale[used] || !m.wasShown[used] // the two of docs/instructors/moodle.md
		if m.moodle.records[id].grade != graded.Score.String() || used.version != newest && m.decided[id] != newest && !isException {
			r.Fatalf("%s has %s for version %d of %d, which gets %s", id, m.moodle.records[id].grade, used.version, newest, graded.Score)
		}
	}
	return len(differences)
}

func newTermModel(t *testing.T, r *rapid.T) *termModel {
	m := &termModel{
		class:     newClassroomOf(t, toy(), completeSuite(t, toy()), nil, nil),
		moodle:    &simulatedMoodle{records: map[string]moodleRecord{}, decimals: 2, now: recordingTime},
		downloads: []moodleState{{versions: map[string]int{}}},
		decided:   map[string]int{}, newestShown: map[string]int{},
		wasShown: map[studentVersion]bool{}, wasStale: map[studentVersion]bool{},
	}
	m.class.plan.Grading.Options.ScoreOnly = true
	m.handIn("1")
	m.handIn("2")
	m.downloads = []moodleState{m.fresh()}
	m.batch(r, m.fresh(), m.fresh())
	return m
}

func TestSampledAVerifiedGradeBelongsToTheNewestSubmission(t *testing.T) {
	checkSeeded(t, tier.Rounds(t, 4, 60), func(r *rapid.T) {
		m := newTermModel(t, r)
		for range 14 {
			id := rapid.SampledFrom([]string{"1", "2"}).Draw(r, "student")
			switch rapid.SampledFrom([]string{"hand in", "batch", "fill", "verify", "type", "decide"}).Draw(r, "action") {
			case "hand in":
				m.handIn(id)
			case "batch":
				m.batch(r, m.anyDownload(r), m.anyDownload(r))
			case "fill":
				m.fillAndUpload(r, m.anyDownload(r))
			case "verify":
				m.verify(r)
			case "type":
				m.typeGrade(id)
			case "decide":
				m.decide(r, id)
			}
		}
		m.fillAndUpload(r, m.fresh())
		m.verify(r)
	})
}

func TestSampledFreshDownloadsNeedNoDecision(t *testing.T) {
	checkSeeded(t, tier.Rounds(t, 1, 10), func(r *rapid.T) {
		m := newTermModel(t, r)
		for _, id := range rapid.SliceOfN(rapid.SampledFrom([]string{"1", "2"}), 4, 4).Draw(r, "students") {
			m.handIn(id)
			if rapid.Bool().Draw(r, "fill first") {
				m.fillAndUpload(r, m.fresh())
			}
			m.batch(r, m.fresh(), m.fresh())
			m.fillAndUpload(r, m.fresh())
			if open := m.verify(r); open > 0 {
				r.Fatalf("verify lists %d students", open)
			}
		}
	})
}
