package class

import (
	"bytes"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"isrgrade/grader/class/grades"
	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/planreport"
	"isrgrade/grader/class/platform/sheetroute"
	"isrgrade/grader/class/record/assessment"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/result"
)

// A moodleTerm is a class whose results are in no output folder, so that it remembers sheets only in memory.
type moodleTerm struct {
	t    rapid.TB
	book grades.Grades
}

func newMoodleTerm(t rapid.TB, scores map[string]result.Points) *moodleTerm {
	term := &moodleTerm{t: t}
	for _, id := range slices.Sorted(maps.Keys(scores)) {
		graded := assessment.Assessment{
			ID: id, Program: "Participant_" + id + "_assignsubmission_file",
			Grade: result.Grade{Verdict: result.WrongAnswer, Score: scores[id], MaxScore: 10000},
		}
		term.book.Results = append(term.book.Results, graded)
	}
	return term
}

func (term *moodleTerm) read(text []byte) *sheetroute.Sheet {
	sheet, err := sheetroute.Read("sheet.csv", text)
	if err != nil {
		term.t.Fatal(err)
	}
	return sheet
}

// plan fills or verifies a sheet, and stores nothing.
func (term *moodleTerm) plan(text []byte, options sheetroute.Options) (sheetroute.Result, error) {
	options.Last.PlainColumn = "Lab" // Sakai's gradebook has no column that is known to be the assignment's.
	return term.book.FillSheet(term.read(text), options)
}

func (term *moodleTerm) fill(text []byte, options sheetroute.Options) sheetroute.Result {
	options.OnlyChanges = !bytes.HasPrefix(text, []byte("Student ID;")) // Sakai gets the whole sheet.
	options.WasWritten = term.book.HasFilled(text)
	filling, err := term.plan(text, options)
	if err := errors.Join(err, term.book.RememberFilled(text, filling, findTrack)); err != nil {
		term.t.Fatal(err)
	}
	return filling
}

func (term *moodleTerm) verify(text []byte) sheetroute.Result {
	verified, err := term.plan(text, sheetroute.Options{Verify: true})
	if err := errors.Join(err, term.book.RememberVerified(verified, findTrack)); err != nil {
		term.t.Fatal(err)
	}
	return verified
}

func (term *moodleTerm) resubmitted() (ids []string) {
	for _, row := range term.book.Store.Rows {
		if row.Submission.IsNewer {
			ids = append(ids, row.ID)
		}
	}
	return slices.Sorted(slices.Values(ids))
}

func TestAnUploadChangesExactlyTheCellsThatFillListed(t *testing.T) {
	teachers := []teacher{teacherInUTC, teacherInLosAngeles, germanTeacher, {offset: 345 * time.Minute}}
	rapid.Check(t, func(r *rapid.T) {
		m := &simulatedMoodle{records: map[string]moodleRecord{}, decimals: rapid.IntRange(0, 2).Draw(r, "decimals"), attempts: rapid.IntRange(1, 4).Draw(r, "attempts"), now: recordingTime}
		term := newMoodleTerm(r, map[string]result.Points{"1": 10000, "2": 7909, "3": 1582, "4": 0})
		for i, graded := range term.book.Results {
			m.records[graded.ID] = moodleRecord{submitted: recordingTime.Add(-time.Duration(i) * 431 * time.Minute)}
		}
		for range 8 {
			m.now = m.now.Add(time.Duration(rapid.IntRange(2, 2000).Draw(r, "minutes")) * time.Minute)
			graded := &term.book.Results[rapid.IntRange(0, 3).Draw(r, "student")]
			if rapid.Bool().Draw(r, "comment") {
				record := m.records[graded.ID]
				record.comment, record.modified = "<p>One.</p><p>Two.</p>", m.now
				m.records[graded.ID] = record
			} else {
				graded.Result.Score = rapid.SampledFrom([]result.Points{0, 1582, 7909, 10000}).Draw(r, "score")
			}
			download := m.download(rapid.SampledFrom(teachers).Draw(r, "teacher"))
			options := term.replacingEmptyAttempts(download)
			filling := term.fill(download, options)
			if rapid.Bool().Draw(r, "fill twice") && !bytes.Equal(term.fill(download, options).Text, filling.Text) {
				r.Fatal("the same command writes another file")
			}
			checkUpload(r, m, filling)
			verified := term.verify(m.download(rapid.SampledFrom(teachers).Draw(r, "teacher")))
			// The date of a new attempt can look like that of the last one in another time zone.
			verified.Differences = slices.DeleteFunc(verified.Differences, func(d planreport.Difference) bool {
				return m.records[d.ID].attempt > 1 && strings.Contains(d.Why, "only Moodle's gradebook")
			})
			if len(verified.Differences) > 0 || term.resubmitted() != nil {
				r.Fatalf("differences %+v, handed in again %v", verified.Differences, term.resubmitted())
			}
			for id, status := range verified.Record.Statuses {
				if status.Late.IsLate() {
					r.Fatalf("%s is %s", id, status.Late)
				}
			}
			for _, graded := range term.book.Results {
				if grade := m.records[graded.ID].gradebook; grade != graded.Score().String() {
					r.Fatalf("%s has %s in Moodle, want %s", graded.ID, grade, graded.Score())
				}
			}
		}
	})
}

// replacingEmptyAttempts returns the options of an instructor who wants each correction, also into an empty attempt.
func (term *moodleTerm) replacingEmptyAttempts(download []byte) (options sheetroute.Options) {
	preview, err := term.plan(download, options)
	if err != nil {
		term.t.Fatal(err)
	}
	for _, it := range preview.Plan.Items {
		if it.Obstacle == gradeplan.IntoEmptyAttempt {
			options.Replace = append(options.Replace, it.Key())
		}
	}
	return options
}

// checkUpload uploads the file, and ticks the box only if fill says so.
func checkUpload(r *rapid.T, m *simulatedMoodle, filling sheetroute.Result) {
	before, listed := maps.Clone(m.records), map[string]string{}
	for _, change := range filling.Changes {
		listed[strings.TrimPrefix(change.Student, "Participant ")] = change.New
	}
	if filling.Text != nil {
		m.upload(parseWorksheet(r, filling.Text), filling.HasCorrections)
	}
	for id, now := range m.records {
		grade, isListed := listed[id]
		isRight := now == before[id]
		if isListed {
			isRight = now.gradebook == grade && before[id].gradebook != grade && (now.comment == before[id].comment || now.attempt > before[id].attempt)
		}
		if !isRight {
			r.Fatalf("fill listed %v, and %s went from %+v to %+v", listed, id, before[id], now)
		}
	}
}

func TestOnlyARealResubmissionShowsInRecordedWorksheets(t *testing.T) {
	for _, test := range []struct{ folder, sheets, want string }{
		{"plain", "1-empty 2-uploaded-los-angeles 2-uploaded", ""},
		{"plain", "2-uploaded 3-changed-los-angeles", "2 3"},
		{"plain", "2-uploaded-los-angeles 3-changed 4-skipped-los-angeles", "2 3"},
		{"workflow", "3-released 3-released-german-dates 3-released", ""},
		{"attempts", "1-empty 2-uploaded 3-uploaded-twice 4-uploaded-three-times", ""},
	} {
		term := newMoodleTerm(t, nil)
		for name := range strings.FieldsSeq(test.sheets) {
			term.verify(recorded(t, test.folder+"/"+name))
		}
		if got := strings.Join(term.resubmitted(), " "); got != test.want {
			t.Errorf("%s: handed in again: %q, want %q", test.sheets, got, test.want)
		}
		for _, row := range term.book.Store.Rows {
			if row.Submission.Changes > 1 {
				t.Errorf("%s: %s has handed in %d times", test.sheets, row.ID, row.Submission.Changes)
			}
		}
	}
}

// withUnknownTitles gives a worksheet the header of a language that isrgrade does not know.
func withUnknownTitles(text []byte) []byte {
	header, rest, _ := bytes.Cut(text, []byte("\n"))
	return slices.Concat(regexp.MustCompile(`[aeiou]`).ReplaceAll(header, []byte("y")), []byte("\n"), rest)
}

func TestALaterDueDateGetsNoZeroAndFeedbackIsLeftOut(t *testing.T) {
	english := recorded(t, "twenty/1-empty")
	withWorkflow := bytes.ReplaceAll(english, []byte("Assignment is overdue by: 1 day"), []byte("Not marked"))
	withWorkflow = bytes.ReplaceAll(withWorkflow, []byte("Assignment is overdue by: 1 hour 6 mins"), []byte("Not marked"))
	for _, text := range [][]byte{english, withUnknownTitles(english)} {
		filling := newMoodleTerm(t, nil).fill(text, sheetroute.Options{ZeroMissing: true})
		zeros := regexp.MustCompile(`(?m)^"Participant (\d+)".*,0\.000001,20.00,Yes,-,-$`).
			ReplaceAllString(string(filling.Text), "$1")
		if _, got, _ := strings.Cut(zeros, "\n"); got != "17\n12\n13\n11\n16\n" {
			t.Errorf("want zeros for 17, 12, 13, 11 and 16, and the date of the grade last:\n%s", filling.Text)
		}
	}
	// The command that confirms the date of the class must not name 12 and 10, who have their own.
	filling := newMoodleTerm(t, nil).fill(withWorkflow, sheetroute.Options{ZeroMissing: true})
	if got := strings.Join(filling.ToConfirm, " "); filling.Text != nil || got != "17 13 11 16" {
		t.Errorf("with a workflow, %q are to be confirmed, and the sheet is %q", got, filling.Text)
	}
}

func TestAnOldWorksheetDoesNotCostAnAttempt(t *testing.T) {
	term := newMoodleTerm(t, map[string]result.Points{"57": 10000, "61": 7909, "59": 7909})
	term.fill(recorded(t, "attempts/1-empty"), sheetroute.Options{})
	for _, name := range []string{"2-uploaded", "1-empty"} {
		for i := range term.book.Store.Rows { // as in a folder of 1.11.0, which cannot tell that a worksheet is old
			term.book.Store.Rows[i].Snapshot = uploaded.Snapshot{}
		}
		filling := term.fill(recorded(t, "attempts/"+name), sheetroute.Options{})
		if filling.Text != nil || len(filling.Reopened) != 3 {
			t.Errorf("%s: changes %v, reopened %v", name, filling.Changes, filling.Reopened)
		}
	}
	replaced := term.fill(recorded(t, "attempts/2-uploaded"), sheetroute.Options{Replace: []string{"57"}})
	if len(replaced.UsedAttempts) != 1 {
		t.Errorf("with --replace: %v", replaced.Changes)
	}
}

func TestASkippedCorrectionOfAReopenedAttemptNeverVerifies(t *testing.T) {
	reopened := recorded(t, "attempts/2-uploaded")
	for _, clock := range []string{", 10:", ", 2:"} {
		term := newMoodleTerm(t, map[string]result.Points{"57": 10000, "61": 7909, "59": 7909, "62": 0})
		term.fill(recorded(t, "attempts/1-empty"), sheetroute.Options{})
		term.book.Results[0].Result.Score = 9500
		term.fill(reopened, sheetroute.Options{})
		verified := term.verify(bytes.ReplaceAll(reopened, []byte(", 10:"), []byte(clock)))
		if verified.Differences[0].ID != "57" {
			t.Errorf("at %s: %+v", clock, verified.Differences)
		}
	}
}

func TestADeductionForLateWorkIsNamedOnceAlthoughTheCellAgrees(t *testing.T) {
	for _, fills := range []bool{true, false} {
		term := newMoodleTerm(t, map[string]result.Points{"46": 9000, "48": 7909, "49": 10000})
		term.book.Results[0].Result.Score, term.book.Results[0].FinalScore = 10000, new(result.Points(9000))
		var got sheetroute.Result
		if fills {
			got = term.fill(recorded(t, "penalty/1-empty"), sheetroute.Options{})
		} else {
			got = term.verify(recorded(t, "penalty/2-uploaded"))
		}
		if len(got.LateDeductions) != 1 || got.LateDeductions[0].ID != "46" || got.LateDeductions[0].LateDeduction != 1000 {
			t.Errorf("got %+v, want the 10 points of participant 46", got.LateDeductions)
		}
		if again := term.verify(recorded(t, "penalty/2-uploaded")).LateDeductions; again != nil {
			t.Errorf("named again: %+v", again)
		}
	}
}

func TestMoodlesGradebookExportIsToldFromTheWorksheet(t *testing.T) {
	term := newMoodleTerm(t, map[string]result.Points{"9": 10000})
	for _, column := range []string{"", "Assignment: Leader (Real)"} {
		_, err := term.plan(recorded(t, "gradebook-export"), sheetroute.Options{Column: column})
		if err == nil || !strings.Contains(err.Error(), "Download grading worksheet") {
			t.Errorf("column %q: %v", column, err)
		}
	}
}

func TestAnOldGradeThatIsTypedAgainAfterAVerifiedUploadStays(t *testing.T) {
	term := newMoodleTerm(t, map[string]result.Points{"1": 10000})
	withGrade := func(grade string) []byte {
		return []byte("Identifier,Grade,Maximum grade\nParticipant 1," + grade + ",100.00\n")
	}
	term.fill(withGrade("50.00"), sheetroute.Options{})
	term.verify(withGrade("100.00"))
	if changes := term.fill(withGrade("50.0"), sheetroute.Options{}).Changes; changes != nil {
		t.Errorf("fill makes the changes %+v", changes)
	}
}
