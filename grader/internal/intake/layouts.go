package intake

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/intake/downloadname"
)

// layout describes how one platform names and arranges the files of its export. The read function
// returns the submissions if the folder has this layout.
type layout struct {
	name string
	read func(folder string, items []dirItem) (layoutResult, error)
}

// layoutResult holds the submissions that a layout's read function found. It is the zero value if the
// folder does not have that layout.
type layoutResult struct {
	submissions    []Submission
	withoutProgram []Submission // students with nothing to grade, such as those who only typed text on the platform's page
	recognized     bool
	notes          []string // warnings about single items
}

// PlainLayout is the layout of a folder that no known platform exported.
const PlainLayout = "plain"

const (
	canvasLayout    = "Canvas"
	classroomLayout = "GitHub Classroom"
)

// layouts lists the layouts of the known platforms in the order in which they are tried. Those that are least likely to match
// by chance come first.
func layouts() []layout {
	return []layout{
		{"Gradescope", readGradescope},
		{"Moodle", readMoodle},
		{"Blackboard", readBlackboard},
		{"Brightspace", readBrightspace},
		{"Sakai", readSakai},
		{"Sakai", readFlatSakai},
		{canvasLayout, readAnonymousCanvas},
		{canvasLayout, readCanvas},
		{"Classroom 50", readClassroom50},
		{classroomLayout, readGitHubClassroom},
	}
}

// nameMatch says how well a file name matches a platform's pattern.
type nameMatch int

const (
	noMatch        nameMatch = iota
	uniqueMatch              // the name identifies one student
	ambiguousMatch           // the name could belong to several students
)

func matchIf(ok bool) nameMatch {
	if ok {
		return uniqueMatch
	}
	return noMatch
}

func readMoodle(folder string, items []dirItem) (layoutResult, error) {
	return groupByStudent("Moodle", folder, items, func(item dirItem) (downloadname.Item, nameMatch) {
		parsed, ambiguous, ok := downloadname.Moodle(item.name)
		if ambiguous {
			return parsed, ambiguousMatch
		}
		// In Moodle's download, a file's name ends with the name that the student gave it, and a folder's name does not.
		return parsed, matchIf(ok && item.isDir == (parsed.FileName == ""))
	}), nil
}

// parsedItem is a file or folder, together with the information parsed from its name.
type parsedItem struct {
	downloadname.Item
	fullName string // the item's whole name in the class's folder
}

// groupByStudent reads a layout in which each item's name identifies its student. More than half of the items
// must match the platform's pattern. Each item that does not match becomes a separate submission under
// its own name. So does each item with an ambiguous name, so that a student cannot choose a file name
// that claims another student's id.
func groupByStudent(platform, folder string, items []dirItem, parse func(dirItem) (downloadname.Item, nameMatch)) layoutResult {
	result := layoutResult{recognized: true}
	byID := map[string][]parsedItem{}
	var ids []string
	var strays, ambiguous []dirItem
	for _, item := range items {
		switch parsed, match := parse(item); match {
		case noMatch:
			strays = append(strays, item)
		case ambiguousMatch:
			result.notes = append(result.notes, fmt.Sprintf("%s can be read as the submission of more than one student: it is graded under its own name", item.name))
			ambiguous = append(ambiguous, item)
		case uniqueMatch:
			if byID[parsed.ID] == nil {
				ids = append(ids, parsed.ID)
			}
			byID[parsed.ID] = append(byID[parsed.ID], parsedItem{parsed, item.name})
		}
	}
	if 2*len(strays) >= len(items) {
		return layoutResult{}
	}
	for _, id := range ids {
		result.addStudent(folder, byID[id])
	}
	result.submissions = append(result.submissions, plainSubmissions(folder, ambiguous)...)
	return result.withStrays(platform, folder, strays)
}

// addStudent combines all of a student's uploads into one submission. A student without files, who has
// only typed text or the platform's receipts, is added to r.withoutProgram instead.
func (r *layoutResult) addStudent(folder string, items []parsedItem) {
	files := slices.DeleteFunc(slices.Clone(items), func(item parsedItem) bool { return item.NoFile })
	if len(files) == 0 {
		r.withoutProgram = append(r.withoutProgram, joinUploads(folder, items))
		return
	}
	attempts := map[string][]parsedItem{} // the files that were handed in together, by the time in their names
	for _, item := range files {
		attempts[item.TimeText] = append(attempts[item.TimeText], item)
	}
	if len(attempts) == 1 || !slices.ContainsFunc(files, func(item parsedItem) bool { return item.Time.IsZero() }) {
		r.submissions = append(r.submissions, joinUploads(folder, files))
		return
	}
	r.notes = append(r.notes, fmt.Sprintf("the dates of the attempts of %s cannot be read: each is graded; download in English to grade the latest", files[0].Name))
	for when, attempt := range attempts {
		submission := joinUploads(folder, attempt)
		submission.ID += " " + when
		r.submissions = append(r.submissions, submission)
	}
}

// withStrays adds the strays, the items whose names do not match the platform's pattern. Each becomes a
// submission under its own name.
func (r layoutResult) withStrays(platform, folder string, strays []dirItem) layoutResult {
	var names []string
	for _, item := range strays {
		names = append(names, item.name)
	}
	r.notes = append(r.notes, strayNotes(platform, names)...)
	r.submissions = append(r.submissions, plainSubmissions(folder, strays)...)
	return r
}

// withTable gives the submissions the first of the named files that the folder has, as their table. It looks at the
// folder, since the caller of [Find] may have asked to skip such a file.
func (r layoutResult) withTable(folder string, names ...string) layoutResult {
	for _, name := range names {
		file := filepath.Join(folder, name)
		if info, err := os.Lstat(file); err != nil || !info.Mode().IsRegular() {
			continue
		}
		for i := range r.submissions {
			r.submissions[i].Tables = []string{file}
		}
		break
	}
	return r
}

// withoutFiles removes the files with the given names from items. It is used to drop the files that
// a platform adds to its download.
func withoutFiles(items []dirItem, files ...string) []dirItem {
	return slices.DeleteFunc(slices.Clone(items), func(item dirItem) bool { return !item.isDir && slices.Contains(files, item.name) })
}

// maxStrayNames is how many file names a warning about unrecognized or unsafe items lists.
const maxStrayNames = 5

// strayNotes returns a note on the names that do not match the platform's layout.
func strayNotes(platform string, names []string) []string {
	switch shown := strings.Join(firstN(names, maxStrayNames), ", "); {
	case len(names) == 0:
		return nil
	case len(names) == 1:
		return []string{fmt.Sprintf("%s does not match the %s layout, and is graded under that name", shown, platform)}
	case len(names) > maxStrayNames:
		return []string{fmt.Sprintf("%d file names do not match the %s layout, and are graded under those names: %s and others", len(names), platform, shown)}
	default:
		return []string{fmt.Sprintf("%d file names do not match the %s layout, and are graded under those names: %s", len(names), platform, shown)}
	}
}

// joinUploads makes one submission of a student's items, in the order in which they were uploaded.
func joinUploads(folder string, items []parsedItem) Submission {
	slices.SortStableFunc(items, func(a, b parsedItem) int { return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.UploadID, b.UploadID)) })
	var uploads []Upload
	attempt := 0
	for i, item := range items {
		if i > 0 && !item.Time.Equal(items[i-1].Time) {
			attempt++
		}
		// As is the student's name for the file. Numbered is set for Canvas, the only platform with upload ids,
		// because it adds a version number to a file that is uploaded again.
		uploads = append(uploads, Upload{
			Path: filepath.Join(folder, item.fullName), As: cmp.Or(item.FileName, item.fullName), Item: item.fullName,
			Attempt: attempt, Late: item.Late, Numbered: item.UploadID > 0, Number: item.UploadID,
		})
	}
	last := items[len(items)-1]
	s := Submission{ID: last.ID, Name: last.Name}
	s.Uploads, s.Replaced = withoutReplaced(uploads)
	s.DownloadName = s.Uploads[slices.IndexFunc(s.Uploads, func(upload Upload) bool { return upload.Attempt == attempt })].Item
	return s
}

// sharedPrefix returns the longest prefix of all names that ends in the separator.
func sharedPrefix(names []string, separator string) string {
	if len(names) == 0 {
		return ""
	}
	shared := names[0]
	for _, name := range names[1:] {
		for !strings.HasPrefix(name, shared) {
			shared = shared[:len(shared)-1]
		}
	}
	return shared[:strings.LastIndex(shared, separator)+1]
}
