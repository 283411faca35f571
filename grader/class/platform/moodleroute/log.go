package moodleroute

import (
	"sync"
	"time"

	"isrgrade/grader/class/platform/moodle"
	"isrgrade/grader/class/record/uploaded"
)

// A Log records each write before and after it is made, so that a command that was killed can be repeated. It is a
// small file of its own, because storing a grade with the output folder's decisions rewrites the reports.
type Log struct {
	Receipts map[int64]Receipt      `json:"receipts"`       // by user id
	HasCurve bool                   `json:"curve,omitzero"` // see [Book.hasCurve]
	Save     func(object any) error `json:"-"`              // replaces the file
	// Keep stores files about a user in a new folder, and returns its name.
	Keep func(user int64, files map[string][]byte) (string, error) `json:"-"`

	mutex sync.Mutex
}

// A Receipt is what was sent for one student.
type Receipt struct {
	// Base takes the place of the one that the output folder has, until [Book.Settle] is called.
	Base uploaded.Base `json:"base,omitempty"`
	Page string        `json:"page,omitempty"` // the digest of the last page that has arrived
	// PageName and PageTime are those that Moodle has then listed for its file. Releases up to 3.0.0 stored none.
	PageName string    `json:"page_name,omitempty"`
	PageTime time.Time `json:"page_time,omitzero"`
	Surprise *Surprise `json:"surprise,omitempty"` // the one that the instructor has yet to answer
	// OnlyPageAt is the time at which the student's form was last saved, if our page was then its only file.
	OnlyPageAt time.Time `json:"only_page_at,omitzero"`
}

// update changes the receipts of some students, and stores the log.
func (l *Log) update(all []*student, change func(at int, receipt *Receipt)) error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.Receipts == nil {
		l.Receipts = map[int64]Receipt{}
	}
	for at, s := range all {
		receipt := l.Receipts[s.UserID]
		change(at, &receipt)
		l.Receipts[s.UserID] = receipt
	}
	return l.Save(l)
}

// Settle forgets the grades, and the surprises that a plan answers, once the output folder has stored that plan.
func (b *Book) Settle(r Result) error {
	if err := b.recordAnswers(r); err != nil {
		return err
	}
	return b.Log.forgetGrades()
}

func (l *Log) forgetGrades() error {
	hadGrades := false
	for user, receipt := range l.Receipts {
		hadGrades = hadGrades || receipt.Base != nil
		receipt.Base = nil
		l.Receipts[user] = receipt
	}
	if !hadGrades {
		return nil
	}
	return l.Save(l)
}

// applyTo returns the rows with the grades that were written since they were stored.
func (l *Log) applyTo(rows uploaded.Rows, all []*student) uploaded.Rows {
	var written uploaded.Rows
	for _, s := range all {
		if base := l.Receipts[s.UserID].Base; base != nil {
			written = append(written, uploaded.Row{Student: s.person.Student, Grade: &base[0], Base: base})
		}
	}
	return rows.With(written)
}

func (l *Log) receiptOf(s *student) Receipt {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	return l.Receipts[s.UserID]
}

// isSentPage reports whether a feedback file is still the upload of our last page.
func (l *Log) isSentPage(s *student, file moodle.File) bool {
	receipt := l.receiptOf(s)
	return file.Name == receipt.PageName && file.TimeModified.Equal(receipt.PageTime)
}

// hasOnlyPage reports whether the student's form is as it was when our page was its only file.
func (l *Log) hasOnlyPage(s *student) bool {
	at := l.receiptOf(s).OnlyPageAt
	return !at.IsZero() && at.Equal(s.record.TimeModified)
}
