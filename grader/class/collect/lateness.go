package collect

import (
	"path/filepath"

	"isrgrade/grader/class/record/late"
	"isrgrade/grader/internal/intake"
)

// readLateness adds to each submission what the download says about when it was handed in. found has the same
// submissions, in the same order.
func (c Listing) readLateness(found []intake.Submission) {
	tables := map[string]*Roster{} // by path; nil if the file cannot be read
	for i := range found {
		submission := &c.Submissions[i]
		if !found[i].HandedIn.IsZero() {
			submission.Version.Changed = found[i].HandedIn.Unix()
		}
		for _, file := range found[i].Tables {
			if _, isRead := tables[file]; !isRead {
				tables[file], _ = ReadRoster(file)
			}
			lateness := late.Lateness{SourceText: filepath.Base(file) + " cannot be read"}
			if table := tables[file]; table != nil {
				lateness = table.List.List().LatenessOf(submission.Student)
			}
			submission.Late = submission.Late.With(lateness)
		}
	}
}
