package intake

import (
	"cmp"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"isrgrade/grader/internal/intake/archive"
	"isrgrade/grader/internal/intake/downloadname"
	"isrgrade/internal/textfmt"
)

// Submission is all that one student or group handed in.
type Submission struct {
	ID string // unique in its class
	// SharedID is set if the student has different submissions in several sections of the class. ID then starts with the
	// section's name, as in "tue/501", and SharedID is the plain id, "501".
	SharedID string
	Name     string   // "" if the platform's download does not give it
	Email    string   // "" if the platform's download does not give it
	Members  []Member // the group's members, if the platform names them
	// DownloadName is the name that one of the uploads has in the class's folder: the first upload of the latest attempt.
	DownloadName string
	Uploads      []Upload // the earliest first
	// Replaced lists the names of uploads that were replaced by a later upload of the same file.
	Replaced []string
	// Note explains why there are no uploads. It is "" if the student only typed text on the platform's
	// page.
	Note string
	// HasIDFromName is set if the id is a part of the name of the file or folder, and depends on the other names.
	HasIDFromName bool
	// IsClone is set for a repository that the instructor has cloned. One that a student has uploaded is just a folder.
	IsClone bool
	// HandedIn is the time of the submission, if Gradescope gives it.
	HandedIn time.Time
	// Tables has the paths of the tables in which Sakai or Classroom 50 says whether the submission is late: one for
	// each section that has it.
	Tables []string
}

// Member is one of several students who handed in together.
type Member struct{ ID, Name, Email string }

// Upload is one file, folder or archive.
type Upload = downloadname.Upload

// maxSmallFile is how many bytes readFileStart reads of a file whose text is only searched, such as for an import.
const maxSmallFile = 4 << 20

// readFileStart reads the start of a regular file. It refuses links and pipes.
func readFileStart(path string) ([]byte, error) {
	file, _, err := archive.OpenRegular(path, path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, maxSmallFile))
}

// plainSubmissions makes a submission of every item. Its id is the name without the extension,
// unless two items would then share an id.
func plainSubmissions(folder string, items []dirItem) []Submission {
	count := map[string]int{}
	for _, item := range items {
		count[item.stem()]++
	}
	var submissions []Submission
	for _, item := range items {
		id := item.stem()
		if count[id] > 1 {
			id = item.name
		}
		submissions = append(submissions, newSubmission(folder, id, item.name))
	}
	return submissions
}

// stem returns a file's name without its extension, or the whole name of a folder.
func (i dirItem) stem() string {
	if i.isDir {
		return i.name
	}
	if extension := archive.Extension(i.name); extension != "" {
		return i.name[:len(i.name)-len(extension)]
	}
	if stem := strings.TrimSuffix(sourceName(i.name), filepath.Ext(sourceName(i.name))); stem != "" {
		return stem
	}
	return i.name
}

// newSubmission returns the submission whose only upload is the item of that name in folder.
func newSubmission(folder, id, name string) Submission {
	return Submission{ID: id, DownloadName: name, Uploads: []Upload{{Path: filepath.Join(folder, name), As: name, Item: name}}}
}

// sortWithUniqueIDs sorts the submissions by id, and makes duplicate ids unique by appending a number. It
// first makes the ids valid UTF-8, since reports can hold nothing else.
func sortWithUniqueIDs(submissions []Submission) []Submission {
	for i := range submissions {
		submissions[i].ID = textfmt.VisibleBytes(submissions[i].ID) // distinct ids stay distinct
	}
	order := downloadname.IDOrder()
	slices.SortStableFunc(submissions, func(a, b Submission) int {
		return cmp.Or(order(a.ID, b.ID), order(a.DownloadName, b.DownloadName))
	})
	count := map[string]int{}
	for _, submission := range submissions {
		count[submission.ID]++
	}
	seen := map[string]bool{}
	for i, submission := range submissions {
		if seen[submission.ID] {
			submissions[i].ID = unusedID(submission.ID, count)
			count[submissions[i].ID]++
		}
		seen[submissions[i].ID] = true
	}
	slices.SortStableFunc(submissions, func(a, b Submission) int { return order(a.ID, b.ID) })
	return submissions
}

func unusedID(id string, taken map[string]int) string {
	for number := 2; ; number++ {
		if candidate := fmt.Sprintf("%s (%d)", id, number); taken[candidate] == 0 {
			return candidate
		}
	}
}
