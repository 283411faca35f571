package class

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"

	"isrgrade/grader/class/batch"
	"isrgrade/grader/class/collect"
	"isrgrade/grader/class/decide"
	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/session"
	"isrgrade/grader/result"
	"isrgrade/internal/testing/tier"
)

// enrolled are the students of a term. The last one has not handed in when it begins.
var enrolled = []string{"1", "2", "3"}

// A snapshot is what a platform offered at one moment: the sheet, and the version of each student's files, from 1.
type snapshot struct {
	sheet    []byte
	versions map[string]int
}

// termModel is a term in which the instructor may take any earlier download for any command.
type termModel struct {
	*testing.T
	random    *rand.Rand
	class     *classroom
	platform  termPlatform
	downloads []snapshot       // the last one is fresh
	earned    [3]result.Points // by version, modulo 3
	deducted  map[string]result.Points
	decided   map[string]int // the student's newest version when the instructor last decided
}

// programOf returns one version of a student's program. Successive versions earn different points.
func programOf(version int) string {
	switch version {
	case cannotBeOpened:
		return "Rar!\x1a\x07 is how an archive in that format begins"
	case failsGrader:
		return fmt.Sprintln(script(faultDirective)+"#", version)
	}
	return fmt.Sprintln(scriptWith([]string{"", "shrink-at-limit", "never-shrinks"}[version%3])+"#", version)
}

// fileOf returns its name, which the student changes once.
func fileOf(version int) string {
	if version == cannotBeOpened {
		return "final.rar"
	}
	if version >= 3 {
		return "final.sh"
	}
	return "leader.sh"
}

func (m *termModel) must(err error) {
	m.Helper()
	if err != nil {
		m.Fatal(err)
	}
}

func (m *termModel) fresh() snapshot { return m.downloads[len(m.downloads)-1] }

func (m *termModel) anyDownload() snapshot {
	if m.random.IntN(2) == 0 {
		return m.fresh()
	}
	return m.downloads[m.random.IntN(len(m.downloads))]
}

func (m *termModel) changed(versions map[string]int) {
	m.downloads = append(m.downloads, snapshot{m.platform.export(), versions})
}

func (m *termModel) handIn(id string) {
	versions := maps.Clone(m.fresh().versions)
	versions[id]++
	m.Log(id, "hands in version", versions[id])
	m.platform.handIn(id, versions[id])
	m.changed(versions)
}

func (m *termModel) typeGrade(id string) {
	m.Log("somebody types a grade for", id)
	m.platform.typeGrade(id, "55")
	m.changed(m.fresh().versions)
}

// download unpacks the submissions into an empty folder or over the last ones.
func (m *termModel) download(files snapshot, overLast bool) {
	m.Log("download of", files.versions, "over the last:", overLast)
	if !overLast {
		m.must(os.RemoveAll(m.class.dir))
	}
	for id, version := range files.versions {
		m.platform.unpack(m.class, id, version)
	}
}

// batch unpacks a download, and grades it.
func (m *termModel) batch(sheet, files snapshot, overLast bool) {
	m.platform.noteRead(sheet)
	m.download(files, overLast)
	m.Log("batch with the sheet of", sheet.versions)
	found, err := collect.Find(m.class.dir, nil)
	roster, rosterErr := collect.ParseRoster("sheet.csv", sheet.sheet)
	m.must(errors.Join(err, rosterErr))
	plan := m.class.plan
	plan.Submissions = found.Submissions
	plan.Folder = found.Folder
	plan.Roster = roster
	plan.Gaps = roster.Join(found.Submissions)
	_, err = batch.Run(m.Context(), plan)
	// Everybody has handed in again, and the instructor says so.
	if errors.As(err, new(*session.OtherAssignmentError)) {
		acceptNewWork(m, plan.Out)
		_, err = batch.Run(m.Context(), plan)
	}
	m.must(err)
}

// nextAssignment gives batch new work of every student, after grades were written. The folder must not change.
func (m *termModel) nextAssignment() {
	for _, id := range enrolled {
		m.handIn(id)
	}
	m.download(m.fresh(), false)
	state := func() string {
		return m.class.file("results.csv") + m.class.file("state/facts.json") + m.class.file("state/journal.jsonl")
	}
	before := state()
	if _, err := m.class.tryRun(m.Context()); !errors.As(err, new(*session.OtherAssignmentError)) || state() != before {
		m.Fatalf("the next assignment ends with %v, or has changed the output folder", err)
	}
}

func (m *termModel) open() *moodleTerm {
	book, err := grades.Read(m.class.plan.Out)
	m.must(err)
	m.must(book.FindUngraded(nil))
	return &moodleTerm{m, book}
}

func (m *termModel) fillAndUpload(d snapshot) {
	term := m.open()
	if _, err := term.plan(d.sheet, sheetroute.Options{Verify: true}); err != nil {
		return // it is an older one; verify shows that a fresh one is never refused
	}
	m.platform.noteRead(d)
	m.checkOldDownloadIsRefused(term, d.sheet)
	filled := term.fill(d.sheet, sheetroute.Options{ZeroMissing: true})
	if filled.Doubts != nil { // the instructor overrules them, which is the worse case for verify
		filled = term.fill(d.sheet, sheetroute.Options{ZeroMissing: true, Replace: filled.ToConfirm})
	}
	m.Log("fill of the sheet of", d.versions, filled.Changes)
	m.checkSameNumbers(filled.Changes)
	isFresh := slices.Equal(d.sheet, m.fresh().sheet)
	if filled.Text != nil {
		m.platform.upload(filled.Text)
		m.changed(m.fresh().versions)
	}
	if isFresh && !filled.MayBeOld {
		m.checkFilled(filled)
	}
}

func (m *termModel) decide(id string, decision decision.Adjustment) {
	request := decide.Request{IDs: []string{id}, Adjustment: decision}
	_, _, err := decide.Record(m.class.plan.Out, request, m.class.plan.Tracks)
	if errors.As(err, new(*refusal.Error)) { // there is no score to deduct from
		return
	}
	m.must(err)
	m.Log("decision for", id, decision.Describe())
	m.decided[id] = m.fresh().versions[id]
	if decision.Deduct != nil {
		m.deducted[id] = *decision.Deduct
	}
}

// verify checks the promise for each student of whom verify says nothing, and returns the number of the others. It
// looks only at the platform and at the instructor's actions, and never at what isrgrade has graded.
func (m *termModel) verify(accepted ...string) int {
	m.Log("verify, accepting", accepted)
	term, fresh := m.open(), m.fresh()
	m.platform.noteRead(fresh)
	verified, err := term.plan(fresh.sheet, sheetroute.Options{Verify: true, Accept: accepted})
	m.must(errors.Join(err, term.book.RememberVerified(verified, findTrack)))
	for _, id := range accepted {
		m.decided[id] = fresh.versions[id]
	}
	for id, newest := range fresh.versions {
		grade := m.platform.gradeOf(id)
		isNamed := slices.ContainsFunc(verified.Differences, func(d planreport.Difference) bool { return d.Key == id })
		belongsToNewest := grade == max(0, m.earned[newest%3]-m.deducted[id]).String()
		if grade != "" && !isNamed && !belongsToNewest && m.decided[id] != newest && !m.platform.isException(id, newest) {
			m.Fatalf("%s has %s, but the newest version, %d, earns %s", id, grade, newest, m.earned[newest%3])
		}
	}
	return len(verified.Differences)
}

func newTerm(t *testing.T, platform termPlatform) *termModel {
	m := &termModel{T: t, class: newClassroom(t, nil), platform: platform}
	m.class.plan.Grading.Options.ScoreOnly = true
	m.downloads = []snapshot{{versions: map[string]int{}}}
	m.decided = map[string]int{}
	m.deducted = map[string]result.Points{}
	return m
}

// earnedByVersions returns what each version earns, modulo 3. A class of its own tells that.
func earnedByVersions(t *testing.T) (earned [3]result.Points) {
	sample := newTerm(t, newCanvasPlatform(t))
	each := snapshot{sample.platform.export(), map[string]int{"1": 3, "2": 1, "3": 2}}
	sample.batch(each, each, false)
	for i, graded := range sample.open().book.Results {
		if slices.Contains(earned[:], graded.Score()) {
			t.Fatalf("the score %s does not identify a version", graded.Score())
		}
		earned[i] = graded.Score()
	}
	return earned
}

// forEachTerm begins terms on each platform, and lets play continue them.
func forEachTerm(t *testing.T, platforms termPlatforms, rounds int, play func(*termModel)) {
	earned := earnedByVersions(t)
	for name, newPlatform := range platforms {
		for round := range rounds {
			t.Run(fmt.Sprint(name, "/", round), func(t *testing.T) {
				t.Parallel()
				m := newTerm(t, newPlatform(t))
				m.earned = earned
				m.random = rand.New(rand.NewPCG(tier.SeedFrom(round), 0))
				m.handIn("1")
				m.handIn("2")
				m.downloads = []snapshot{m.fresh()}
				m.batch(m.fresh(), m.fresh(), false)
				play(m)
			})
		}
	}
}

func TestSampledAVerifiedGradeBelongsToTheNewestSubmission(t *testing.T) {
	platforms := orderlyPlatforms()
	platforms["branches"] = newGuidePlatform
	forEachTerm(t, platforms, tier.Rounds(t, 1, 12), func(m *termModel) {
		m.drawTotal()
		total := m.class.plan.Total
		decisions := []decision.Adjustment{{Reviewed: true}, {Deduct: new(total.Of(500))}, {Points: new(total.Of(8501))}}
		for range 5 {
			for _, id := range enrolled {
				switch action := m.random.IntN(10); {
				case action < 3:
					m.decide(id, decisions[action])
				case action == 3:
					m.typeGrade(id)
				case action == 4:
					m.typeGrade(id)
					m.verify(id)
				}
				for m.random.IntN(5) < 2 {
					m.handIn(id)
				}
			}
			switch m.random.IntN(6) {
			case 0:
			case 1: // batch is forgotten
				m.download(m.anyDownload(), false)
			default:
				m.batch(m.anyDownload(), m.anyDownload(), m.random.IntN(3) == 0)
			}
			m.fillAndUpload(m.anyDownload())
			m.verify()
		}
		m.acceptHolds()
	})
}

func TestSampledFreshDownloadsNeedNoDecision(t *testing.T) {
	platforms := orderlyPlatforms()
	platforms["Sakai"] = newSakaiPlatform
	forEachTerm(t, platforms, tier.Rounds(t, 1, 3), func(m *termModel) {
		m.drawTotal()
		for range 4 {
			m.handIn(enrolled[m.random.IntN(len(enrolled))])
			if m.random.IntN(2) == 0 {
				m.fillAndUpload(m.fresh())
			}
			m.batch(m.fresh(), m.fresh(), false)
			m.fillAndUpload(m.fresh())
			if open := m.verify(); open > 0 {
				m.Fatalf("verify lists %d students", open)
			}
		}
		if ungraded := m.open().book.NewWork; ungraded != nil {
			m.Errorf("after a batch, this work is ungraded: %+v", ungraded)
		}
		m.nextAssignment()
	})
}

func TestPointsForNoSubmissionStayInQuestionWhenALaterSubmissionLeavesTheFolder(t *testing.T) {
	t.Parallel()
	// The author of a clone has another id with a submission than without one.
	platforms := termPlatforms{"Canvas": newCanvasPlatform, "clones": newClonesPlatform}
	forEachTerm(t, platforms, 1, func(m *termModel) {
		early := m.fresh()
		m.decide("3", decision.Adjustment{Points: new(result.Points(5000))})
		m.fillAndUpload(early)
		m.handIn("3")
		for _, files := range []snapshot{m.fresh(), early, early, m.fresh(), early} {
			m.batch(m.fresh(), files, false)
			if open := m.verify(); open != 1 {
				m.Fatalf("verify lists %d students, want the one who has handed in since", open)
			}
		}
		m.decide("3", decision.Adjustment{Reviewed: true})
		m.batch(m.fresh(), early, false)
		if open := m.verify(); open != 0 {
			m.Errorf("verify lists %d students after the points were accepted", open)
		}
	})
}
