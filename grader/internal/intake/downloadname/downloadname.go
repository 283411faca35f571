// Package downloadname parses the names that learning management systems give to the files
// and folders of a download. It reads no files.
package downloadname

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Item is the information in the name of a downloaded file or folder.
type Item struct {
	ID, Name     string    // the id and name of the student or group
	FileName     string    // the name that the student gave the file; "" for a folder
	UploadID     int64     // Canvas's attachment id; 0 elsewhere
	AssignmentID string    // Brightspace's id of the assignment
	SchoolID     string    // the student's number or login at the school, which some Brightspace sites add
	TimeText     string    // the time of the attempt as written; "" if the name has none
	Time         time.Time // TimeText, parsed; zero if its format is unknown
	Late         bool
	NoFile       bool // whether the item is typed text, a link or a receipt, rather than an uploaded file
}

// lazy returns a function that compiles a pattern on first use. This keeps startup fast, which matters
// because the isrgrade executable is started again for every sandbox.
func lazy(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

var (
	moodleName         = lazy(`^(.+)_(\d+)_assignsubmission_(file|onlinetext)(?:_(.*))?$`)
	moodleDefaultGroup = lazy(`^([^_]+)()_assignsubmission_(file|onlinetext)(?:_(.*))?$`)
	userID             = lazy(`^u\d+$`)
	moodleAmbiguous    = lazy(`_assignsubmission_(?:file|onlinetext)_(?:.*_)?\d+_assignsubmission_(?:file|onlinetext)_.`)
)

// Moodle parses a name like "Ada Lovelace_501_assignsubmission_file", optionally followed by a file
// name (see mod/assign/classes/downloader.php in Moodle). In a group assignment, the name and number
// are those of the group. The default group has no number, so its name serves as its id. The ambiguous
// result is true if the student's name or the file name imitates the "_501_assignsubmission_file" part,
// so that the name can be parsed in two ways.
func Moodle(name string) (item Item, ambiguous, ok bool) {
	m := moodleName().FindStringSubmatch(name)
	if m == nil {
		m = moodleDefaultGroup().FindStringSubmatch(name)
	}
	if m == nil {
		return Item{}, false, false
	}
	author, number, plugin, file := m[1], m[2], m[3], m[4]
	item = Item{ID: cmp.Or(number, author), Name: strings.TrimSpace(author), FileName: file, NoFile: plugin == "onlinetext"}
	return item, item.FileName != "" && moodleAmbiguous().MatchString(name), true
}

const canvasUpload = `(?:(\d+)_(.+)|text\.html|link\.html)$`

var (
	canvasName      = lazy(`^(.+?)(_(?i:late))?_(\d+)_` + canvasUpload)
	canvasAnonymous = lazy(`^((?i:late)_)?(anon_[0-9A-Za-z]+)(_(?i:late))?_` + canvasUpload)
	canvasRest      = lazy(`^` + canvasUpload)
)

// Canvas parses "lovelaceada_LATE_123_4567_leader.py", where 123 is the user and 4567
// the upload, and "lovelaceada_123_text.html" (lib/content_zipper.rb). It returns
// every possible interpretation: a group's name may end in a number, and a file's name
// may begin with one.
func Canvas(name string) []Item {
	m := canvasName().FindStringSubmatch(name)
	if m == nil {
		return nil
	}
	author, late, id, upload, file := m[1], m[2], m[3], m[4], m[5]
	all := []Item{canvasItem(author, id, upload, file, late != "")}
	if late == "_LATE" { // Canvas writes names in lower case, so _LATE cannot be part of one
		return all
	}
	// A group's name may itself end in a number. Each further interpretation therefore appends the previous user id to
	// the name, and takes the next two numbers as the user id and the upload id.
	for {
		last := all[len(all)-1]
		rest := canvasRest().FindStringSubmatch(last.FileName)
		if rest == nil {
			return all
		}
		id, upload, file = upload, rest[1], rest[2]
		all = append(all, canvasItem(last.Name+"_"+last.ID, id, upload, file, false /* late */))
	}
}

// CanvasAnonymous parses "anon_x7Ke2_4567_leader.py".
func CanvasAnonymous(name string) (Item, bool) {
	m := canvasAnonymous().FindStringSubmatch(name)
	if m == nil {
		return Item{}, false
	}
	lateBefore, id, lateAfter, upload, file := m[1], m[2], m[3], m[4], m[5]
	return canvasItem("", id, upload, file, lateBefore+lateAfter != ""), true
}

func canvasItem(name, id, upload, file string, late bool) Item {
	// The error is ignored, so that the number is 0 if the name has no upload id.
	number, _ := strconv.ParseInt(upload, 10, 64)
	return Item{ID: id, Name: strings.TrimSpace(name), FileName: file, UploadID: number, Late: late, NoFile: file == ""}
}

var blackboardName = lazy(`^(.+?_.+?)_(?i:attempt|poging|versuch|tentative|tentativa|tentativo|intento)_(\d{4}(?:-\d\d){5})(?:\.txt|_(.+))$`)

// Blackboard parses a name like "Leader_ada_attempt_2026-03-01-10-00-00_leader.c", or that of the
// attempt's receipt, "Leader_ada_attempt_2026-03-01-10-00-00.txt". The returned ID is "Leader_ada", the
// assignment and the user name together. Both may contain underscores, so they cannot be separated by
// looking at a single file name.
func Blackboard(name string) (Item, bool) {
	m := blackboardName().FindStringSubmatch(name)
	if m == nil {
		return Item{}, false
	}
	id, when, file := m[1], m[2], m[3]
	at, _ := time.Parse("2006-01-02-15-04-05", when) // zero if it is invalid
	return Item{ID: id, TimeText: when, Time: at, FileName: file, NoFile: file == ""}, true
}

var (
	brightspaceName = lazy(`^(\d+)-(\d+) - (.+?) ?- ((?:\pL+\.? \d|\d)[^-]*?\d{4}[^-]*?|\d{4}-\d\d-\d\d[^-]*?)(?: - (.+))?$`)
	// brightspaceStudent matches "N0123456 - Ada Lovelace". Unlike a word of a name, an id or login has a digit, a dot
	// or the like, or begins with a small letter.
	brightspaceStudent = lazy(`^(\S*[\d._@]\S*|\p{Ll}\S*) - (.+)$`)
	brightspaceTime    = lazy(`^(.+) (\d{1,2})[:_.h]?(\d\d)(?: ?([AP])M)?$`)
)

// Brightspace parses the folder "4101-6203 - Ada Lovelace - Mar 1, 2026 930 AM", and
// the file of that name followed by " - leader.c".
func Brightspace(name string) (Item, bool) {
	m := brightspaceName().FindStringSubmatch(name)
	if m == nil {
		return Item{}, false
	}
	item := Item{ID: m[1], AssignmentID: m[2], Name: m[3], TimeText: m[4], FileName: m[5]}
	item.Time = parseBrightspaceTime(item.TimeText)
	if student := brightspaceStudent().FindStringSubmatch(item.Name); student != nil {
		item.SchoolID, item.Name = student[1], student[2]
	}
	return item, true
}

// parseBrightspaceTime reads a time from which the colon was removed. It returns the
// zero time for month names that are not English and for dates such as 01.02.2026.
func parseBrightspaceTime(text string) time.Time {
	text = strings.NewReplacer(",", "", ".", "", "SEPT ", "SEP ").Replace(strings.ToUpper(text))
	m := brightspaceTime().FindStringSubmatch(strings.Join(strings.Fields(text), " "))
	if m == nil {
		return time.Time{}
	}
	hour, _ := strconv.Atoi(m[2])
	minute, _ := strconv.Atoi(m[3])
	switch m[4] {
	case "A":
		hour %= 12
	case "P":
		hour = hour%12 + 12
	}
	for _, layout := range []string{"Jan 2 2006", "January 2 2006", "2 Jan 2006", "2 January 2006", "2006-01-02"} {
		if day, err := time.Parse(layout, m[1]); err == nil {
			return day.Add(time.Duration(hour)*time.Hour + time.Duration(minute)*time.Minute)
		}
	}
	return time.Time{}
}

// sakaiAnonymous matches the id of a submission, followed by "anonymous" in the teacher's language.
const sakaiAnonymous = `[0-9a-f]+(?:-[0-9a-f]+)+ [^_]+`

var (
	sakaiName = lazy(`^(?:` + sakaiAnonymous + `|(.+?) ?\(([^()]+)\))$`)
	sakaiFile = lazy(`^(` + sakaiAnonymous + `|.+?\([^()]+\))_(.+)$`)
)

// Sakai parses the folder "Lovelace, Ada(ada)". With anonymous grading the whole name is the id, as it
// is in Sakai's grade file (see zipSubmissions in AssignmentServiceImpl.java).
func Sakai(name string) (Item, bool) {
	m := sakaiName().FindStringSubmatch(name)
	if m == nil {
		return Item{}, false
	}
	return Item{ID: cmp.Or(m[2], name), Name: m[1]}, true
}

// SakaiFile parses a name like "Lovelace, Ada(ada)_Submission attachment(s)_leader.c", from the kind of Sakai download that
// has no folders. The returned FileName is everything after the student's name and id, here "Submission
// attachment(s)_leader.c".
func SakaiFile(name string) (Item, bool) {
	m := sakaiFile().FindStringSubmatch(name)
	if m == nil {
		return Item{}, false
	}
	item, ok := Sakai(m[1])
	item.FileName = m[2]
	return item, ok
}

// IsDownloadName reports whether a name may be that of an upload in some platform's download.
func IsDownloadName(name string) bool {
	return slices.ContainsFunc([]func() *regexp.Regexp{moodleName, moodleDefaultGroup, canvasName, canvasAnonymous, blackboardName, brightspaceName, sakaiName, sakaiFile},
		func(pattern func() *regexp.Regexp) bool { return pattern().MatchString(name) })
}

// IsDefaultGroup reports whether a file name in Moodle's download belongs to the default group, in which Moodle puts all
// students who are in no other group.
func IsDefaultGroup(name string) bool { return moodleDefaultGroup().MatchString(name) }

var copyNumber = lazy(` ?\(\d{1,2}\)$`)

// WithoutCopyNumber removes the number that a browser adds to the name of a second download, as in "eve (1)".
func WithoutCopyNumber(stem string) string { return copyNumber().ReplaceAllString(stem, "") }

// UserID returns the id of a student for whom Moodle has no participant number yet, given the id of the user. Its
// prefix is too short to be taken for the word in "Participant 501".
func UserID(user int64) string { return "u" + strconv.FormatInt(user, 10) }

// IsUserID reports whether an id is one that [UserID] returns.
func IsUserID(id string) bool { return userID().MatchString(id) }
