package grades

import (
	"context"
	"slices"
	"time"

	"isrgrade/grader/class/platform/gradeplan"
	"isrgrade/grader/class/platform/mirror"
	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/platform/moodleroute"
	"isrgrade/grader/class/record/decision"
	"isrgrade/grader/class/record/refusal"
	"isrgrade/grader/class/record/students"
	"isrgrade/grader/class/record/uploaded"
	"isrgrade/grader/class/report/pages"
	"isrgrade/grader/class/session"
	"isrgrade/grader/class/store/folder"
	"isrgrade/grader/report"
	"isrgrade/internal/lists"
	"isrgrade/internal/suggest"
)

// MoodleAddress returns the address of the assignment that the output folder belongs to, or "" if it never read one.
func (b Grades) MoodleAddress() string { return b.Run.Moodle }

// IsFromMoodle reports whether the last run had its submissions from Moodle's web service.
func (b Grades) IsFromMoodle() bool { return b.Run.IsFromMoodle }

// MoodleStudents returns who each student of a class is in the output folder, by user id. The error is a *refusal.Error
// if the folder belongs to another assignment, or if its last run graded files, whose versions are not known.
func (b Grades) MoodleStudents(live *moodle.ClassState) (map[int64]moodleroute.User, error) {
	if err := b.Run.CheckMoodle(b.out, live.Address.String()); err != nil {
		return nil, err
	}
	if !b.Run.IsFromMoodle {
		remedy := "this links them, and grades only what has changed: " + suggest.Command("batch -o %s", b.out)
		return nil,
			refusal.New(remedy, "the results in %s are of files, and not yet linked to the work in Moodle", b.out)
	}
	byKey := map[string]students.Student{}
	for _, submission := range b.Run.Submissions {
		for _, key := range submission.Keys {
			if !submission.IsAbsent() {
				byKey[key] = submission
			}
		}
	}
	missing := b.storedRoster().Listed().Missing(b.Run.Roster)
	absentID := session.AbsentIDFunc(b.Run.Submissions, missing)
	earlier := mirror.Earlier{Submissions: b.Run.Submissions, Gone: b.Run.Gone, Rows: b.Store.Rows}
	earlier.RecallNumbers(live)
	all := map[int64]moodleroute.User{}
	for user, person := range earlier.People(live) {
		student := moodleroute.User{Student: person.Student()}
		student.ID = absentID(student.Student)
		if person.Number != "" {
			student.Keys = append(student.Keys, uploaded.ParticipantKey(person.Number))
		}
		shown := student.ID
		if submission, found := byKey[person.User]; found {
			student.ID, student.Graded = submission.ID, submission.Version.Moodle
			shown = submission.ID
		}
		if live.TeamSubmission { // A bare number names a group in the other commands.
			student.Keys = slices.DeleteFunc(student.Keys, func(key string) bool { return key == person.Number })
			shown = person.User
		}
		student.Keys = lists.AppendNew([]string{shown}, student.Keys...)
		all[user] = student
	}
	return all, nil
}

// ReadMoodle reads the grades of the output folder's assignment from Moodle. The caller must have called [Lock].
func (b Grades) ReadMoodle(
	ctx context.Context, client *moodle.Client, tracks report.Tracks,
) (*moodleroute.Book, error) {
	address, err := moodle.ParseAddress(b.Run.Moodle)
	if err != nil {
		return nil, err
	}
	out := folder.Folder(b.out)
	in := moodleroute.Input{Client: client, Log: &moodleroute.Log{Save: out.WriteSent, Keep: out.KeepBeforeSend}}
	if err := out.ReadSent(in.Log); err != nil {
		return nil, err
	}
	in.IsUnedited = pages.UneditedFunc(out)
	in.ReadClass = func(ctx context.Context) (*moodle.ClassState, map[int64]moodleroute.User, error) {
		live, err := client.Class(ctx, address.Module)
		if err != nil {
			return nil, nil, err
		}
		if err := live.CheckPoints(); err != nil {
			return nil, nil, refusal.New("then run the command again", "%v", err)
		}
		people, err := b.MoodleStudents(live)
		return live, people, err
	}
	book, err := moodleroute.Read(ctx, in)
	if err != nil {
		return nil, err
	}
	if book.Pages, err = b.pagesToSend(tracks, book.RevealedNames()); err != nil {
		return nil, err
	}
	return book, book.RecognizePages(ctx)
}

// pagesToSend returns the students' pages. It refuses those of other results than b has.
func (b Grades) pagesToSend(tracks report.Tracks, names map[string]string) (map[string]pages.Page, error) {
	out := folder.Folder(b.out)
	results, err := out.ReadJournal()
	if err != nil {
		return nil, err
	}
	defer results.Close()
	state, err := out.Load(results, session.Scope{}.Upgrader())
	if err != nil {
		return nil, err
	}
	if err := b.checkSameAs(state.Run.Time, state.Store); err != nil {
		return nil, err
	}
	scope := session.Scope{Out: b.out, Tracks: tracks, Roster: b.storedRoster()}
	return pages.ToSend(session.Stored(scope, state.Run, results, state.Store).ForReports(state.Run), names)
}

// CheckCurrent returns a *refusal.Error if a run or a decision has changed the output folder since b was read.
func (b Grades) CheckCurrent() error {
	now, err := Read(b.out)
	if err != nil {
		return err
	}
	return b.checkSameAs(now.Run.Time, now.Store)
}

func (b Grades) checkSameAs(runTime time.Time, store decision.Store) error {
	if runTime.Equal(b.Run.Time) && len(store.Log) == len(b.Store.Log) {
		return nil
	}
	return refusal.New("run the command again", "another command has just changed the scores in %s", b.out)
}

// RememberMoodle stores what a plan has found in Moodle, and whether its scores were converted. It stores the grades
// only if the plan has verified them.
func (b *Grades) RememberMoodle(
	book *moodleroute.Book, r moodleroute.Result, how gradeplan.Choices, tracks report.Tracks,
) error {
	record := r.Record
	record.IsPreview = !how.Verify
	record.Last = &decision.LastSheets{SheetFlags: b.LastFlags()}
	record.Last.Scale = how.Scale
	if !how.Verify {
		return b.Remember(record, tracks)
	}
	b.forgetRescored(r.Report)
	if err := b.Remember(record, tracks); err != nil {
		return err
	}
	return book.Settle(r)
}
