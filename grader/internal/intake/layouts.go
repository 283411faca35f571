package intake

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"isrgrade/grader/internal/admin/lms"
)

// layout describes how one platform names and arranges the files of its export. The read function
// returns the submissions if the folder has this layout.
type layout struct {
	name string
	read func(folder string, items []item) (reading, error)
}

// The reading type holds the submissions that a layout's read function found. It is the zero value if the
// folder does not have that layout.
type reading struct {
	entries []Submission
	typed   []Submission // students who typed text on the platform's page and handed in no file
	found   bool
	notes   []string // warnings about single items
}

// PlainLayout is the layout of a folder that no known platform exported.
const PlainLayout = "plain"

const (
	canvasLayout    = "Canvas"
	classroomLayout = "GitHub Classroom"
)

// layouts lists the known platforms, the most distinctive first.
func layouts() []layout {
	return []layout{
		{"Gradescope", gradescopeExport},
		{"Moodle", moodleDownload},
		{"Blackboard", blackboardDownload},
		{"Brightspace", brightspaceDownload},
		{"Sakai", sakaiDownload},
		{"Sakai", sakaiWithoutFolders},
		{canvasLayout, canvasAnonymous},
		{canvasLayout, canvasDownload},
		{"Classroom 50", classroom50Clones},
		{classroomLayout, classroomClones},
	}
}

// The fit type says how well a file name matches a platform's pattern.
type fit int

const (
	noFit     fit = iota
	fits          // the name identifies one student
	ambiguous     // the name could belong to several students
)

func fitIf(ok bool) fit {
	if ok {
		return fits
	}
	return noFit
}

func moodleDownload(folder string, items []item) (reading, error) {
	return namedBy("Moodle", folder, items, func(one item) (lms.Item, fit) {
		parsed, twice, ok := lms.Moodle(one.name)
		if twice {
			return parsed, ambiguous
		}
		return parsed, fitIf(ok && one.folder == (parsed.File == ""))
	}), nil
}

// namedItem is a file or folder, together with the information parsed from its name.
type namedItem struct {
	lms.Item
	item item
}

// namedBy reads a layout in which each item's name identifies its student. More than half of the items
// must match the platform's pattern. Each item that does not match becomes a separate submission under
// its own name. So does each item with an ambiguous name, so that a student cannot choose a file name
// that claims another student's id.
func namedBy(platform, folder string, items []item, parse func(item) (lms.Item, fit)) reading {
	read := reading{found: true}
	byID := map[string][]namedItem{}
	var ids []string
	var strays, unclear []item
	for _, one := range items {
		switch parsed, how := parse(one); how {
		case noFit:
			strays = append(strays, one)
		case ambiguous:
			read.notes = append(read.notes, fmt.Sprintf("%s can be read as the submission of more than one student: it is graded under its own name", one.name))
			unclear = append(unclear, one)
		case fits:
			if byID[parsed.ID] == nil {
				ids = append(ids, parsed.ID)
			}
			byID[parsed.ID] = append(byID[parsed.ID], namedItem{parsed, one})
		}
	}
	if 2*len(strays) >= len(items) {
		return reading{}
	}
	for _, id := range ids {
		read.addStudent(folder, byID[id])
	}
	read.entries = append(read.entries, plainEntries(folder, unclear)...)
	return read.withStrays(platform, folder, strays)
}

// addStudent combines all of a student's uploads into one submission. A student without files, who has
// only typed text or the platform's receipts, is added to r.typed instead.
func (r *reading) addStudent(folder string, items []namedItem) {
	files := slices.DeleteFunc(slices.Clone(items), func(one namedItem) bool { return one.NoFile })
	if len(files) == 0 {
		r.typed = append(r.typed, joined(folder, items))
		return
	}
	attempts := map[string][]namedItem{}
	for _, one := range files {
		attempts[one.Attempt] = append(attempts[one.Attempt], one)
	}
	if len(attempts) == 1 || !slices.ContainsFunc(files, func(one namedItem) bool { return one.Time.IsZero() }) {
		r.entries = append(r.entries, joined(folder, files))
		return
	}
	r.notes = append(r.notes, fmt.Sprintf("the dates of the attempts of %s cannot be read: each is graded; download in English to grade the latest", files[0].Name))
	for when, attempt := range attempts {
		entry := joined(folder, attempt)
		entry.ID += " " + when
		r.entries = append(r.entries, entry)
	}
}

// withStrays adds the items whose names do not match the platform's pattern. Each becomes a submission
// under its own name.
func (r reading) withStrays(platform, folder string, strays []item) reading {
	var names []string
	for _, one := range strays {
		names = append(names, one.name)
	}
	r.notes = append(r.notes, strayNotes(platform, names)...)
	r.entries = append(r.entries, plainEntries(folder, strays)...)
	return r
}

// The without function removes the files with the given names from items. It is used to drop the files that
// a platform adds to its download.
func without(items []item, files ...string) []item {
	return slices.DeleteFunc(slices.Clone(items), func(one item) bool { return !one.folder && slices.Contains(files, one.name) })
}

// maxStrayNames is how many names a note lists.
const maxStrayNames = 5

// strayNotes returns a note on the names that do not match the platform's layout.
func strayNotes(platform string, names []string) []string {
	switch shown := strings.Join(names[:min(len(names), maxStrayNames)], ", "); {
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

// joined makes one submission of a student's items, in the order in which they were uploaded.
func joined(folder string, items []namedItem) Submission {
	slices.SortStableFunc(items, func(a, b namedItem) int { return cmp.Or(a.Time.Compare(b.Time), cmp.Compare(a.Upload, b.Upload)) })
	var uploads []Upload
	attempt := 0
	for i, one := range items {
		if i > 0 && !one.Time.Equal(items[i-1].Time) {
			attempt++
		}
		uploads = append(uploads, Upload{
			Path: filepath.Join(folder, one.item.name), As: cmp.Or(one.File, one.item.name), Item: one.item.name,
			Attempt: attempt, Late: one.Late, Numbered: one.Upload > 0,
		})
	}
	last := items[len(items)-1]
	s := Submission{ID: last.ID, Name: last.Name}
	s.Uploads, s.Replaced = withoutReplaced(uploads)
	s.Program = s.Uploads[slices.IndexFunc(s.Uploads, func(one Upload) bool { return one.Attempt == attempt })].Item
	return s
}

// sharedPrefix is the longest prefix of all names that ends in the separator.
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
